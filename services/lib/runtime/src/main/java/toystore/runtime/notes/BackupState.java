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
 * The state of the store's backups, as it is recorded on one host. toyctl records the state in
 * small files in the data directory, so that reading it never touches the backup disk, which may
 * hang. The commands {@code backup create} and {@code backup check} write separate files, because
 * they can run at the same time.
 *
 * @param create the outcome of {@code toyctl backup create}
 * @param check the outcome of {@code toyctl backup check}
 * @param followers the progress of the continuous backup, with one element for each target
 * @param loss the warning that a backup contains sales that the store lacks, or null
 */
public record BackupState(
    Job create, Job check, List<CopyNote> followers, @Added @Nullable LossNote loss) {
  /**
   * The age beyond which a backup is too old: the interval of a daily job, plus two hours of slack.
   * The alert {@code BackupTooOld} uses the same limit.
   */
  public static final Duration MAX_AGE = Duration.ofHours(26);

  /**
   * The recorded outcome of the runs of one command: {@code backup create} or {@code backup check}.
   * Times are milliseconds since 1970.
   *
   * @param backup the path of the backup that the last successful run has created or checked
   * @param goodMs when that backup was made
   * @param awaitedMs when toyctl began to expect a successful run, or null if the last run has
   *     succeeded. The field is set when a run begins or when backups are set up, and keeps its
   *     value until a run succeeds
   * @param failure why the last run has failed, or null
   * @param otherDisks the backup directories that were not on the store's disk when they were last
   *     used. If one of these directories later appears to be on the store's disk, toyctl concludes
   *     that the backup disk is not mounted
   */
  public record Job(
      @Nullable String backup,
      @Nullable Long goodMs,
      @Nullable Long awaitedMs,
      @Nullable String failure,
      List<String> otherDisks) {
    private static final Job NONE = new Job(null, null, null, null, List.of());

    /**
     * Returns the target (the directory or bucket) that contains the last good backup, or null if
     * there is no such backup.
     */
    public @Nullable String target() {
      return backup == null ? null : backup.substring(0, Math.max(1, backup.lastIndexOf('/')));
    }

    /**
     * Reads the recorded outcome of a command from its file. A missing or damaged file is treated
     * as if the command had never succeeded, so that the alert about old backups fires.
     */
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

  /**
   * Returns one progress note for each target of the continuous backup. If several hosts write to
   * the same target, returns the note that shows the smallest lag.
   */
  public static List<CopyNote> copies(List<BackupState> hosts, long nowMs) {
    Map<String, CopyNote> best = new TreeMap<>();
    hosts.stream()
        .flatMap(host -> host.followers.stream())
        .sorted(Comparator.comparingDouble(note -> note.behindSeconds(nowMs)))
        .forEach(note -> best.putIfAbsent(note.place(), note));
    return List.copyOf(best.values());
  }

  /**
   * Returns the time of the newest restore point that is recorded on this host, whether from a full
   * backup or from the continuous backup. Returns null if none is recorded.
   */
  public @Nullable Long savedMs(long nowMs) {
    return Stream.concat(Stream.of(create.goodMs()), followers.stream().map(CopyNote::currentMs))
        .filter(Objects::nonNull)
        .min(Comparator.comparingLong(time -> Math.abs(nowMs - time)))
        .orElse(null);
  }

  /**
   * Returns the age of the newest restore point in seconds. If there is no restore point, returns
   * the seconds since backups were set up, or infinity if they were never set up. The age is an
   * absolute difference, so that a wrong clock cannot suppress an alert by recording a time in the
   * future.
   */
  public double ageSeconds(long nowMs) {
    Long saved = savedMs(nowMs);
    Long since = saved == null ? create.awaitedMs() : saved;
    return since == null ? Double.POSITIVE_INFINITY : Math.abs(nowMs - since) / 1e3;
  }

  /**
   * Returns why the last {@code backup check} has failed, or null if it has not failed. A check
   * that hangs cannot record a failure. So a check that has not finished after {@link #MAX_AGE} is
   * also reported as failed.
   */
  public @Nullable String checkFailure(long nowMs) {
    Long begun = check.awaitedMs();
    return check.failure() == null && begun != null && Math.abs(nowMs - begun) > MAX_AGE.toMillis()
        ? "it began at " + Instant.ofEpochSecond(begun / 1000) + ", and has not finished"
        : check.failure();
  }
}
