package toystore.backup;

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
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.backup.targets.BackupTarget;
import toystore.backup.targets.BucketAccess;
import toystore.backup.targets.BucketTarget;
import toystore.backup.targets.FolderTarget;
import toystore.backup.targets.RefusedLogins;
import toystore.db.log.files.DurableFiles;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.text.FailureText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.LocalPath;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * A directory or a bucket that contains backups. Each backup is a subdirectory, which is named
 * after the time of its creation in UTC. Operators can rename it. Not thread-safe.
 */
public final class BackupDirectory implements Closeable {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String LOCK = ".lock";
  private static final Pattern NO_ROOM =
      Pattern.compile("no space left on device|dis[ck] quota exceeded");

  /**
   * Sorts backups by the time of their creation. Backups of the same second are sorted by the index
   * in the Raft log at which they were made.
   */
  private static final Comparator<BackupFiles> OLDEST_FIRST =
      Comparator.comparing((BackupFiles backup) -> backup.manifest().created())
          .thenComparingLong(backup -> backup.manifest().orders().logIndex());

  private final Path temporary;
  private final Consumer<String> warnings;
  private final BackupTarget target;
  private final Path path;
  private @Nullable Path scratch;

  /**
   * @param warnings receives a sentence about each backup that is unreadable, and a warning if
   *     other users of this computer can read the backups
   */
  public BackupDirectory(Path path, Consumer<String> warnings) {
    this(new FolderTarget(path), Path.of(System.getProperty("java.io.tmpdir")), null, warnings);
  }

  private BackupDirectory(
      BackupTarget target, Path temporary, @Nullable Path scratch, Consumer<String> warnings) {
    this.target = target;
    this.path = target.root();
    this.temporary = temporary;
    this.scratch = scratch;
    this.warnings = warnings;
  }

  /**
   * Opens a directory or a bucket, for a command that opens its target only once. This overload
   * passes a new, empty {@link RefusedLogins}: the list of the logins that the bucket's HTTP proxy
   * has refused. A command that opens its target repeatedly must use the other overload with the
   * same list each time, so that it does not send a wrong password again and again.
   */
  public static BackupDirectory at(
      String targetAddress, @Nullable Path credentials, Path temporary, Consumer<String> warnings)
      throws IOException {
    return at(targetAddress, credentials, new RefusedLogins(), temporary, warnings);
  }

  /**
   * Opens a directory or a bucket.
   *
   * @param credentials the file with the credentials of a bucket, or null to take them from
   *     environment variables
   * @param temporary the directory for temporary files, which {@link #close} deletes. These are
   *     downloads from a bucket, and backups that were joined with their increments
   */
  public static BackupDirectory at(
      String targetAddress,
      @Nullable Path credentials,
      RefusedLogins refused,
      Path temporary,
      Consumer<String> warnings)
      throws IOException {
    if (!BackupTarget.isBucket(targetAddress)) {
      FolderTarget folder =
          new FolderTarget(LocalPath.of("the target of the backups", targetAddress));
      String doubt = LocalPath.doubt(targetAddress);
      if (doubt != null) {
        warnings.accept(
            targetAddress + " " + doubt + ", but is " + folder.address() + " on this host");
      }
      return new BackupDirectory(folder, temporary, null, warnings);
    }
    BucketAccess access = new BucketAccess(System.getenv(), credentials, refused);
    Path scratch = CheckDirectory.scratch(temporary);
    try {
      return new BackupDirectory(
          new BucketTarget(
              targetAddress, access, Files.createDirectory(scratch.resolve("bucket")), warnings),
          temporary,
          scratch,
          warnings);
    } catch (ToyctlException e) {
      DurableFiles.deleteTree(scratch);
      throw e;
    }
  }

  /**
   * Returns the local directory in which the files of the backups are read and written. For a
   * bucket, this is a temporary directory.
   */
  public Path path() {
    return path;
  }

  public BackupTarget target() {
    return target;
  }

  public Consumer<String> warnings() {
    return text -> warnings.accept(shown(text));
  }

  /**
   * Returns the temporary directory for backups that are assembled from a full backup and its
   * increments.
   */
  Path joined() throws IOException {
    scratch = scratch == null ? CheckDirectory.scratch(temporary) : scratch;
    return scratch.resolve("joined");
  }

  /**
   * Prepares a path or a message for the user: replaces the temporary directories in it with the
   * address of the target.
   */
  public String shown(Object text) {
    return scratch == null
        ? text.toString()
        : text.toString()
            .replaceAll(
                Pattern.quote(scratch.toString()) + "/(bucket|joined)",
                Matcher.quoteReplacement(target.address()))
            .replaceAll("(-[0-9]{3})\\+[0-9]+/", "$1/");
  }

  /**
   * Makes the files of a backup available locally, which downloads them if the target is a bucket.
   * Does not fetch the increments.
   */
  BackupFiles fetch(BackupFiles backup) {
    fileNames(backup).forEach(name -> target.fetch(backup.directory().resolve(name)));
    return backup;
  }

  static List<String> fileNames(BackupFiles backup) {
    BackupManifest stated = backup.manifest();
    List<String> names =
        new ArrayList<>(
            List.of(BackupFiles.MANIFEST, stated.products().name(), stated.changes().name()));
    RowKind.allFiles(stated).forEach(file -> names.add(file.name()));
    Optional.ofNullable(stated.settings()).ifPresent(settings -> names.add(settings.name()));
    return names;
  }

  /**
   * Returns those of the given backups whose files a new backup may reuse, and makes their files
   * available locally. If the target is a directory, it returns all the given backups. If the
   * target is a bucket, it downloads and returns only the first backup of the list.
   */
  List<BackupFiles> reusable(List<BackupFiles> backups) {
    return backups.stream()
        .limit(target instanceof FolderTarget ? backups.size() : 1)
        .map(this::fetch)
        .toList();
  }

  @Override
  public void close() throws IOException {
    target.close();
    if (scratch != null) {
      DurableFiles.deleteTree(scratch);
    }
  }

  /** Returns all backups that can be read, the oldest first. */
  public List<BackupFiles> all() throws IOException {
    return all(warnings());
  }

  List<BackupFiles> all(Consumer<String> unreadable) throws IOException {
    target.fetchManifests();
    List<BackupFiles> backups = new ArrayList<>();
    for (Path backup : BackupFiles.exist(path) ? List.of(path) : entries()) {
      if (BackupFiles.exist(backup) && !isIncomplete(backup)) {
        try {
          backups.add(BackupFiles.open(backup));
        } catch (IOException e) {
          BackupFiles assumed =
              backups.isEmpty()
                  ? null
                  : BaseRepair.withoutManifest(this, backup, backups.getLast());
          (assumed == null ? unreadable : warnings())
              .accept(
                  "the backup "
                      + backup.getFileName()
                      + " cannot be read: "
                      + FailureText.reasonWithPath(e));
          Optional.ofNullable(assumed).ifPresent(backups::add);
        }
      }
    }
    for (String cold : target.coldBackups()) {
      Instant made = timeInName(cold);
      if (made != null
          && !BackupFiles.exist(path.resolve(cold))
          && backups.stream()
              .map(BackupDirectory::timeInName)
              .noneMatch(other -> other != null && other.isAfter(made))) {
        unreadable.accept("the backup " + cold + " cannot be read, because it is in cold storage");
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

  /**
   * Returns whether a backup is unfinished: its name ends with {@code .incomplete}, or it lacks
   * files and has the marker file {@code NAME.incomplete} beside it.
   *
   * <p>A bucket has this marker while the backup is being uploaded. If an operator copies the
   * bucket to a directory at that time, the directory gets the marker too. A later copy can add the
   * missing files, but may leave the old marker in the directory. So the marker is ignored once the
   * backup has all its files.
   */
  static boolean isIncomplete(Path backup) {
    return hasIncompleteName(backup)
        || (Files.isRegularFile(Path.of(backup + BackupTarget.INCOMPLETE)) && !isWhole(backup));
  }

  private static boolean hasIncompleteName(Path entry) {
    return BackupTarget.isIncomplete(String.valueOf(entry.getFileName()));
  }

  private static boolean isWhole(Path backup) {
    try {
      return fileNames(BackupFiles.open(backup)).stream()
          .allMatch(name -> Files.exists(backup.resolve(name)));
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Returns the files of the restore point with this name, or of the newest restore point if the
   * name is null; see {@link RestorePointChoice}.
   */
  public BackupFiles find(@Nullable String name) throws InterruptedException {
    return new RestorePointChoice(this).choose(name, null, all -> all).files();
  }

  String hint(String command) {
    return "toyctl backup " + command + " --dir " + ShellWord.quoted(shown(path));
  }

  /** Returns the name by which a user selects a backup. */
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
    /**
     * Writes the backup. Returns a map from the name of each reused file to the file of an earlier
     * backup from which it was taken.
     */
    Map<String, Path> write(Path directory) throws IOException, InterruptedException;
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
      // Add the directory to the message, because the exception of a failed write, for example on a
      // full disk, contains no path.
      String message = "no backup was created in " + path + ": " + FailureText.reasonWithPath(e);
      throw e instanceof FullException || NO_ROOM.matcher(FailureText.reason(e)).matches()
          ? new FullException(message, e)
          : new IOException(message, e);
    }
  }

  /** Creates the directory if it is missing. Fails if backups cannot be written to it. */
  public void requireWritable() throws IOException {
    if (BackupFiles.exist(path) || target.list(path).contains(BackupFiles.MANIFEST)) {
      throw new IOException("this directory is a backup itself; name the directory above it");
    }
    target.requireWritable();
  }

  private BackupFiles write(Instant time, Writer writer) throws IOException, InterruptedException {
    requireWritable();
    try (Closeable _ = lock()) {
      // Delete the unfinished backups that an interrupted process has left. Keep a marker file
      // NAME.incomplete as long as the backup that it marks lacks files.
      for (Path entry : entries()) {
        if (hasIncompleteName(entry)
            && (Files.isDirectory(entry)
                || isWhole(Path.of(entry.toString().replaceFirst("\\.[a-z]+$", ""))))) {
          DurableFiles.deleteTree(entry);
        }
      }
      Path complete = path.resolve(NAME.format(time));
      Path incomplete = path.resolve(complete.getFileName() + BackupTarget.INCOMPLETE);
      // Other users of this computer must read neither the orders nor the secret from which the
      // codes of the tickets are derived.
      Files.createDirectory(
          incomplete,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      Map<String, Path> reused;
      try {
        reused = writer.write(incomplete);
        restrictPermissions(incomplete);
        DurableFiles.syncAll(incomplete);
        DurableFiles.rename(incomplete, complete);
      } catch (IOException e) {
        // Look at the free space too. The operating system may report a full disk in another
        // language, which NO_ROOM does not match.
        throw isFull() ? new FullException(FailureText.reasonWithPath(e), e) : e;
      } finally {
        DurableFiles.deleteTree(incomplete);
      }
      target.publish(complete, reused);
      return BackupFiles.open(complete);
    }
  }

  public boolean isFull() {
    return path.toFile().getTotalSpace() > 0 && path.toFile().getUsableSpace() < 1 << 16;
  }

  /**
   * Makes each file of a backup readable only by its owner, and warns if other users have access to
   * the backup's directory. The permissions of the directory alone would not protect a file that
   * somebody copies out of it.
   */
  private void restrictPermissions(Path backup) throws IOException {
    try (Stream<Path> files = Files.list(backup)) {
      for (Path file : files.toList()) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      }
    } catch (FileSystemException _) {
      // Ignored, so that backups also work on a file system without permissions, such as FAT.
    }
    if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)).endsWith("------")) {
      warnings.accept(
          "other users can read the backups in " + path + ", and compute the codes of all tickets");
    }
  }

  /** Returns the time in the name of a backup, or null if somebody has renamed the backup. */
  public static @Nullable Instant timeInName(BackupFiles backup) {
    return timeInName(name(backup));
  }

  private static @Nullable Instant timeInName(String name) {
    try {
      return Instant.from(NAME.parse(name));
    } catch (DateTimeException _) {
      return null;
    }
  }

  /** Deletes a backup. The caller must hold the {@link #lock}. */
  void delete(BackupFiles backup) throws IOException {
    target.withdraw(backup.directory());
    // Rename the backup before deleting its files. Otherwise a crash could leave a half-deleted
    // backup, which would make a restore fail.
    Path doomed = path.resolve(name(backup) + BackupTarget.INCOMPLETE);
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
