-- What each block of orders has sold, and each block of records has cancelled. Both follow from the rows.
CREATE TABLE IF NOT EXISTS orders_sums(number BIGINT PRIMARY KEY, block VARBINARY NOT NULL);
CREATE TABLE IF NOT EXISTS journal_sums(number BIGINT PRIMARY KEY, block VARBINARY NOT NULL);
