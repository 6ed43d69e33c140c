-- The longest cache lease that a front end can have, or null until a leader has logged it.
ALTER TABLE log_time ADD COLUMN IF NOT EXISTS lease_ms BIGINT;

-- The CRC-32C of the CBOR of a row's other columns. Null in a row that an older release wrote.
ALTER TABLE products ADD COLUMN IF NOT EXISTS checksum INT;
ALTER TABLE open_holds ADD COLUMN IF NOT EXISTS checksum INT;
ALTER TABLE log_time ADD COLUMN IF NOT EXISTS checksum INT;
