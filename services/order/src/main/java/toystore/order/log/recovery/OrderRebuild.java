package toystore.order.log.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogPosition;
import toystore.db.storage.StorageException;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.FailureText;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.archive.ArchivedRange;
import toystore.order.log.catchup.OrderBackup;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.table.OrderRowChange;
import toystore.order.log.table.RemainingRows;
import toystore.replica.MissedStateFetcher;
import toystore.replica.ReplicaRebuild;
import toystore.runtime.notes.Rescues;

/**
 * Rebuilds the state of an order replica whose H2 file is damaged, missing or outdated
 * (docs/internals/design/node.md). It fills an empty state from three sources in turn: a backup,
 * the newer rows of the old H2 file, and the replica's Raft log.
 *
 * <p>All three sources must belong to the same history. The Raft log index in the backup's manifest
 * cannot show this, because a different history can reach the same index. So the rebuild does not
 * use that index. It compares the running hashes of the backup and the old file instead.
 *
 * <p>The Raft log has no running hash, so it is trusted only in two cases:
 *
 * <ul>
 *   <li>All rows of the old file after the backup's end are intact, and the Raft log continues the
 *       file without a gap. The file then links the Raft log to the backup.
 *   <li>The Raft log contains the entry that created the last intact row. Comparing that entry with
 *       the row shows that both belong to one history.
 * </ul>
 */
final class OrderRebuild {
  private static final String SOURCE = "the backup";
  private static final OrderRowChange.Time NO_TIME = new OrderRowChange.Time(0, 0);
  private static final OrderPage.Key START = new OrderPage.Key(0, 0);

  /**
   * The largest number of rows that the rebuild compares between the old file and the new state,
   * going backwards, to find a row with the same running hash in both. The limit is high enough for
   * the search to get past the rows of a few damaged H2 pages.
   */
  private static final int MAX_COMPARED = 1_000;

  private final OrderLog target;
  private final RemainingRows file;
  private final RunningHash hasher = new RunningHash();
  private final OrderLog.Counts oldFileCounts;
  private boolean restoredAfterFile;

  OrderRebuild(OrderLog target, RemainingRows file) {
    this.target = target;
    this.file = file;
    this.oldFileCounts = new OrderLog.Counts(file.orders(), file.records());
  }

  ReplicaRebuild.Outcome run(Path backup, ReplicaRebuild.LogRemains remains) throws IOException {
    installBackup(backup);
    OrderLog.Counts backupCounts = target.counts();
    // Within one history, the counts of orders and of records only grow. So if the backup has more
    // orders but fewer records than the old file, or the reverse, the two belong to different
    // histories.
    if (Math.min(oldFileCounts.orders(), oldFileCounts.records()) >= 0
        && Long.signum(backupCounts.orders() - oldFileCounts.orders())
                * Long.signum(backupCounts.records() - oldFileCounts.records())
            < 0) {
      throw otherHistory();
    }
    LaterRows rows = new LaterRows(target, file);
    rows.copy();
    boolean related = sharesRowsWithFile() && !restoredAfterFile;

    Optional<RemainingRows.Progress> progress = file.progress();
    boolean whole = related && progress.isPresent() && target.counts().equals(oldFileCounts);
    long next =
        whole ? progress.orElseThrow().position().index() + 1 : Math.max(0, rows.lastIndex());
    CheckedLogFiles.Intact log = remains.from(next);
    boolean continues = log.firstIndex() <= next && (whole || next <= log.lastIndex());
    if (whole) {
      install(progress.orElseThrow());
    } else if (continues) {
      List<OrderRowChange.Tombstoned> earlier =
          progress.stream()
              .flatMap(known -> known.tombstones().stream())
              .filter(one -> one.logIndex() < next)
              .toList();
      install(new RemainingRows.Progress(LogPosition.NONE, NO_TIME, earlier));
      replay(log, rows);
      var _ = sharesRowsWithFile();
    } else if (related) {
      target.skip(new LogPosition(Math.max(1, log.currentTerm()), next));
    } else {
      throw new StorageException(
          "its files have nothing that is known to continue the backup. " + Rescues.RESTORE);
    }
    archiveAgain();

    List<String> warnings = new ArrayList<>();
    warnings.add("the H2 file was rebuilt; the backup had " + text(backupCounts));
    OrderLog.Counts kept = target.counts();
    if (kept.orders() < oldFileCounts.orders() || kept.records() < oldFileCounts.records()) {
      warnings.add(
          "damage after the end of the backup has cost changes: the H2 file had "
              + text(oldFileCounts)
              + ", of which "
              + text(kept)
              + " are kept");
    }
    if (!continues && log.lastIndex() >= next) {
      warnings.add(
          "the entries "
              + log.firstIndex()
              + " to "
              + log.lastIndex()
              + " of the Raft log are lost, because earlier changes are missing");
    }
    return new ReplicaRebuild.Outcome(continues, warnings);
  }

  private static String text(OrderLog.Counts counts) {
    LongFunction<String> number =
        count -> count < 0 ? "an unknown number of" : Long.toString(count);
    return number.apply(counts.orders())
        + " orders and "
        + number.apply(counts.records())
        + " journal records";
  }

  private void installBackup(Path backup) {
    try {
      var _ =
          new MissedStateFetcher<>(new OrderBackup(backup))
              .installAll(
                  SOURCE,
                  START,
                  page -> {
                    List<JournalRecord> records =
                        Objects.requireNonNullElse(page.journal(), List.of());
                    restoredAfterFile |=
                        records.stream()
                            .anyMatch(one ->
                                one.entry() instanceof JournalEntry.Restored
                                    && one.number() >= oldFileCounts.records());
                    install(target, List.of(), page.rows(), records);
                    return LogPosition.NONE;
                  });
    } catch (IOException e) {
      throw unusable("is damaged: " + FailureText.reasonWithPath(e).replace('\n', ' '));
    }
  }

  /**
   * Checks rows against their running hashes and adds them to the new state, without advancing its
   * applied Raft log position.
   */
  static void install(
      OrderLog target,
      List<ArchivedRange> ranges,
      List<LoggedOrder> orders,
      List<JournalRecord> records)
      throws IOException {
    var _ =
        target.installPage(
            SOURCE,
            new OrderPage(
                LogPosition.NONE, NO_TIME, false, ranges, orders, List.of(), START, records));
  }

  private void install(RemainingRows.Progress known) throws IOException {
    var _ =
        target.installPage(
            SOURCE,
            new OrderPage(
                known.position(),
                known.time(),
                true,
                List.of(),
                List.of(),
                known.tombstones(),
                START));
  }

  /**
   * Applies the Raft log to the new state. The entry that created the last intact row is applied
   * again, and all later entries are applied too.
   *
   * <p>From earlier entries, only the timestamps and the changes of tombstones are applied. A
   * tombstone marks a hold that no order may use. Without the tombstones, a purchase that was
   * originally refused would become an order during the replay.
   */
  private void replay(CheckedLogFiles.Intact log, LaterRows rows) throws IOException {
    log.readTo((position, bytes) -> {
      OrderLogCommand command =
          bytes.length == 0 ? new OrderLogCommand.Fence(0) : OrderLogCommand.decode(bytes);
      if (position.index() == rows.lastIndex() && !rows.lastRowCameFrom(command)) {
        throw otherHistory();
      }
      boolean applies =
          position.index() >= rows.lastIndex()
              || command instanceof OrderLogCommand.Resolve
              || command instanceof OrderLogCommand.Prune;
      var _ =
          target.apply(
              position,
              applies && bytes.length > 0
                  ? bytes
                  : new OrderLogCommand.Fence(command.timeMs()).encode());
      return true;
    });
  }

  /**
   * Drops the orders that the old file had archived. This is needed because a backup contains the
   * full rows of archived orders.
   */
  private void archiveAgain() throws IOException {
    long end = file.archived();
    if (end > target.head().orders()) {
      throw unusable("lacks archived orders, which the archive has");
    }
    while (target.archived() < end) {
      int count = (int) Math.min(ArchivedOrders.MAX_DROPPED, end - target.archived());
      install(
          target,
          List.of(target.lookup().rangeForLog(target.archivedPrefix(), count)),
          List.of(),
          List.of());
    }
  }

  /**
   * Returns whether the old file and the new state have an order or a journal record with the same
   * running hash, which shows that they belong to one history. Throws if an intact row of the old
   * file differs from the new state's row with the same number.
   */
  private boolean sharesRowsWithFile() {
    boolean orders =
        sharesRow(
            Math.min(oldFileCounts.orders(), target.head().orders()),
            target.lookup()::byNumber,
            file::order,
            LoggedOrder::hash,
            (row, before) -> row.hashAfter(hasher, before));
    boolean records =
        sharesRow(
            Math.min(oldFileCounts.records(), target.journal().count()),
            target.journal()::record,
            file::record,
            JournalRecord::hash,
            (row, before) -> row.after(hasher, before).hash());
    return orders || records;
  }

  private static <R> boolean sharesRow(
      long end,
      LongFunction<@Nullable R> rebuilt,
      LongFunction<Optional<R>> old,
      Function<R, String> hash,
      BiFunction<R, String, String> hashAfter) {
    for (long number = end - 1; number >= Math.max(0, end - MAX_COMPARED); number--) {
      R own = rebuilt.apply(number);
      R row = old.apply(number).orElse(null);
      if (own != null && row != null) {
        if (hash.apply(row).equals(hash.apply(own))) {
          return true;
        }
        String before =
            number == 0 ? RunningHash.START : old.apply(number - 1).map(hash).orElse("");
        if (before.matches("\\p{XDigit}{32}")
            && hashAfter.apply(row, before).equals(hash.apply(row))) {
          throw otherHistory();
        }
      }
    }
    return false;
  }

  static StorageException otherHistory() {
    return unusable("is from another store, or from the other side of a restore");
  }

  private static StorageException unusable(String why) {
    return new StorageException("the backup " + why + ". " + Rescues.OTHER_BACKUP);
  }
}
