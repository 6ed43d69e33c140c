-- The blocks of the indexes of order ids and of the names in journal_lists (see IdIndex). A node fills them when it
-- starts. It then drops H2's indexes of these ids, in steps, which a script could not do.
CREATE TABLE IF NOT EXISTS order_id_hashes(number BIGINT PRIMARY KEY, block VARBINARY NOT NULL);
CREATE TABLE IF NOT EXISTS journal_name_hashes(number BIGINT PRIMARY KEY, block VARBINARY NOT NULL);
