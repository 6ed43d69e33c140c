-- The longest cache lease that a front end can have, or null until a leader has logged it.
ALTER TABLE log_time ADD COLUMN IF NOT EXISTS lease_ms BIGINT;
