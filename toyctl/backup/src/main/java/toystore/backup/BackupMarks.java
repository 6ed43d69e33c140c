package toystore.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import toystore.internal.codec.Sha256;
import toystore.internal.stored.backup.BackupFiles;

/**
 * Writes and reads the marks of a backup: empty files whose names carry information. When a running
 * store lacks sales that a backup has, the marks help to decide whether the store has really lost
 * them (docs/internals/design/backups.md). There are two kinds:
 *
 * <p>An "unconfirmed" mark says that the backup's last orders and journal records may never have
 * been committed. An "origin" mark identifies the host and the data directory of the backup's
 * store.
 *
 * <p>A restore reads no marks, so they are not part of the backup format.
 */
public final class BackupMarks {
  private static final String UNCONFIRMED = "unconfirmed-";
  private static final String ORIGIN = "origin";

  /**
   * The file in which Linux provides the name of the host. Java's own method would send a DNS
   * query.
   */
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  private BackupMarks() {}

  /**
   * Marks a new backup as unconfirmed. The mark says that only the orders and records up to this
   * index of the Raft log are known to be on a majority of the order replicas. It is written while
   * the backup is still incomplete, so the backup never becomes visible without it.
   *
   * @param index {@link Long#MAX_VALUE} if all orders and records are confirmed, in which case no
   *     mark is written
   */
  static void noteUnconfirmed(Path incomplete, long index) throws IOException {
    if (index < Long.MAX_VALUE) {
      Files.createFile(incomplete.resolve(UNCONFIRMED + "0-" + index));
    }
  }

  /**
   * Marks a restore point as confirmed only up to this index of the Raft log. Call it before the
   * restore point's increment is added to the backup.
   */
  static void noteUnconfirmed(BackupDirectory directory, RestorePoint restorePoint, long index)
      throws IOException, InterruptedException {
    add(directory, restorePoint.backup(), prefix(restorePoint) + index);
  }

  /**
   * Returns the index of the Raft log up to which the restore point is confirmed, or {@link
   * Long#MAX_VALUE} if it has no "unconfirmed" mark.
   */
  static long confirmedIndex(BackupDirectory directory, RestorePoint restorePoint)
      throws IOException {
    String prefix = prefix(restorePoint);
    return directory.target().list(restorePoint.backup().directory()).stream()
        .filter(name -> name.matches(prefix + "[0-9]{1,18}"))
        .mapToLong(name -> Long.parseLong(name.substring(prefix.length())))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Returns the beginning of the file name of a restore point's "unconfirmed" mark. The file name
   * contains the time of the restore point's increment instead of its number, because a number can
   * be used twice. The mark is written before the increment, and if writing the increment fails,
   * the next increment gets the same number. The leftover mark must not apply to that next
   * increment.
   */
  private static String prefix(RestorePoint restorePoint) {
    return UNCONFIRMED + (restorePoint.increment() == 0 ? 0 : restorePoint.state().timeMs()) + "-";
  }

  /**
   * Adds the "origin" mark, which records that the backup's store ran in this data directory on
   * this host.
   */
  public static void noteOrigin(BackupDirectory directory, BackupFiles backup, Path data)
      throws IOException, InterruptedException {
    add(directory, backup, ORIGIN + "/" + origin(data));
  }

  static boolean hasOrigin(BackupDirectory directory, BackupFiles backup, Path data)
      throws IOException {
    return directory.target().list(backup.directory().resolve(ORIGIN)).contains(origin(data));
  }

  private static String origin(Path data) throws IOException {
    String host = Files.isReadable(HOST_NAME) ? Files.readString(HOST_NAME) : "";
    return Sha256.hex((host + data.toAbsolutePath().normalize()).getBytes(UTF_8));
  }

  private static void add(BackupDirectory directory, BackupFiles backup, String name)
      throws IOException, InterruptedException {
    var _ = directory.target().add(backup.directory(), backup.directory().resolve(name), _ -> {});
  }
}
