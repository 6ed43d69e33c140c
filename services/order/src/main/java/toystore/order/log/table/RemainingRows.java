package toystore.order.log.table;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.storage.Database;
import toystore.db.storage.DatabaseWork;
import toystore.db.storage.LogPositionTable;
import toystore.db.storage.RowChecksums;
import toystore.db.storage.StorageException;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.journal.JournalTables;

/**
 * Reads the rows that are still readable in an H2 file that may be damaged anywhere. It reads one
 * row at a time, so that a damaged page does not prevent reading the rows on other pages.
 *
 * <p>A method returns an empty result if damage makes the row unreadable. Only {@link #progress}
 * verifies its result. The caller must verify orders and journal records itself.
 *
 * @param file the database, or null if the file is missing or cannot be opened
 */
public record RemainingRows(@Nullable Database file) {

  public Optional<LoggedOrder> order(long number) {
    return read(c -> Optional.ofNullable(OrderTables.byNumber(c, number))).flatMap(row -> row);
  }

  public Optional<JournalRecord> record(long number) {
    return read(c -> JournalTables.record(c, number)).flatMap(row -> row);
  }

  /** Returns the number of orders, archived or not, or -1 if it cannot be read. */
  public long orders() {
    return count("orders", c -> OrderTables.archived(c).orders());
  }

  /** Returns the number of journal records, or -1 if it cannot be read. */
  public long records() {
    return count("journal", _ -> 0L);
  }

  /**
   * Returns how many rows a table has had, including dropped rows, or -1 if the table is
   * unreadable. Damage can hide the last row or change its number. So this method computes the
   * count both from the highest row number and from the table's size, and returns the larger
   * result.
   */
  private long count(String table, DatabaseWork<Long> dropped) {
    return Math.max(
        read(c -> dropped.run(c) + Database.queryNumber(c, "SELECT COUNT(*) FROM " + table))
            .orElse(-1L),
        read(c -> Database.queryNumber(c, "SELECT MAX(number) + 1 FROM " + table)).orElse(-1L));
  }

  public long archived() {
    return read(OrderTables::archived).orElse(LogPrefix.EMPTY).orders();
  }

  /**
   * The state that a replica needs, besides its orders and journal, to apply the next Raft log
   * entry: the applied position, the time on the Raft log's clock, and the tombstones of holds that
   * no order may use. A backup contains none of this.
   */
  public record Progress(
      LogPosition position, OrderRowChange.Time time, List<OrderRowChange.Tombstoned> tombstones) {}

  /**
   * Returns the file's {@link Progress}. The result is empty if one of its three tables is
   * unreadable or does not match its checksums.
   */
  public Optional<Progress> progress() {
    for (String table : List.of("LOG_POSITION", "LOG_TIME", "TOMBSTONES")) {
      if (read(c -> RowChecksums.differs(c, table)).orElse(true)) {
        return Optional.empty();
      }
    }
    return read(c ->
        new Progress(
            LogPositionTable.readApplied(c),
            OrderTables.time(c),
            List.copyOf(OrderTables.tombstones(c).values())));
  }

  private <T> Optional<T> read(DatabaseWork<T> query) {
    try {
      return file == null ? Optional.empty() : Optional.of(file.readForLog(query));
    } catch (RuntimeException e) {
      // Rethrow an error that is not damage, such as an I/O error. Such an error can be temporary,
      // so it must not make the caller give up the row as lost.
      if (e instanceof StorageException && !Database.isDamageAtOpening(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
