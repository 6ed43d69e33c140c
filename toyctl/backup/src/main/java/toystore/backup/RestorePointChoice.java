package toystore.backup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.text.FailureText;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Finds the restore point that a user has selected by name or by time, or else the newest one. If
 * the backups belong to two different histories, it fails instead of guessing which one the user
 * means.
 */
public record RestorePointChoice(BackupDirectory directory) {
  /**
   * Matches the name of a restore point, {@code BACKUP+N} or {@code BACKUP+N@TIME}. N is the number
   * of increments. TIME, in milliseconds since 1970, selects a state after those increments; see
   * {@link PointInTimeCut}.
   */
  private static final Pattern WITH_INCREMENT =
      Pattern.compile("(?s)(.*)\\+([0-9]{1,9})(?:@([0-9]{1,15}))?");

  /**
   * The assumed maximum error of a clock, in milliseconds. If the times of two restore points
   * differ by no more than this, the restore point with more data counts as the later one.
   */
  private static final long CLOSE_MS = 60_000;

  /** A filter for the restore points from which a command chooses. */
  @FunctionalInterface
  public interface Candidates {
    List<RestorePoint> among(List<RestorePoint> all) throws InterruptedException;
  }

  /**
   * The result of a choice.
   *
   * @param files a full backup with the content of the restore point. If the user has asked for a
   *     time, it can also contain the changes between the restore point and that time
   */
  public record Chosen(RestorePoint restorePoint, BackupFiles files) {}

  /**
   * Finds a restore point, and prepares its files.
   *
   * @param name the name or the path of a backup or a restore point, or null for the newest
   *     candidate
   * @param atMs the time to restore, or null. The result contains no change after this time
   * @throws ToyctlException if the restore point does not exist or cannot be read, or if another
   *     backup may have data that the newest restore point lacks
   */
  public Chosen choose(@Nullable String name, @Nullable Long atMs, Candidates candidates)
      throws InterruptedException {
    try {
      if (name != null) {
        RestorePoint named = named(name);
        Matcher parts = WITH_INCREMENT.matcher(name);
        if (atMs != null) {
          return newest(List.of(named.backup()), atMs, candidates);
        }
        return parts.matches() && parts.group(3) != null
            ? cut(open(named), directory.all(), Long.parseLong(parts.group(3)))
            : open(named);
      }
      List<String> unreadable = new ArrayList<>();
      List<BackupFiles> all = directory.all(unreadable::add);
      if (!unreadable.isEmpty()) {
        throw doubtful(String.join("; ", unreadable) + "; it may be the newest");
      }
      if (all.isEmpty()) {
        throw new NoBackupException(
            directory.path() + " contains no backup", "toyctl backup list --dir DIRECTORY");
      }
      return newest(all, requireNonNullElse(atMs, Long.MAX_VALUE), candidates);
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          name == null ? "backups in " + directory.path() : "backup " + name,
          FailureText.reasonWithPath(e),
          "toyctl backup list --dir OTHER_DIRECTORY",
          e);
    }
  }

  /**
   * Returns the files of the newest restore point. If it is unclear which one that is, for example
   * because the directory has several histories, warns and uses the backup that this host last
   * recorded in its notes.
   *
   * @param doing the first word of that warning, such as "checking"
   */
  public BackupFiles newestOrOwn(BackupNotes notes, String doing) throws InterruptedException {
    try {
      return directory.find(null);
    } catch (ToyctlException e) {
      String own = notes.lastIn(directory.target().address());
      if (own == null
          || e.exitCode() != ExitCode.USAGE
          || !BackupFiles.exist(locate(WITH_INCREMENT.matcher(own).replaceFirst("$1")))) {
        throw e;
      }
      directory
          .warnings()
          .accept(doing + " this store's last backup; a restore would stop, because " + e.why());
      // The name in this host's notes has the form BACKUP+N if this store was restored from that
      // restore point. In that case use exactly that restore point, because the backup's later
      // increments contain changes that the restore has dropped. If the name has no "+N", use the
      // backup's newest restore point.
      return choose(own, WITH_INCREMENT.matcher(own).matches() ? null : Long.MAX_VALUE, all -> all)
          .files();
    }
  }

  private Chosen open(RestorePoint restorePoint) throws IOException, InterruptedException {
    return new Chosen(restorePoint, IncrementJoin.open(directory, restorePoint));
  }

  private Chosen cut(Chosen chosen, List<BackupFiles> backups, long untilMs)
      throws IOException, InterruptedException {
    String name = nameAt(chosen.restorePoint(), untilMs);
    return new Chosen(
        chosen.restorePoint(), new TimeChoice(directory, backups, untilMs, name).after(chosen));
  }

  private RestorePoint named(String name) throws IOException {
    directory.target().fetchManifests();
    Matcher parts = WITH_INCREMENT.matcher(name);
    boolean hasIncrement = !BackupFiles.exist(locate(name)) && parts.matches();
    Path backup = locate(hasIncrement ? parts.group(1) : name);
    if (BackupFiles.exist(backup) && !BackupDirectory.isIncomplete(backup)) {
      BackupFiles files =
          directory.all(_ -> {}).stream()
              .filter(one -> one.directory().equals(backup))
              .findFirst()
              .orElse(null);
      Increments increments =
          new Increments(directory, files == null ? BackupFiles.open(backup) : files);
      long increment = hasIncrement ? Long.parseLong(parts.group(2)) : 0;
      if (increment == 0 || increment <= increments.last()) {
        RestorePoint restorePoint = increments.newestUpTo(increment);
        return restorePoint.increment() == increment
            ? restorePoint
            : increments.replay(increment, Long.MAX_VALUE, IncrementFile.Sink.NONE);
      }
    }
    throw new ToyctlException(
        ExitCode.USAGE,
        "backup " + name,
        directory.path() + " contains no backup with this name",
        directory.hint("list"));
  }

  private Path locate(String name) {
    Path inside = directory.path().resolve(name.replace(directory.target().address() + "/", ""));
    return BackupFiles.exist(inside) || !name.contains("/") ? inside : Path.of(name);
  }

  private Chosen newest(List<BackupFiles> backups, long untilMs, Candidates candidates)
      throws IOException, InterruptedException {
    List<RestorePoint> ends = new ArrayList<>();
    Map<BackupFiles, Increments.GapException> gaps = new LinkedHashMap<>();
    for (BackupFiles backup : backups) {
      if (RestorePoint.of(backup).state().timeMs() <= untilMs) {
        Increments increments = new Increments(directory, backup);
        long last = increments.last();
        RestorePoint end = increments.newestUpTo(last);
        try {
          ends.add(
              end.increment() == last && end.state().timeMs() <= untilMs
                  ? end
                  : increments.replay(last, untilMs, IncrementFile.Sink.NONE));
        } catch (Increments.GapException e) {
          ends.add(e.intact);
          gaps.put(backup, e);
        }
      }
    }
    if (ends.isEmpty()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "--at",
          Instant.ofEpochMilli(untilMs)
              + " is before the oldest restore point, which is "
              + BackupHistory.describe(RestorePoint.of(backups.getFirst())),
          directory.hint("list"));
    }
    List<RestorePoint> others = withoutAbandoned(candidates.among(ends));
    RestorePoint newest = latest(others);
    for (RestorePoint end : others) {
      Increments.GapException gap = gaps.get(end.backup());
      // Fail if a gap (a missing or damaged increment) may hide changes that the chosen restore
      // point lacks. That is always possible for a gap in the chosen backup or in a later backup.
      //
      // A gap in an older backup is normally harmless. When the continuous backup switches from the
      // older backup to the chosen one, it copies all changes that the chosen backup lacks into its
      // first increment. But if the chosen backup has no increment, that switch may not have
      // happened yet. In that case a gap in the backup directly before it is an error too.
      if (gap != null
          && backups.indexOf(end.backup())
              >= backups.indexOf(newest.backup()) - (newest.increment() == 0 ? 1 : 0)) {
        throw new Increments.GapException(directory, newest, requireNonNull(gap.getCause()));
      }
    }
    others.remove(newest);
    if (untilMs == Long.MAX_VALUE) {
      if (new LossFinder(directory).isAccepted(newest)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "backups in " + directory.path(),
            "the store has given up the newest restore point, "
                + BackupHistory.describe(newest)
                + ", and has made no backup since. Name the restore point that you mean",
            directory.hint("restore " + ShellWord.quoted(newest.name())));
      }
      return containingAll(newest, others, untilMs);
    }
    RestorePoint last =
        new Increments(directory, newest.backup())
            .replay(newest.increment(), untilMs, IncrementFile.Sink.NONE);
    return cut(containingAll(last, others, untilMs), backups, untilMs);
  }

  /**
   * Returns the restore points without the abandoned ones. A restore point is abandoned if an
   * operator has accepted that the store continues without its sales. The restore point with the
   * latest time stays in the result even if it is abandoned, so that the caller can report this
   * instead of silently choosing an older one.
   */
  private List<RestorePoint> withoutAbandoned(List<RestorePoint> ends) throws IOException {
    long lastMs = ends.stream().mapToLong(end -> end.state().timeMs()).max().orElseThrow();
    List<RestorePoint> kept = new ArrayList<>();
    for (RestorePoint end : ends) {
      if (end.state().timeMs() == lastMs || !new LossFinder(directory).isAccepted(end)) {
        kept.add(end);
      }
    }
    return kept;
  }

  private static String nameAt(RestorePoint restorePoint, long untilMs) {
    return untilMs == Long.MAX_VALUE
        ? restorePoint.name()
        : BackupDirectory.name(restorePoint.backup())
            + "+"
            + restorePoint.increment()
            + "@"
            + untilMs;
  }

  private static RestorePoint latest(List<RestorePoint> restorePoints) {
    long latestMs =
        restorePoints.stream()
            .mapToLong(restorePoint -> restorePoint.state().timeMs())
            .max()
            .orElseThrow();
    return restorePoints.stream()
        .filter(restorePoint -> restorePoint.state().timeMs() >= latestMs - CLOSE_MS)
        .sorted(
            Comparator.comparingLong(RestorePoint::rows)
                .thenComparingLong(restorePoint -> restorePoint.state().timeMs()))
        .toList()
        .getLast();
  }

  private Chosen containingAll(RestorePoint newest, List<RestorePoint> others, long untilMs)
      throws IOException, InterruptedException {
    String named = "the newest backup, " + BackupHistory.describe(newest) + ", ";
    Chosen chosen = open(newest);
    List<RestorePoint> lacking;
    try {
      lacking = BackupHistory.notContainedIn(chosen.files(), others);
    } catch (IOException e) {
      throw doubtful(named + "is damaged: " + ErrorText.reason(e));
    }
    if (!lacking.isEmpty()) {
      RestorePoint other = latest(lacking);
      RestorePoint later = other.state().timeMs() > newest.state().timeMs() ? other : newest;
      List<RestorePoint> all = new ArrayList<>(others);
      all.add(newest);
      RestorePoint meant = unlessStopped(later, all);
      throw new ToyctlException(
          ExitCode.USAGE,
          "backups in " + directory.path(),
          BackupHistory.describe(newest)
              + " lacks data of "
              + BackupHistory.describe(other)
              + "; they are from different stores, a restore came between them, or a clock was wrong."
              + " Give the whole name of the one that you mean, or move the others away. By the clock, "
              + later.name()
              + " is the later one"
              + (meant.equals(later) ? "" : ", but its store was rolled back and lacks sales"),
          directory.hint("restore " + ShellWord.quoted(nameAt(meant, untilMs))));
    }
    return chosen;
  }

  /**
   * Returns the restore point to recommend to the user. This is the given one, unless its store had
   * stopped its sales after a rollback. In that case it is the latest restore point of another
   * history, if there is one.
   */
  private RestorePoint unlessStopped(RestorePoint restorePoint, List<RestorePoint> all)
      throws InterruptedException {
    try {
      BackupFiles files = open(restorePoint).files();
      List<RestorePoint> rest =
          BackupHistory.isStopped(files) ? BackupHistory.notContainedIn(files, all) : List.of();
      return rest.isEmpty() ? restorePoint : unlessStopped(latest(rest), rest);
    } catch (IOException | ToyctlException _) {
      // Recommend this restore point anyway. Restoring it will report the damage.
      return restorePoint;
    }
  }

  private ToyctlException doubtful(String why) {
    return new ToyctlException(
        ExitCode.USAGE,
        "backups in " + directory.path(),
        why
            + ". Name the newest restore point of the backup that you mean,"
            + " or move the others away",
        directory.hint("list"));
  }
}
