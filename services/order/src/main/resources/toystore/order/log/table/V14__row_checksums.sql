-- From now on, the node keeps checksums of the rows of all tables (see RowChecksums). An older program would write rows
-- without them, so it must refuse the file.

-- Each order has a running hash, and a checksum would slow down purchases.
COMMENT ON TABLE orders IS 'has its own check';

-- Each of these rows has a checksum. In place of one that is damaged or missing, a node reads the orders or records.
COMMENT ON TABLE orders_sums IS 'has its own check';
COMMENT ON TABLE journal_sums IS 'has its own check';
COMMENT ON TABLE orders_index IS 'has its own check';
COMMENT ON TABLE journal_index IS 'has its own check';

-- Nothing has checked the derived rows so far, so JournalReplay derives them again. This row now names the records
-- for which any derived table lacks rows, and not only refund_rows.
MERGE INTO refund_backlog SELECT 0, 0, COALESCE(MAX(number) + 1, 0) FROM journal;

-- The view changes only its message, because a start now adds all rows before the node is ready.
CREATE OR REPLACE VIEW refunds AS SELECT * FROM refund_rows WHERE journal_number >= (
  SELECT CASE WHEN next_number >= end_number THEN 0
    ELSE SIGNAL('55000', 'The older refunds have no rows yet. Start this node, and wait until it is ready.') END
  FROM refund_backlog);
