package toystore.toyctl.cluster.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.protocol.api.FailureText;
import toystore.protocol.backup.BackupFiles;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * A directory that contains backups. Each backup is a directory of its own. It gets the time of the
 * backup in UTC as its name, but people can rename it.
 *
 * @param warnings receives a sentence about each backup that cannot be read, or that others can
 *     read
 */
public record BackupDirectory(Path path, Consumer<String> warnings) {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String NAME_PATTERN = "[0-9]{8}-[0-9]{6}-[0-9]{3}";
  private static final String INCOMPLETE = ".incomplete";
  private static final String LOCK = ".lock";
  private static final Pattern NO_ROOM =
      Pattern.compile("no space left on device|dis[ck] quota exceeded");

  /** The index of the fence tells backups of the same second apart. */
  private static final Comparator<BackupFiles> OLDEST_FIRST =
      Comparator.comparing((BackupFiles backup) -> backup.manifest().created())
          .thenComparingLong(backup -> backup.manifest().orders().logIndex());

  /** All backups that can be read, the oldest first. */
  public List<BackupFiles> all() throws IOException {
    List<BackupFiles> backups = new ArrayList<>();
    for (Path backup : BackupFiles.exist(path) ? List.of(path) : entries()) {
      if (BackupFiles.exist(backup) && !isIncomplete(backup)) {
        try {
          backups.add(BackupFiles.open(backup));
        } catch (IOException e) {
          warnings.accept(
              "the backup "
                  + backup.getFileName()
                  + " cannot be read: "
                  + FailureText.reasonWithPath(e));
        }
      }
    }
    backups.sort(OLDEST_FIRST);
    return backups;
  }

  private List<Path> entries() throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(path)) {
      return entries.sorted().toList();
    }
  }

  private static boolean isIncomplete(Path backup) {
    return String.valueOf(backup.getFileName()).matches(NAME_PATTERN + Pattern.quote(INCOMPLETE));
  }

  /** Narrows down the backups from which a command chooses. */
  @FunctionalInterface
  public interface Candidates {
    List<BackupFiles> among(List<BackupFiles> all) throws InterruptedException;
  }

  /** Finds a backup of any store; see {@link #find(String, Candidates)}. */
  public BackupFiles find(@Nullable String name) throws InterruptedException {
    return find(name, all -> all);
  }

  /**
   * Finds a backup.
   *
   * @param name the name or the path of the backup, or null for the newest candidate
   * @throws ToyctlException if the backup does not exist or cannot be read, or if the newest one
   *     lacks something that another one may have
   */
  public BackupFiles find(@Nullable String name, Candidates candidates)
      throws InterruptedException {
    try {
      if (name != null) {
        return named(name);
      }
      List<String> unreadable = new ArrayList<>();
      List<BackupFiles> all = new BackupDirectory(path, unreadable::add).all();
      if (!unreadable.isEmpty()) {
        throw doubtful(String.join("; ", unreadable) + "; it may be the newest");
      }
      if (all.isEmpty()) {
        throw new ToyctlException(
            ExitCode.USAGE, "no backup", path + " contains no backup", hint("create"));
      }
      return newest(candidates.among(all));
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "backups in " + path,
          FailureText.reasonWithPath(e),
          "toyctl backup list --dir OTHER_DIRECTORY",
          e);
    }
  }

  private BackupFiles named(String name) throws IOException {
    Path inside = path.resolve(name);
    Path backup = BackupFiles.exist(inside) || !name.contains("/") ? inside : Path.of(name);
    if (!BackupFiles.exist(backup) || isIncomplete(backup)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "backup " + name,
          path + " contains no backup with this name",
          hint(all().isEmpty() ? "create" : "list"));
    }
    return BackupFiles.open(backup);
  }

  private BackupFiles newest(List<BackupFiles> backups) {
    BackupFiles newest = backups.getLast();
    String named = "the newest backup, " + BackupHistory.describe(newest) + ", ";
    List<BackupFiles> others;
    try {
      others = BackupHistory.notContainedIn(newest, backups.subList(0, backups.size() - 1));
    } catch (IOException e) {
      throw doubtful(named + "is damaged: " + ErrorText.reason(e));
    }
    if (!others.isEmpty()) {
      throw doubtful(
          named
              + "lacks data of "
              + BackupHistory.describe(others.getLast())
              + "; they are from different stores, a restore came between them, or a clock was"
              + " wrong");
    }
    return newest;
  }

  private ToyctlException doubtful(String why) {
    return new ToyctlException(
        ExitCode.USAGE,
        "backups in " + path,
        why + ". Name the backup that you mean, or move the others away",
        hint("list"));
  }

  private String hint(String command) {
    return "toyctl backup " + command + " --dir " + ShellWord.quoted(path.toString());
  }

  /** The name of a backup, with which a user selects it. */
  public static String name(BackupFiles backup) {
    return String.valueOf(backup.directory().getFileName());
  }

  /** No backup was created, because the disk has no room for it. */
  public static final class FullException extends IOException {
    private FullException(String message, IOException cause) {
      super(message, cause);
    }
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
    try {
      return write(time, writer);
    } catch (IOException e) {
      // A failed write, for example on a full disk, names no file.
      String message = "no backup was created in " + path + ": " + FailureText.reasonWithPath(e);
      throw e instanceof FullException || NO_ROOM.matcher(FailureText.reason(e)).matches()
          ? new FullException(message, e)
          : new IOException(message, e);
    }
  }

  private BackupFiles write(Instant time, Writer writer) throws IOException, InterruptedException {
    if (BackupFiles.exist(path)) {
      throw new IOException("this directory is a backup itself; name the directory above it");
    }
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
      // Other users of this computer must read neither the orders nor the secret of the tickets.
      Files.createDirectory(
          incomplete,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      try {
        writer.write(incomplete);
        keepFromOthers(incomplete);
        DurableFiles.syncAll(incomplete);
        DurableFiles.rename(incomplete, complete);
      } catch (IOException e) {
        // The system can give its reason in another language.
        throw isFull() ? new FullException(FailureText.reasonWithPath(e), e) : e;
      } finally {
        DurableFiles.deleteTree(incomplete);
      }
      return BackupFiles.open(complete);
    }
  }

  private boolean isFull() {
    return path.toFile().getTotalSpace() > 0 && path.toFile().getUsableSpace() < 1 << 16;
  }

  /** A file that somebody copies out of the backup keeps its own permissions. */
  private void keepFromOthers(Path backup) throws IOException {
    try (Stream<Path> files = Files.list(backup)) {
      for (Path file : files.toList()) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      }
    } catch (FileSystemException _) {
      // A file system without permissions, such as FAT, still takes backups.
    }
    if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)).endsWith("------")) {
      warnings.accept(
          "other users can read the backups in " + path + ", and compute the codes of all tickets");
    }
  }

  /** The time in the name of a backup, or null if somebody has renamed it. */
  static @Nullable Instant timeInName(BackupFiles backup) {
    try {
      return Instant.from(NAME.parse(name(backup)));
    } catch (DateTimeException _) {
      return null;
    }
  }

  /** The caller holds the {@link #lock}. */
  void delete(BackupFiles backup) throws IOException {
    // A crash must not leave half a backup, at which a restore would stop.
    Path doomed = path.resolve(name(backup) + INCOMPLETE);
    DurableFiles.rename(backup.directory(), doomed);
    DurableFiles.deleteTree(doomed);
  }

  Closeable lock() throws IOException {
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
