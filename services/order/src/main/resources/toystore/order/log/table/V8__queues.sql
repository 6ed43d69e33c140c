-- The checkouts that wait in a queue, by the number of their first record. Their order follows from the journal.
CREATE TABLE IF NOT EXISTS waiting_checkouts(number BIGINT PRIMARY KEY);
