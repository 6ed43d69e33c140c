package toystore.order.journal;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.Sql;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalRecord;
import toystore.replica.RecordTable;

/**
 * A one-time migration for an H2 file that was written by a release without row checksums. It
 * deletes the rows of the tables that are derived from the journal, and computes them again from
 * the journal's records. Simply adding checksums to the existing rows would be unsafe: a row that
 * was already damaged would get a valid checksum, and the damage would never be detected. An
 * interrupted replay continues at the next start.
 */
public final class JournalReplay {
  private static final System.Logger LOG = System.getLogger(JournalReplay.class.getName());

  /** The tables that the last release without row checksums derived from the journal. */
  private static final List<String> TABLES =
      List.of(
          "ended_checkouts",
          "joined_draws",
          "journal_lists",
          "journal_name_hashes",
          "journal_orders",
          "journal_values",
          "open_checkouts",
          "refund_rows",
          "waiting_checkouts");

  /**
   * The stored progress of the replay: the records in {@code [nextNumber, endNumber)} have not been
   * replayed yet.
   */
  private record Backlog(int id, long nextNumber, long endNumber) {}

  private static final RecordTable<Backlog> BACKLOG =
      new RecordTable<>("refund_backlog", Backlog.class);

  private JournalReplay() {}

  /**
   * Replays the remaining records. Does nothing if the file already has all its derived rows.
   *
   * @throws DamagedFileException if a record is missing or was changed
   */
  public static void finish(
      Database database, Function<Journal, ? extends List<? extends DerivedTables>> features) {
    Backlog left = database.readForLog(connection -> requireNonNull(BACKLOG.find(connection, "")));
    long end = left.endNumber();
    if (left.nextNumber() >= end) {
      return;
    }
    LOG.log(Level.INFO, "indexing " + (end - left.nextNumber()) + " records of the journal again");
    if (left.nextNumber() == 0) {
      TABLES.forEach(table -> clear(database, table));
    }
    JournalRecord last =
        database.readForLog(c -> JournalTables.record(c, left.nextNumber() - 1)).orElse(null);
    Journal journal = new Journal(database, last);
    List<? extends DerivedTables> replayed = features.apply(journal);
    replayed.forEach(journal::register);
    journal.register(new RefundTable());
    JournalChain chain =
        last == null ? new JournalChain() : new JournalChain(left.nextNumber(), last.hash());
    while (chain.next() < end) {
      List<JournalRows> rows = addPage(journal, chain, end);
      var _ =
          database
              .write(transaction -> {
                journal.writeDerived(transaction, rows);
                BACKLOG.merge(transaction, List.of(new Backlog(0, chain.next(), end)));
                return true;
              })
              .join();
      journal.committed();
      replayed.forEach(DerivedTables::afterReplayedPage);
    }
  }

  /**
   * Deletes all rows of a table in small batches, because H2 keeps all rows that one statement
   * deletes in the heap.
   */
  private static void clear(Database database, String table) {
    String sql = "DELETE FROM " + table + " FETCH FIRST 2000 ROWS ONLY";
    int deleted = 1;
    while (deleted > 0) {
      deleted = database.write(transaction -> Sql.update(transaction, sql)).join();
    }
  }

  private static List<JournalRows> addPage(Journal journal, JournalChain chain, long end) {
    List<JournalRows> rows = new ArrayList<>();
    for (JournalRecord record : journal.forLog().page(chain.next(), end)) {
      try {
        chain.add(record);
      } catch (IOException e) {
        throw new DamagedFileException(e.getMessage() + ": the file is damaged");
      }
      rows.add(journal.add(record));
    }
    return rows;
  }
}
