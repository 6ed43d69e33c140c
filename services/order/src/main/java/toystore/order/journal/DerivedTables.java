package toystore.order.journal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import toystore.internal.stored.journal.JournalRecord;

/**
 * What one feature derives from the records of the journal. It follows from the records alone, so a
 * catch-up and a backup need not carry it. Each method gets the records of all features.
 */
public interface DerivedTables extends JournalRows.Index {
  /** Notes the next record in memory, on the thread that applies the log. */
  void add(JournalRecord record);

  /** Writes the feature's own tables for consecutive records, in the transaction that has them. */
  default void write(Connection transaction, List<JournalRecord> records) throws SQLException {}

  /** Frees the memory of a record that H2 has committed. */
  default void committed(JournalRecord record) {}

  /** Follows each page of a {@link JournalReplay}, during which no timer of the feature runs. */
  default void afterReplayedPage() {}
}
