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
public record BackupMarks(BackupDirectory directory, BackupFiles backup) {
  private static final String UNCONFIRMED = "unconfirmed";
  private static final String ORIGIN = "origin";

  /** Linux has this file. Java would ask a name server for the name of the host. */
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  /** Notes that a majority is known to have a moment's rows only up to this index of the log. */
  public void noteUnconfirmed(long piece, long index) throws IOException, InterruptedException {
    add(UNCONFIRMED, piece + "-" + index);
  }

  /** The index that was noted for the moment with this piece, or {@link Long#MAX_VALUE}. */
  long confirmedIndex(long piece) throws IOException {
    return directory.target().list(backup.directory().resolve(UNCONFIRMED)).stream()
        .filter(name -> name.matches(piece + "-[0-9]{1,18}"))
        .mapToLong(name -> Long.parseLong(name.substring(name.indexOf('-') + 1)))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Notes that the backup's store ran in this data directory of this host. */
  public void noteOrigin(Path data) throws IOException, InterruptedException {
    add(ORIGIN, origin(data));
  }

  boolean hasOrigin(Path data) throws IOException {
    return directory.target().list(backup.directory().resolve(ORIGIN)).contains(origin(data));
  }

  private static String origin(Path data) throws IOException {
    String host = Files.isReadable(HOST_NAME) ? Files.readString(HOST_NAME) : "";
    return Sha256.hex((host + data.toAbsolutePath().normalize()).getBytes(UTF_8));
  }

  private void add(String folder, String name) throws IOException, InterruptedException {
    Path file = backup.directory().resolve(folder).resolve(name);
    var _ = directory.target().add(backup.directory(), file, _ -> {});
  }
}
