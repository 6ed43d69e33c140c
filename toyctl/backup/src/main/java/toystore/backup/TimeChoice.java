package toystore.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.JournalFileReader;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.FailureText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Produces the state of the store at the time {@code untilMs}. It finds the restore points before
 * and after that time, and lets a {@link PointInTimeCut} cut between them.
 *
 * @param backups all backups, the oldest first
 * @param name the name of the temporary backup that is produced
 */
record TimeChoice(BackupDirectory directory, List<BackupFiles> backups, long untilMs, String name) {
  /**
   * Returns a backup with the state of the store at {@code untilMs}. Falls back to the files of
   * {@code last} if no later restore point can be used.
   *
   * @param last the last restore point that is not after {@code untilMs}
   */
  BackupFiles after(RestorePointChoice.Chosen last) throws IOException, InterruptedException {
    RestorePoint next = next(last.restorePoint());
    if (next == null) {
      return last.files();
    }
    try {
      BackupFiles later = IncrementJoin.open(directory, next);
      BackupIntegrity.requireUnchanged(later);
      BackupFiles before =
          continues(later, last.restorePoint())
              ? last.files()
              : divergenceMs(later, last.files()) <= untilMs ? ancestor(later) : null;
      return before == null
          ? last.files()
          : new PointInTimeCut(before, later).at(untilMs, directory, name);
    } catch (IOException e) {
      directory
          .warnings()
          .accept(
              "what happened after "
                  + last.restorePoint().time()
                  + " cannot be restored: "
                  + FailureText.reasonWithPath(e));
      return last.files();
    }
  }

  /**
   * Returns the restore point that follows the given one, which is the next increment of the same
   * backup. If that backup has no further increment, returns the store's first full backup after
   * {@code untilMs}, or null if there is none.
   */
  private @Nullable RestorePoint next(RestorePoint restorePoint) throws IOException {
    Increments increments = new Increments(directory, restorePoint.backup());
    return restorePoint.increment() < increments.last()
        ? increments.replay(
            restorePoint, restorePoint.increment() + 1, Long.MAX_VALUE, IncrementFile.Sink.NONE)
        : backups.stream()
            .filter(backup ->
                backup.manifest().store().equals(restorePoint.backup().manifest().store()))
            .map(RestorePoint::of)
            .filter(one -> one.state().timeMs() > untilMs)
            .findFirst()
            .orElse(null);
  }

  private static boolean continues(BackupFiles later, RestorePoint restorePoint)
      throws IOException {
    RestorePoint.State state = restorePoint.state();
    boolean hasChanges = state.lastChange().isEmpty();
    try (ChangesFile changes = later.changes()) {
      for (var page = changes.nextPage();
          !hasChanges && !page.isEmpty();
          page = changes.nextPage()) {
        hasChanges =
            page.stream()
                .anyMatch(line ->
                    line.number() == state.changes() - 1
                        && line.identity().equals(state.lastChange()));
      }
    }
    return hasChanges && BackupHistory.notContainedIn(later, List.of(restorePoint)).isEmpty();
  }

  /**
   * Returns the time at which the history of {@code later} branched off from that of {@code other},
   * for example after a rollback. This is the time of the first order or journal record that {@code
   * later} has and {@code other} lacks, or {@link Long#MAX_VALUE} if there is none.
   */
  private static long divergenceMs(BackupFiles later, BackupFiles other) throws IOException {
    try (KeptRows common = KeptRows.of(other);
        OrderFileReader orders = later.orders();
        var records = new JournalFileReader(later.directory(), later.manifest().journalFiles())) {
      LoggedOrder order = orders.next();
      while (order != null && common.hasOrder(order.number(), order.hash())) {
        order = orders.next();
      }
      // Skip the records that a restore has added, because they have no time of their own.
      JournalRecord record = records.next();
      while (record != null
          && (record.entry().fromRestore() || common.hasRecord(record.number(), record.hash()))) {
        record = records.next();
      }
      return Math.min(
          order == null ? Long.MAX_VALUE : order.placedAtMs(),
          record == null ? Long.MAX_VALUE : record.stamp().wallMs());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /**
   * Returns the last full backup that is not after {@code untilMs}, and whose data are all
   * contained in {@code later}. Fails if there is none.
   */
  private BackupFiles ancestor(BackupFiles later) throws IOException {
    for (BackupFiles backup : backups.reversed()) {
      if (RestorePoint.of(backup).state().timeMs() <= untilMs
          && continues(later, RestorePoint.of(backup))) {
        return directory.fetch(backup);
      }
    }
    throw new ToyctlException(
        ExitCode.USAGE,
        "--at",
        "at that time, the store had a history whose oldest restore point is "
            + BackupHistory.describe(later)
            + ". Name the restore point that you mean",
        directory.hint("list"));
  }
}
