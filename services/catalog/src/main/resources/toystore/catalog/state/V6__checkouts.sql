-- The check of the first script does not know reserved units, and has a name that H2 has chosen.
EXECUTE IMMEDIATE 'ALTER TABLE products DROP CONSTRAINT IF EXISTS ' || QUOTE_IDENT(COALESCE(
    (SELECT MIN(constraint_name) FROM information_schema.check_constraints WHERE UPPER(check_clause) LIKE '%STOCKED%'),
    'none'));

-- Null is the default of each column: no units, automatic restocking, no limit.
ALTER TABLE products ADD COLUMN IF NOT EXISTS reserved BIGINT;
ALTER TABLE products ADD COLUMN IF NOT EXISTS shortfall BIGINT;
ALTER TABLE products ADD COLUMN IF NOT EXISTS restock INT;
ALTER TABLE products ADD COLUMN IF NOT EXISTS customer_limit BIGINT;
ALTER TABLE products ADD CONSTRAINT IF NOT EXISTS stock_adds_up
    CHECK (stocked = on_hand + held + COALESCE(reserved, 0) + sold);

-- The number of records in the journal of the order log that the stock has followed.
ALTER TABLE log_time ADD COLUMN IF NOT EXISTS followed BIGINT;

ALTER TABLE product_changes ADD COLUMN IF NOT EXISTS restock INT;
ALTER TABLE product_changes ADD COLUMN IF NOT EXISTS customer_limit BIGINT;
ALTER TABLE product_changes ADD COLUMN IF NOT EXISTS if_version BIGINT;
ALTER TABLE product_changes ADD COLUMN IF NOT EXISTS reason VARCHAR;
CREATE INDEX IF NOT EXISTS product_changes_by_id ON product_changes(change_id);
