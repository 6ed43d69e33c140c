package toystore.toyctl.cluster.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.protocol.backup.BackupFiles;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * A directory that contains backups. Each backup is a directory of its own, whose name is the time
 * of the backup in UTC.
 *
 * @param warnings receives a sentence about each backup that cannot be read
 */
public record BackupDirectory(Path path, Consumer<String> warnings) {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String INCOMPLETE = ".incomplete";
  private static final String LOCK = ".lock";

  /** All backups that can be read, the oldest first. */
  public List<BackupFiles> all() throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of();
    }
    List<BackupFiles> backups = new ArrayList<>();
    for (Path backup : entries()) {
      if (BackupFiles.exist(backup) && !isIncomplete(backup)) {
        try {
          backups.add(BackupFiles.open(backup));
        } catch (IOException e) {
          warnings.accept(
              "the backup " + backup.getFileName() + " cannot be read: " + ErrorText.reason(e));
        }
      }
    }
    return backups;
  }

  private List<Path> entries() throws IOException {
    try (Stream<Path> entries = Files.list(path)) {
      return entries.sorted().toList();
    }
  }

  private static boolean isIncomplete(Path backup) {
    return String.valueOf(backup.getFileName()).endsWith(INCOMPLETE);
  }

  /**
   * Finds a backup.
   *
   * @param name the name of the backup, or null for the newest one
   * @throws ToyctlException if the backup does not exist or cannot be read
   */
  public BackupFiles find(@Nullable String name) {
    try {
      List<BackupFiles> backups = all();
      return backups.reversed().stream()
          .filter(backup -> name == null || name(backup).equals(name))
          .findFirst()
          .orElseThrow(
              () ->
                  new ToyctlException(
                      ExitCode.USAGE,
                      name == null ? "no backup" : "backup " + name,
                      path + " contains no " + (name == null ? "backup" : "backup with this name"),
                      "toyctl backup "
                          + (backups.isEmpty() ? "create" : "list")
                          + " --dir "
                          + ShellWord.quoted(path.toString())));
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "backups in " + path,
          ErrorText.reason(e),
          "toyctl backup list --dir OTHER_DIRECTORY",
          e);
    }
  }

  /** The name of a backup, with which a user selects it. */
  public static String name(BackupFiles backup) {
    return String.valueOf(backup.directory().getFileName());
  }

  /** Writes the files of a new backup to an empty directory. */
  @FunctionalInterface
  interface Writer {
    void write(Path directory) throws IOException, InterruptedException;
  }

  /**
   * Creates a backup. It becomes visible only when it is complete.
   *
   * @throws ToyctlException if another process is creating a backup in this directory
   */
  BackupFiles create(Instant time, Writer writer) throws IOException, InterruptedException {
    if (!Files.isDirectory(path)) {
      Files.createDirectories(path);
      DurableFiles.syncDirectory(path.resolve(".."));
    }
    try (Closeable _ = lock()) {
      // A process that ended in the middle has left these files.
      for (Path entry : entries()) {
        if (isIncomplete(entry)) {
          DurableFiles.deleteTree(entry);
        }
      }
      Path complete = path.resolve(NAME.format(time));
      Path incomplete = path.resolve(complete.getFileName() + INCOMPLETE);
      // Other users of this computer must not read the orders.
      Files.createDirectory(
          incomplete,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      try {
        writer.write(incomplete);
        DurableFiles.syncAll(incomplete);
        DurableFiles.rename(incomplete, complete);
      } finally {
        DurableFiles.deleteTree(incomplete);
      }
      return BackupFiles.open(complete);
    }
  }

  private Closeable lock() throws IOException {
    FileChannel channel =
        FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException _) {
      // Another thread of this process holds the lock.
    }
    channel.close();
    throw new ToyctlException(
        ExitCode.IN_USE,
        "backups in " + path,
        "another process is creating a backup in this directory",
        "toyctl backup list");
  }
}
