-- The checkouts that await a draw only because others did when they entered. They follow from the journal.
CREATE TABLE IF NOT EXISTS joined_draws(number BIGINT PRIMARY KEY);
-- This row says that the table does not know the checkouts which wait already.
MERGE INTO joined_draws SELECT -1 FROM waiting_checkouts LIMIT 1;
