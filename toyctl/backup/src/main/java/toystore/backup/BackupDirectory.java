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
import toystore.backup.place.BackupTarget;
import toystore.backup.place.BucketAccess;
import toystore.backup.place.BucketTarget;
import toystore.backup.place.FolderTarget;
import toystore.backup.place.RefusedLogins;
import toystore.db.log.files.DurableFiles;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.text.FailureText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.LocalPath;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * A directory or a bucket that contains backups. Each backup is a directory of its own. It gets the
 * time of its creation in UTC as its name, but people can rename it. Not thread-safe.
 */
public final class BackupDirectory implements Closeable {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String LOCK = ".lock";
  private static final Pattern NO_ROOM =
      Pattern.compile("no space left on device|dis[ck] quota exceeded");

  /** The index of the fence tells backups of the same second apart. */
  private static final Comparator<BackupFiles> OLDEST_FIRST =
      Comparator.comparing((BackupFiles backup) -> backup.manifest().created())
          .thenComparingLong(backup -> backup.manifest().orders().logIndex());

  private final Path temporary;
  private final Consumer<String> warnings;
  private final BackupTarget target;
  private final Path path;
  private @Nullable Path scratch;

  /**
   * @param warnings receives a sentence about each backup that cannot be read, or that others can
   *     read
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

  /** Opens a directory or a bucket, for a command that does so once. */
  public static BackupDirectory at(
      String place, @Nullable Path credentials, Path temporary, Consumer<String> warnings)
      throws IOException {
    return at(place, credentials, new RefusedLogins(), temporary, warnings);
  }

  /**
   * Opens a directory or a bucket.
   *
   * @param credentials the file with the access to a bucket, or null for the environment
   * @param temporary takes the files from a bucket and the joined pieces, until {@link #close}
   */
  public static BackupDirectory at(
      String place,
      @Nullable Path credentials,
      RefusedLogins refused,
      Path temporary,
      Consumer<String> warnings)
      throws IOException {
    if (!BackupTarget.isBucket(place)) {
      FolderTarget folder = new FolderTarget(LocalPath.of("the place of the backups", place));
      String doubt = LocalPath.doubt(place);
      if (doubt != null) {
        warnings.accept(place + " " + doubt + ", but is " + folder.address() + " on this host");
      }
      return new BackupDirectory(folder, temporary, null, warnings);
    }
    BucketAccess access = new BucketAccess(System.getenv(), credentials, refused);
    Path scratch = CheckDirectory.scratch(temporary);
    try {
      return new BackupDirectory(
          new BucketTarget(
              place, access, Files.createDirectory(scratch.resolve("bucket")), warnings),
          temporary,
          scratch,
          warnings);
    } catch (ToyctlException e) {
      DurableFiles.deleteTree(scratch);
      throw e;
    }
  }

  /** Where the files of the backups are read and written on this host. */
  public Path path() {
    return path;
  }

  public BackupTarget target() {
    return target;
  }

  public Consumer<String> warnings() {
    return text -> warnings.accept(shown(text));
  }

  /** A temporary directory for joined pieces. */
  Path joined() throws IOException {
    scratch = scratch == null ? CheckDirectory.scratch(temporary) : scratch;
    return scratch.resolve("joined");
  }

  /** A path or a message, with the user's place instead of temporary directories. */
  public String shown(Object text) {
    return scratch == null
        ? text.toString()
        : text.toString()
            .replaceAll(
                Pattern.quote(scratch.toString()) + "/(bucket|joined)",
                Matcher.quoteReplacement(target.address()))
            .replaceAll("(-[0-9]{3})\\+[0-9]+/", "$1/");
  }

  /** Makes the files of a backup readable, apart from its pieces. */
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

  /** Those of these backups whose files a new one may take. In a bucket, it is only the first. */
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

  /** All backups that can be read, the oldest first. */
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
   * A copy of a bucket has the marker of an unfinished upload beside the backup. A repeated copy
   * can complete the backup and leave the marker, so that counts only while files are missing.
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

  /** The files of the named moment, or of the newest one; see {@link MomentChoice}. */
  public BackupFiles find(@Nullable String name) throws InterruptedException {
    return new MomentChoice(this).choose(name, null, all -> all).files();
  }

  String hint(String command) {
    return "toyctl backup " + command + " --dir " + ShellWord.quoted(shown(path));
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
    /** Returns the file of another backup that each reused file comes from, by its name. */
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
      // A failed write, for example on a full disk, names no file.
      String message = "no backup was created in " + path + ": " + FailureText.reasonWithPath(e);
      throw e instanceof FullException || NO_ROOM.matcher(FailureText.reason(e)).matches()
          ? new FullException(message, e)
          : new IOException(message, e);
    }
  }

  /** Creates the directory if it is missing. Fails if it cannot take backups. */
  public void requireWritable() throws IOException {
    if (BackupFiles.exist(path) || target.list(path).contains(BackupFiles.MANIFEST)) {
      throw new IOException("this directory is a backup itself; name the directory above it");
    }
    target.requireWritable();
  }

  private BackupFiles write(Instant time, Writer writer) throws IOException, InterruptedException {
    requireWritable();
    try (Closeable _ = lock()) {
      // A process that ended in the middle has left these files. A marker stays while it hides one.
      for (Path entry : entries()) {
        if (hasIncompleteName(entry)
            && (Files.isDirectory(entry)
                || isWhole(Path.of(entry.toString().replaceFirst("\\.[a-z]+$", ""))))) {
          DurableFiles.deleteTree(entry);
        }
      }
      Path complete = path.resolve(NAME.format(time));
      Path incomplete = path.resolve(complete.getFileName() + BackupTarget.INCOMPLETE);
      // Other users of this computer must read neither the orders nor the secret of the tickets.
      Files.createDirectory(
          incomplete,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      Map<String, Path> reused;
      try {
        reused = writer.write(incomplete);
        keepFromOthers(incomplete);
        DurableFiles.syncAll(incomplete);
        DurableFiles.rename(incomplete, complete);
      } catch (IOException e) {
        // The system can give its reason in another language.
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

  /** The caller holds the {@link #lock}. */
  void delete(BackupFiles backup) throws IOException {
    target.withdraw(backup.directory());
    // A crash must not leave half a backup, at which a restore would stop.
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
