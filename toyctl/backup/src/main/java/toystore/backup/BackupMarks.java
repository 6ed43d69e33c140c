package toystore.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import toystore.internal.codec.Sha256;
import toystore.internal.stored.backup.BackupFiles;

/**
 * The empty files in a backup whose names say how much the backup proves. No restore reads them, so
 * they are no part of its format (docs/internals/design/backups.md).
 */
public final class BackupMarks {
  private static final String UNCONFIRMED = "unconfirmed-";
  private static final String ORIGIN = "origin";

  /** Linux has this file. Java would ask a name server for the name of the host. */
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  private BackupMarks() {}

  /**
   * Notes that a majority is known to have the rows of a new backup only up to this index of the
   * log. The backup is still incomplete, so it never appears without the mark.
   *
   * @param index {@link Long#MAX_VALUE} if all rows are confirmed
   */
  static void noteUnconfirmed(Path incomplete, long index) throws IOException {
    if (index < Long.MAX_VALUE) {
      Files.createFile(incomplete.resolve(UNCONFIRMED + "0-" + index));
    }
  }

  /** Notes the same for a moment whose piece is about to be added. */
  static void noteUnconfirmed(BackupDirectory directory, Moment moment, long index)
      throws IOException, InterruptedException {
    add(directory, moment.backup(), prefix(moment) + index);
  }

  /** The index that was noted for this moment, or {@link Long#MAX_VALUE}. */
  static long confirmedIndex(BackupDirectory directory, Moment moment) throws IOException {
    String prefix = prefix(moment);
    return directory.target().list(moment.backup().directory()).stream()
        .filter(name -> name.matches(prefix + "[0-9]{1,18}"))
        .mapToLong(name -> Long.parseLong(name.substring(prefix.length())))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** If a piece fails, another one gets its number. So a mark names the time of its piece. */
  private static String prefix(Moment moment) {
    return UNCONFIRMED + (moment.piece() == 0 ? 0 : moment.state().timeMs()) + "-";
  }

  /** Notes that the backup's store ran in this data directory of this host. */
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
