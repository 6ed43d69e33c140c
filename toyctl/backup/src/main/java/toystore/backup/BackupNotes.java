package toystore.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.backup.targets.BackupTarget;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.text.FailureText;
import toystore.runtime.notes.BackupState;
import toystore.runtime.notes.BackupState.Job;
import toystore.runtime.notes.CopyNote;
import toystore.runtime.notes.LossNote;
import toystore.settings.RecordedSettings;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Reads and writes the notes about backups: small files in the store's data directory, such as
 * those that {@link BackupState} reads for {@code toyctl status} and the alerts. If a note cannot
 * be written, that causes a warning, and the backup does not fail.
 *
 * @param data the data directory
 * @param file the note that records the runs of one command, either {@code backup create} or {@code
 *     backup check}
 */
public record BackupNotes(Path data, Path file, Consumer<String> warnings) {
  private static final String LISTED = "dropped-by-restore.json";
  private static final String RESTORED = "last-restore.json";
  private static final String KNOWN_ROWS = "missing-sales.known";

  /** Creates or checks a backup. */
  @FunctionalInterface
  public interface Work<T> {
    T run() throws IOException, InterruptedException;
  }

  public static BackupNotes ofCreate(Path data, Consumer<String> warnings) {
    return new BackupNotes(data, BackupState.createFile(data), warnings);
  }

  public static BackupNotes ofCheck(Path data, Consumer<String> warnings) {
    return new BackupNotes(data, BackupState.checkFile(data), warnings);
  }

  /**
   * Runs the work. Records the start of the attempt first, so that work which hangs is noticed. If
   * the work fails, records the reason.
   */
  public <T> T attempt(Work<T> work) throws IOException, InterruptedException {
    noteAttempt(Job.read(file).failure());
    try {
      return work.run();
    } catch (IOException | RuntimeException e) {
      if (!Thread.currentThread().isInterrupted()) {
        noteAttempt(FailureText.reasonWithPath(e));
      }
      throw e;
    }
  }

  private void noteAttempt(@Nullable String failure) {
    Job job = Job.read(file);
    write(new Job(job.backup(), job.goodMs(), awaitedMs(job), failure, job.otherDisks()));
  }

  private static long awaitedMs(Job job) {
    return requireNonNullElse(job.awaitedMs(), System.currentTimeMillis());
  }

  /**
   * Records that backups to this directory were set up, so that a successful backup is expected
   * from this time on.
   */
  public void expect(String directory) {
    Job job = Job.read(file);
    write(
        new Job(job.backup(), job.goodMs(), awaitedMs(job), job.failure(), otherDisks(directory)));
  }

  public void succeeded(BackupDirectory directory, BackupFiles backup) {
    String path = directory.shown(backup.directory().toAbsolutePath().normalize());
    try {
      long madeMs = Instant.parse(backup.manifest().created()).toEpochMilli();
      write(
          new Job(path, madeMs, null, null, otherDisks(path.substring(0, path.lastIndexOf('/')))));
    } catch (DateTimeException _) {
      warnings.accept("the manifest of " + path + " has no valid date");
    }
  }

  /**
   * Returns the name of the last successful backup if it is in this directory or bucket, and
   * otherwise null.
   */
  public @Nullable String lastIn(String directory) {
    Job job = Job.read(file);
    String last = job.backup();
    return last != null && directory.equals(job.target())
        ? last.substring(last.lastIndexOf('/') + 1)
        : null;
  }

  /**
   * Returns whether the notes show that this host writes backups to the directory. Does not access
   * the directory itself.
   */
  public boolean uses(String directory) {
    return lastIn(directory) != null || Job.read(file).otherDisks().contains(directory);
  }

  private List<String> otherDisks(String directory) {
    Set<String> known = new TreeSet<>(Job.read(file).otherDisks());
    known.remove(directory);
    if (!isLocal(directory)) {
      known.add(directory);
    }
    return List.copyOf(known);
  }

  public boolean isUnmounted(String directory) {
    return Job.read(file).otherDisks().contains(directory) && isLocal(directory);
  }

  /**
   * Fails if the directory was on another disk before, and that disk is not mounted. Backups that
   * were written below the empty mount point would fill the store's own disk, and would be lost
   * together with that disk.
   */
  public void requireMounted(String directory) {
    if (isUnmounted(directory)) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "backups in " + directory,
          "this directory was on another disk, which is not mounted; no backup was created. If you have given up that disk, delete "
              + file,
          "mount -a");
    }
  }

  /**
   * Returns whether a directory is on one of the host's own disks: on the file system of the data
   * directory, or on the root file system. The root file system counts because an unmounted backup
   * disk leaves an empty mount point there, even if the data directory is on a separate disk.
   */
  private boolean isLocal(String directory) {
    return !BackupTarget.isBucket(directory)
        && List.of(device(data), device(Path.of("/"))).contains(device(Path.of(directory)));
  }

  /**
   * Returns the id of the file system that contains a directory, or on which the directory would be
   * created.
   */
  private static Object device(Path directory) {
    try {
      return Files.getAttribute(directory, "unix:dev");
    } catch (IOException _) {
      Path parent = directory.toAbsolutePath().getParent();
      return parent == null ? directory : device(parent);
    }
  }

  /**
   * Returns this host's note about the continuous backup to this target. If there is no such note,
   * returns an initial note, which says that nothing is copied yet.
   */
  public CopyNote copy(String targetAddress) {
    return BackupState.read(data).followers().stream()
        .filter(note -> note.place().equals(targetAddress))
        .findFirst()
        .orElse(new CopyNote(targetAddress, 1_000, null, 0, null));
  }

  /**
   * Records the outcome of one round of the continuous backup. It does not fsync the note, because
   * that could delay the fsync of a sale.
   */
  public void note(CopyNote note) {
    write(data.resolve(note.fileName()), note, false);
  }

  /**
   * Returns the restore points whose sales this store has dropped on purpose. A restore to an
   * earlier restore point drops the sales of the later ones, and lists these sales for the
   * operator. Each restore point is identified by its head: its last order and last journal record.
   */
  public List<OrderHead> listed() {
    try {
      return List.of(
          Json.fromJson(BoundedInput.NOTE.bytes(data.resolve(LISTED)), OrderHead[].class));
    } catch (IOException _) {
      // A missing or unreadable note is harmless: the lost sales are only reported once more.
      return List.of();
    }
  }

  /**
   * The note that {@code backup restore} leaves in the data directory that it has created.
   *
   * @param timeMs when the restore began
   * @param head where the restored orders and journal end
   */
  public record Restored(long timeMs, OrderHead head) {}

  /**
   * Returns the note of the restore that created this data directory, or null if there is no
   * readable note.
   */
  @Nullable Restored restored() {
    try {
      return Json.fromJson(BoundedInput.NOTE.bytes(data.resolve(RESTORED)), Restored.class);
    } catch (IOException _) {
      return null;
    }
  }

  public void note(Restored restored) {
    write(data.resolve(RESTORED), restored, true);
  }

  public void noteListed(List<RestorePoint> ends, DroppedSales sales) {
    write(data.resolve(LISTED), ends.stream().map(RestorePoint::head).toList(), true);
    noteKnown(sales);
  }

  /**
   * Returns the running hashes of the orders and journal records that the store has lost, and that
   * were already listed for the operator. A comparison of the store with its backups does not warn
   * about them again.
   *
   * <p>The last lost hash alone would not be enough. A backup in another target may contain only
   * the first few lost orders and records, and must cause no warning either.
   */
  public Set<String> knownRows() {
    try {
      return new HashSet<>(Files.readAllLines(data.resolve(KNOWN_ROWS)));
    } catch (IOException _) {
      return new HashSet<>();
    }
  }

  public void noteKnown(DroppedSales sales) {
    Set<String> rows = knownRows();
    if (rows.addAll(sales.hashes())) {
      var _ =
          write(
              data.resolve(KNOWN_ROWS), String.join("\n", rows).getBytes(UTF_8), "rw-r--r--", true);
    }
  }

  public void note(LossNote loss) {
    write(LossNote.file(data), loss, true);
  }

  /**
   * Announces that the store is about to be compared with its backups. An order replica that has
   * just started then delays its first sales until {@link #compared} is called.
   */
  public void expectComparison() {
    Path pending = LossNote.pendingFile(data);
    var _ = Files.exists(pending) || write(pending, new byte[0], "rw-r--r--", false);
  }

  /**
   * Signals that the comparison of the store with its backups is making progress. This extends the
   * delay of sales that {@link #expectComparison} began; without such signals, the order replica
   * soon stops waiting. Call it only on real progress, because a continuous backup that is stuck
   * would otherwise block all sales.
   */
  public void stillComparing() {
    var _ = LossNote.pendingFile(data).toFile().setLastModified(System.currentTimeMillis());
  }

  public void compared() {
    var _ = LossNote.pendingFile(data).toFile().delete();
  }

  /**
   * Saves a list that contains the names of buyers, in a file that only the current user can read.
   * Returns whether the file was written.
   */
  public boolean savePrivately(Path file, String text) {
    return write(file, text.getBytes(UTF_8), "rw-------", true);
  }

  private void write(Job job) {
    write(file, job, true);
  }

  /**
   * Writes a note as JSON that every user can read. The systemd service runs its backup jobs as
   * root with a strict umask, but the nodes that read the notes run as another user.
   */
  private void write(Path file, Object note, boolean durably) {
    var _ = write(file, Json.toJson(note), "rw-r--r--", durably);
  }

  /**
   * Replaces a file atomically, and returns whether it was written. Writes nothing if the data
   * directory contains no store, because a restore needs that directory to be empty.
   */
  private boolean write(Path file, byte[] content, String permissions, boolean durably) {
    if (!Files.exists(RecordedSettings.file(data))) {
      return false;
    }
    Path temporary =
        file.resolveSibling(file.getFileName() + ".tmp" + ProcessHandle.current().pid());
    try {
      Files.deleteIfExists(temporary);
      Files.getFileAttributeView(
              Files.createFile(temporary), PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setPermissions(PosixFilePermissions.fromString(permissions));
      if (durably) {
        DurableFiles.replace(file, content, temporary);
      } else {
        Files.write(temporary, content, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      }
      return true;
    } catch (IOException e) {
      warnings.accept(
          "status and the alerts will not know of this run: " + FailureText.reasonWithPath(e));
      return false;
    }
  }
}
