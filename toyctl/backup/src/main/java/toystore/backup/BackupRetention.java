package toystore.backup;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Deletes the backups that are older than {@code keepFor}. The age of a backup is that of its
 * newest increment.
 *
 * <p>At least {@code minimum} backups stay, even if the clock is wrong. Only backups that were just
 * read and found intact count towards this minimum. A backup also stays if somebody has renamed it,
 * or if it has data that the newest intact backup lacks.
 *
 * @param progress receives a sentence about each deleted backup
 */
public record BackupRetention(
    BackupDirectory directory, Duration keepFor, int minimum, Consumer<String> progress) {
  /**
   * The default number of intact backups to keep. Two are enough, because consecutive backups share
   * no file, so one bad disk block cannot damage both. A higher minimum would not suit a disk with
   * room for only three backups: once that disk is full, no expired backup could be deleted to make
   * room for a new one.
   */
  public static final int MINIMUM = 2;

  /**
   * Sorts the backups of one store in the sequence in which they were made. It compares their
   * content instead of their times, so a wrong clock does not matter.
   */
  static final Comparator<BackupFiles> HISTORY =
      Comparator.comparing(
          BackupFiles::manifest,
          Comparator.comparingLong(BackupManifest::records)
              .thenComparingLong(backup -> backup.orders().count())
              .thenComparingLong(backup -> backup.orders().logIndex()));

  /** Deletes the expired backups after a new backup was created. */
  public void deleteAfter(BackupFiles created) throws IOException {
    try (Closeable _ = directory.lock()) {
      List<BackupFiles> others = candidates(created.manifest().store());
      // Another process may have deleted the new backup since it was created.
      if (others.removeIf(backup -> backup.directory().equals(created.directory()))) {
        var _ = deleteBefore(created, others, new BackupIntegrity());
      }
    }
  }

  /**
   * Deletes the expired backups of a running store, although no new backup was created. Returns
   * whether it deleted any.
   */
  public boolean makeRoom(StoreConfig config, NodeClient client, Duration timeout)
      throws IOException, InterruptedException {
    try (Closeable _ = directory.lock()) {
      List<BackupFiles> own =
          new StoreHistory(client, timeout)
              .ancestors(candidates(config.cluster()), config.nodes(Role.ORDER));
      BackupIntegrity integrity = new BackupIntegrity();
      for (int i = own.size() - 1; i > 0; i--) {
        if (isIntact(own.get(i), integrity)) {
          return deleteBefore(own.get(i), own.subList(0, i), integrity);
        }
      }
      return false;
    }
  }

  private List<BackupFiles> candidates(String store) throws IOException {
    List<BackupFiles> all = new ArrayList<>(directory.all());
    all.removeIf(backup ->
        BackupDirectory.timeInName(backup) == null || !backup.manifest().store().equals(store));
    all.sort(HISTORY);
    return all;
  }

  private boolean deleteBefore(
      BackupFiles newest, List<BackupFiles> others, BackupIntegrity integrity) throws IOException {
    List<RestorePoint> ends = new ArrayList<>();
    for (BackupFiles other : others) {
      ends.add(new Increments(directory, other).newest());
    }
    ends.removeAll(BackupHistory.notContainedIn(newest, ends));
    List<BackupFiles> older = ends.stream().map(RestorePoint::backup).toList();
    List<BackupFiles> doomed = new ArrayList<>(older.subList(0, expired(ends)));
    int intact = 1;
    for (BackupFiles backup : older.reversed()) {
      if (!doomed.isEmpty() && intact < minimum) {
        // Keep this backup even if it turns out to be damaged. The read error may be a temporary
        // fault of a network file system.
        doomed.remove(backup);
        intact += isIntact(backup, integrity) ? 1 : 0;
      }
    }
    for (BackupFiles backup : doomed) {
      directory.delete(backup);
      progress.accept("deleted the old backup " + BackupDirectory.name(backup));
    }
    return !doomed.isEmpty();
  }

  /**
   * Returns how many backups at the beginning of the list have expired. The list is in the sequence
   * in which the backups were made.
   *
   * <p>Counting stops at the first backup that has not expired, so all later backups stay, whatever
   * their dates. A date in the future comes from a wrong clock, and does not stop the counting. A
   * backup with such a date counts as expired as soon as the backup after it has expired.
   */
  private int expired(List<RestorePoint> backups) {
    Instant now = Instant.now();
    int expired = 0;
    for (int i = 0; i < backups.size(); i++) {
      RestorePoint end = backups.get(i);
      Instant time =
          end.increment() > 0
              ? Instant.ofEpochMilli(end.state().timeMs())
              : requireNonNull(BackupDirectory.timeInName(end.backup()));
      if (time.isBefore(now.minus(keepFor))) {
        expired = i + 1;
      } else if (!time.isAfter(now)) {
        break;
      }
    }
    return expired;
  }

  private boolean isIntact(BackupFiles backup, BackupIntegrity integrity) {
    try {
      integrity.require(directory.fetch(backup));
      return true;
    } catch (IOException e) {
      directory.warnings().accept(BackupIntegrity.damaged(backup, e));
      return false;
    }
  }
}
