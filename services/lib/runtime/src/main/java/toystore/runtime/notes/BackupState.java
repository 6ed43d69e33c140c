package toystore.runtime.notes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.internal.codec.Json;
import toystore.protocol.api.Added;

/**
 * What one host knows about the store's backups. toyctl notes it in the data directory, so that
 * nobody has to ask the disk of the backups, which may hang. Each job has its own file, because
 * both can run at once.
 */
public record BackupState(
    Job create, Job check, List<CopyNote> followers, @Added @Nullable LossNote loss) {
  /** A daily job with two hours to spare. The alert {@code BackupTooOld} has the same limit. */
  public static final Duration MAX_AGE = Duration.ofHours(26);

  /**
   * The runs of one command. Times are milliseconds since 1970.
   *
   * @param backup the path of the backup of the last success
   * @param goodMs when that backup was made
   * @param awaitedMs since when a success is awaited, or null if the last run has succeeded
   * @param failure why the last run has failed
   * @param otherDisks the directories that were not on the store's disk when they were last used
   */
  public record Job(
      @Nullable String backup,
      @Nullable Long goodMs,
      @Nullable Long awaitedMs,
      @Nullable String failure,
      List<String> otherDisks) {
    private static final Job NONE = new Job(null, null, null, null, List.of());

    /** The directory or the bucket of the last good backup, or null. */
    public @Nullable String place() {
      return backup == null ? null : backup.substring(0, Math.max(1, backup.lastIndexOf('/')));
    }

    /** A file that is missing or damaged tells of no backup, which raises the alert. */
    public static Job read(Path file) {
      try {
        return Json.fromJson(BoundedInput.NOTE.bytes(file), Job.class);
      } catch (IOException _) {
        return NONE;
      }
    }
  }

  public static Path createFile(Path data) {
    return data.resolve("last-backup.json");
  }

  public static Path checkFile(Path data) {
    return data.resolve("last-backup-check.json");
  }

  public static BackupState read(Path data) {
    return new BackupState(
        Job.read(createFile(data)),
        Job.read(checkFile(data)),
        CopyNote.read(data),
        LossNote.read(data));
  }

  /** For each copy, the note of the host that is least behind. */
  public static List<CopyNote> copies(List<BackupState> hosts, long nowMs) {
    Map<String, CopyNote> best = new TreeMap<>();
    hosts.stream()
        .flatMap(host -> host.followers.stream())
        .sorted(Comparator.comparingDouble(note -> note.behindSeconds(nowMs)))
        .forEach(note -> best.putIfAbsent(note.place(), note));
    return List.copyOf(best.values());
  }

  /** The newest moment that this host knows to be saved, or null. */
  public @Nullable Long savedMs(long nowMs) {
    return Stream.concat(Stream.of(create.goodMs()), followers.stream().map(CopyNote::currentMs))
        .filter(Objects::nonNull)
        .min(Comparator.comparingLong(time -> Math.abs(nowMs - time)))
        .orElse(null);
  }

  /**
   * The seconds since the newest saved moment, or else since backups were set up, or else infinity.
   * A date in the future counts like one in the past, so that a wrong clock silences nothing.
   */
  public double ageSeconds(long nowMs) {
    Long saved = savedMs(nowMs);
    Long since = saved == null ? create.awaitedMs() : saved;
    return since == null ? Double.POSITIVE_INFINITY : Math.abs(nowMs - since) / 1e3;
  }

  /** Why the last check counts as failed, or null. A check that hangs cannot report that itself. */
  public @Nullable String checkFailure(long nowMs) {
    Long begun = check.awaitedMs();
    return check.failure() == null && begun != null && Math.abs(nowMs - begun) > MAX_AGE.toMillis()
        ? "it began at " + Instant.ofEpochSecond(begun / 1000) + ", and has not finished"
        : check.failure();
  }
}
