package toystore.order.journal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import toystore.internal.stored.journal.JournalRecord;

/**
 * The data that one feature, such as checkouts or tokens, derives from the journal's records and
 * keeps in memory or in H2 tables. The data can be recomputed from the records alone, so neither a
 * catch-up nor a backup needs to contain them. Each method is called with the records of all
 * features, not only with the feature's own records.
 */
public interface DerivedTables extends JournalRows.Index {
  /**
   * Updates the feature's data in memory for the next record. Runs on the thread that applies the
   * Raft log.
   */
  void add(JournalRecord record);

  /**
   * Updates the feature's own H2 tables for consecutive records, in the same transaction that
   * writes these records.
   */
  default void write(Connection transaction, List<JournalRecord> records) throws SQLException {}

  /** Frees the memory that the feature kept for a record until H2 had committed the record. */
  default void committed(JournalRecord record) {}

  /**
   * Runs after each page of records that a {@link JournalReplay} has processed. The feature's
   * timers do not run during a replay, so the feature can do its periodic cleanup here.
   */
  default void afterReplayedPage() {}
}
