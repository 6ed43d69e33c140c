package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import toystore.db.log.files.DurableFiles;

/**
 * The temporary directories in which processes restore backups. Each one is beside its target, and
 * its name ends with the id of the process.
 */
public final class RestoreDirectory {
  private static final String INFIX = ".restoring-";

  private RestoreDirectory() {}

  /** The directory in which this process restores the target. */
  public static Path of(Path target) {
    return parent(target).resolve(prefix(target) + ProcessHandle.current().pid());
  }

  /** Deletes the directories of processes that were killed while they restored the target. */
  public static void deleteAbandoned(Path target) throws IOException {
    if (!Files.isDirectory(parent(target))) {
      return;
    }
    String prefix = prefix(target);
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent(target))) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (name.startsWith(prefix) && isAbandoned(name.substring(prefix.length()))) {
          DurableFiles.deleteTree(entry);
        }
      }
    }
  }

  private static boolean isAbandoned(String pid) {
    return pid.matches("[0-9]{1,18}") && ProcessHandle.of(Long.parseLong(pid)).isEmpty();
  }

  private static Path parent(Path target) {
    return Objects.requireNonNull(target.toAbsolutePath().getParent());
  }

  private static String prefix(Path target) {
    return target.getFileName() + INFIX;
  }
}
