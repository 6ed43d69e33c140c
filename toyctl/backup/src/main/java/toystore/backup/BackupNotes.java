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
import toystore.backup.place.BackupTarget;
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

/** Writes one file of the {@link BackupState}. A note that cannot be written fails no backup. */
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

  /** Notes the beginning before the work can hang, and the reason if it fails. */
  public <T> T attempt(Work<T> work) throws IOException, InterruptedException {
    await(Job.read(file).failure());
    try {
      return work.run();
    } catch (IOException | RuntimeException e) {
      if (!Thread.currentThread().isInterrupted()) {
        await(FailureText.reasonWithPath(e));
      }
      throw e;
    }
  }

  private void await(@Nullable String failure) {
    Job job = Job.read(file);
    write(new Job(job.backup(), job.goodMs(), awaitedMs(job), failure, job.otherDisks()));
  }

  private static long awaitedMs(Job job) {
    return requireNonNullElse(job.awaitedMs(), System.currentTimeMillis());
  }

  /** Notes that backups in this directory were set up. */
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

  /** The name of the last good backup if it is in this place, or null. */
  public @Nullable String lastIn(String directory) {
    Job job = Job.read(file);
    String last = job.backup();
    return last != null && directory.equals(job.place())
        ? last.substring(last.lastIndexOf('/') + 1)
        : null;
  }

  /** Whether this host is known to put backups there. Does not touch the directory. */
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

  /** Backups below an empty mount point would fill the store's disk, and be lost with it. */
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

  /** If the data have a disk of their own, an empty mount point is on the system's disk. */
  private boolean isLocal(String directory) {
    return !BackupTarget.isBucket(directory)
        && List.of(device(data), device(Path.of("/"))).contains(device(Path.of(directory)));
  }

  /** The file system on which a directory is, or would be created. */
  private static Object device(Path directory) {
    try {
      return Files.getAttribute(directory, "unix:dev");
    } catch (IOException _) {
      Path parent = directory.toAbsolutePath().getParent();
      return parent == null ? directory : device(parent);
    }
  }

  /** What this host has noted about a copy, or the note of one that is yet to begin. */
  public CopyNote copy(String place) {
    return BackupState.read(data).followers().stream()
        .filter(note -> note.place().equals(place))
        .findFirst()
        .orElse(new CopyNote(place, 1_000, null, 0, null));
  }

  /** Notes a round of the updater. It syncs nothing, so that it delays no sync of a sale. */
  public void note(CopyNote note) {
    write(data.resolve(note.fileName()), note, false);
  }

  /** The ends of the backups whose later rows the restore of this store has listed. */
  public List<OrderHead> listed() {
    try {
      return List.of(
          Json.fromJson(BoundedInput.NOTE.bytes(data.resolve(LISTED)), OrderHead[].class));
    } catch (IOException _) {
      // Without the note, the operator gets the list once more.
      return List.of();
    }
  }

  /** When {@code backup restore} began to make this data directory, and from which rows. */
  public record Restored(long timeMs, OrderHead head) {}

  /** Null if no restore has left this note. */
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

  public void noteListed(List<Moment> ends, DroppedSales sales) {
    write(data.resolve(LISTED), ends.stream().map(Moment::head).toList(), true);
    noteKnown(sales);
  }

  /**
   * The running hashes of the lost rows that the operator has got on a list. The backups in another
   * place can end at any of these rows.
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

  /** Makes the first sales of a replica that starts wait for {@link #compared}. */
  public void expectComparison() {
    Path pending = LossNote.pendingFile(data);
    var _ = Files.exists(pending) || write(pending, new byte[0], "rw-r--r--", false);
  }

  /** Prolongs that wait. Only progress may do so, or a follower in trouble would hold all sales. */
  public void stillComparing() {
    var _ = LossNote.pendingFile(data).toFile().setLastModified(System.currentTimeMillis());
  }

  public void compared() {
    var _ = LossNote.pendingFile(data).toFile().delete();
  }

  /** Saves a list with the names of buyers for this user alone. Returns whether it is there. */
  public boolean savePrivately(Path file, String text) {
    return write(file, text.getBytes(UTF_8), "rw-------", true);
  }

  private void write(Job job) {
    write(file, job, true);
  }

  /** The service's jobs run as root with a strict umask, and its nodes as another user. */
  private void write(Path file, Object note, boolean durably) {
    var _ = write(file, Json.toJson(note), "rw-r--r--", durably);
  }

  /** Without a store, the data directory must stay empty for a restore. */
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
