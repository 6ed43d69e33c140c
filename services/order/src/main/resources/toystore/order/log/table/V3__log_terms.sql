-- The Raft terms of the log entries, and the leader of each term. A row is valid for all entries from its first index
-- up to the next row. Term 0: this replica got the entries' orders from another replica, and does not know their terms.
CREATE TABLE IF NOT EXISTS log_terms(
  first_index  BIGINT PRIMARY KEY,
  term         BIGINT NOT NULL,
  leader       VARCHAR(128)
);
