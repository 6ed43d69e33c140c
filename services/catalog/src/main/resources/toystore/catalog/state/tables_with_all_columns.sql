-- Creates the tables to which the numbered scripts add columns, with these columns. H2 would otherwise rebuild a table
-- of a new file for each added column. The numbered scripts define the schema, and CatalogTablesTest compares the results.
CREATE TABLE IF NOT EXISTS open_holds(
  hold_id           UUID PRIMARY KEY,
  name              VARCHAR(128) NOT NULL,
  quantity          INT NOT NULL,
  unit_price_cents  BIGINT NOT NULL,
  version           BIGINT NOT NULL,
  held_at_ms        BIGINT NOT NULL,
  order_id          UUID
);

CREATE TABLE IF NOT EXISTS ended_holds(
  hold_id    UUID PRIMARY KEY,
  settled    BOOLEAN NOT NULL,
  log_index  BIGINT DEFAULT 0 NOT NULL
);

CREATE TABLE IF NOT EXISTS log_time(
  id                INT PRIMARY KEY,
  now_ms            BIGINT NOT NULL,
  pruned_before_ms  BIGINT DEFAULT 0 NOT NULL,
  orders_below      BIGINT DEFAULT 0 NOT NULL
);
