-- The journal of checkouts and cancellations. Each body is a JournalRecord as CBOR. Rows are never changed or deleted.
-- The other tables of this script follow from these rows.
CREATE TABLE IF NOT EXISTS journal(number BIGINT PRIMARY KEY, body VARBINARY NOT NULL);

-- The newest record of each checkout that has ended, by the number of its first record.
CREATE TABLE IF NOT EXISTS ended_checkouts(number BIGINT PRIMARY KEY, latest BIGINT NOT NULL);

CREATE TABLE IF NOT EXISTS open_checkouts(
    number BIGINT PRIMARY KEY,
    latest BIGINT NOT NULL,
    deadline_ms BIGINT NOT NULL,
    bytes INT NOT NULL
);
CREATE INDEX IF NOT EXISTS open_checkouts_by_deadline ON open_checkouts(deadline_ms, number);

-- The records that have placed orders, by the number of orders after them.
CREATE TABLE IF NOT EXISTS journal_orders(end_order BIGINT PRIMARY KEY, number BIGINT NOT NULL);

-- The units of each product for customers with many records, and the cancelled units of each order.
CREATE TABLE IF NOT EXISTS journal_values(name UUID PRIMARY KEY, number BIGINT NOT NULL);

-- The records of each key, customer and reference, and the cancellations of each order.
CREATE TABLE IF NOT EXISTS journal_lists(name UUID, number BIGINT, PRIMARY KEY(name, number));
