-- The CBOR of a row's pools, sale times and queue. Null for a plain product.
ALTER TABLE products ADD COLUMN IF NOT EXISTS terms VARBINARY;

ALTER TABLE product_changes ADD COLUMN IF NOT EXISTS terms VARBINARY;
ALTER TABLE product_changes ADD COLUMN IF NOT EXISTS pool BOOLEAN;
