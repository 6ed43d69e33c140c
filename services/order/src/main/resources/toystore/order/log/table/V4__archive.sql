-- This script runs when a replica drops its first archived orders. Versions that do not know archives refuse the file
-- from then on.

-- What remains of each archived order, so that a repeated purchase is still recognised.
CREATE TABLE IF NOT EXISTS archived_orders(
  number           BIGINT PRIMARY KEY,
  order_id         UUID NOT NULL,
  product_version  BIGINT NOT NULL,
  hold_digest      BIGINT NOT NULL,
  purchase_digest  BIGINT NOT NULL
);
CREATE UNIQUE INDEX IF NOT EXISTS archived_orders_by_id ON archived_orders(order_id);

-- One row for each log entry that dropped orders: those from first_number up to end_number, exclusively. hash is the
-- running hash of the last of them. quantities contains the sum for each product, as CBOR. The checksum covers this
-- row and the rows of its orders.
CREATE TABLE IF NOT EXISTS archived_ranges(
  end_number    BIGINT PRIMARY KEY,
  first_number  BIGINT NOT NULL,
  hash          VARCHAR(32) NOT NULL,
  quantities    VARBINARY NOT NULL,
  checksum      BIGINT NOT NULL
);
