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
 * Reads an H2 file that may be damaged anywhere. It reads one row at a time, so that a damaged page
 * hides no other. A result is empty if damage hides it, and only the progress is checked.
 *
 * @param file null if the file is missing or does not open
 */
public record RemainingRows(@Nullable Database file) {

  public Optional<LoggedOrder> order(long number) {
    return read(c -> Optional.ofNullable(OrderTables.byNumber(c, number))).flatMap(row -> row);
  }

  public Optional<JournalRecord> record(long number) {
    return read(c -> JournalTables.record(c, number)).flatMap(row -> row);
  }

  /** The number of orders, archived or not, or -1 if it is unknown. */
  public long orders() {
    return count("orders", c -> OrderTables.archived(c).orders());
  }

  /** The number of records, or -1 if it is unknown. */
  public long records() {
    return count("journal", _ -> 0L);
  }

  /** Damage can hide the last row or change its number, so the size of the table counts too. */
  private long count(String table, DatabaseWork<Long> dropped) {
    return Math.max(
        read(c -> dropped.run(c) + Database.queryNumber(c, "SELECT COUNT(*) FROM " + table))
            .orElse(-1L),
        read(c -> Database.queryNumber(c, "SELECT MAX(number) + 1 FROM " + table)).orElse(-1L));
  }

  public long archived() {
    return read(OrderTables::archived).orElse(LogPrefix.EMPTY).orders();
  }

  /** What the next entry of the log needs besides the rows. A backup has none of this. */
  public record Progress(
      LogPosition position, OrderRowChange.Time time, List<OrderRowChange.Tombstoned> tombstones) {}

  /** Is also empty if one of the tables differs from its checksums. */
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
      // A failure of the machine can pass, so it must cost no row.
      if (e instanceof StorageException && !Database.isDamageAtOpening(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
