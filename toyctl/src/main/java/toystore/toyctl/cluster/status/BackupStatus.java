package toystore.toyctl.cluster.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.runtime.notes.BackupState;
import toystore.runtime.notes.CopyNote;
import toystore.runtime.notes.LossNote;

/**
 * The state of the store's backups, combined from the backup states that all hosts have recorded.
 *
 * @param directory the path of the last good backup, or null if none is known
 * @param created the time of the newest restore point (a state that a backup can restore), in UTC
 * @param ageS the age of that restore point in seconds; negative if a clock is or was wrong
 * @param overdue whether the store has been without a new backup for too long
 * @param failures a sentence for each host whose last backup or last backup check has failed, and
 *     for each continuous backup that has failed or fallen behind
 * @param following the targets (directories or buckets) that a continuous backup keeps up to date
 * @param losses a sentence for each host that has found sales that are in the backups but missing
 *     from the store. These sentences are also in {@code failures}
 */
public record BackupStatus(
    @Nullable String directory,
    @Nullable String created,
    @Nullable Long ageS,
    boolean overdue,
    List<String> failures,
    List<String> following,
    List<String> losses) {
  /**
   * Combines the backup states of the hosts. Returns null if there is nothing to report yet,
   * because the store has started recently and nobody has set up backups.
   *
   * @param uptimeS the uptime of the longest-running node, in seconds. If no host has recorded a
   *     backup, this uptime is used instead of a backup's age to decide whether a backup is
   *     overdue. Even a store with backups can have no recorded backup, for example if the host
   *     that made them is lost
   */
  static @Nullable BackupStatus of(List<BackupState> hosts, long uptimeS, long nowMs) {
    BackupState best =
        Collections.min(
            hosts,
            Comparator.comparing((BackupState host) -> host.savedMs(nowMs) == null)
                .thenComparingDouble(host -> host.ageSeconds(nowMs)));
    double age = best.ageSeconds(nowMs);
    boolean overdue = (Double.isFinite(age) ? age : uptimeS) > BackupState.MAX_AGE.toSeconds();
    List<String> losses =
        hosts.stream()
            .flatMap(host -> Stream.ofNullable(host.loss()))
            .map(LossNote::sentence)
            .distinct()
            .toList();
    Set<String> failures = new LinkedHashSet<>(losses);
    for (BackupState host : hosts) {
      if (host.create().failure() != null) {
        failures.add("the last backup failed: " + host.create().failure());
      }
      if (host.checkFailure(nowMs) != null) {
        failures.add("the last backup check failed: " + host.checkFailure(nowMs));
      }
    }
    List<String> following = new ArrayList<>();
    for (CopyNote copy : BackupState.copies(hosts, nowMs)) {
      overdue |= copy.isOverdue(nowMs);
      if (copy.failure() != null || copy.isOverdue(nowMs)) {
        failures.add("the copy in " + copy.place() + " is not up to date: " + copy.advice());
      } else {
        following.add(copy.place());
      }
    }
    if (!Double.isFinite(age) && !overdue && failures.isEmpty()) {
      return null;
    }
    Long goodMs = best.savedMs(nowMs);
    return goodMs == null
        ? new BackupStatus(null, null, null, overdue, List.copyOf(failures), following, losses)
        : new BackupStatus(
            best.create().backup(),
            Instant.ofEpochMilli(goodMs).toString(),
            (nowMs - goodMs) / 1000,
            overdue,
            List.copyOf(failures),
            following,
            losses);
  }

  /**
   * Returns a sentence about the age of the newest backup, followed by one sentence for each
   * failure.
   */
  public List<String> sentences() {
    String age =
        ageS == null
            ? "no good backup is known"
            : !following.isEmpty()
                ? "the copy in "
                    + String.join(" and ", following)
                    + " is "
                    + Math.max(0, ageS)
                    + " s behind"
                : "the last good backup is "
                    + StatusReport.words(Duration.ofSeconds(Math.abs(ageS)))
                    + (ageS < 0 ? " ahead of the clock (" : " old (")
                    + directory
                    + ")";
    return Stream.concat(
            Stream.of((overdue ? "a backup is overdue: " : "") + age), failures.stream())
        .toList();
  }

  public boolean needsAttention() {
    return ageS == null || overdue || !failures.isEmpty();
  }
}
