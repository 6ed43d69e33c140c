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
public record MomentChoice(BackupDirectory directory) {
  /**
   * Matches the name of a restore point, {@code BACKUP+N} or {@code BACKUP+N@TIME}. N is the number
   * of increments. TIME, in milliseconds since 1970, selects a state after those increments; see
   * {@link MomentCut}.
   */
  private static final Pattern WITH_PIECE =
      Pattern.compile("(?s)(.*)\\+([0-9]{1,9})(?:@([0-9]{1,15}))?");

  /**
   * The tolerance for clocks. If the times of two restore points differ by no more than this, the
   * one with more data counts as the later one.
   */
  private static final long CLOSE_MS = 60_000;

  /** A filter for the restore points from which a command chooses. */
  @FunctionalInterface
  public interface Candidates {
    List<Moment> among(List<Moment> all) throws InterruptedException;
  }

  /**
   * The result of a choice.
   *
   * @param files a full backup with the content of the restore point. If the user has asked for a
   *     time, it can also contain the changes between the restore point and that time
   */
  public record Chosen(Moment moment, BackupFiles files) {}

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
        Moment named = named(name);
        Matcher parts = WITH_PIECE.matcher(name);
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
          "backups in " + directory.path(),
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
          || !BackupFiles.exist(locate(WITH_PIECE.matcher(own).replaceFirst("$1")))) {
        throw e;
      }
      directory
          .warnings()
          .accept(doing + " this store's last backup; a restore would stop, because " + e.why());
      // If a restore wrote the note, the name has the form BACKUP+N. Use exactly that restore point
      // then, because the backup's later increments belong to the history before the restore.
      // Otherwise use the backup's newest restore point.
      return choose(own, WITH_PIECE.matcher(own).matches() ? null : Long.MAX_VALUE, all -> all)
          .files();
    }
  }

  private Chosen open(Moment moment) throws IOException, InterruptedException {
    return new Chosen(moment, PieceJoin.open(directory, moment));
  }

  private Chosen cut(Chosen chosen, List<BackupFiles> backups, long untilMs)
      throws IOException, InterruptedException {
    String name = nameAt(chosen.moment(), untilMs);
    return new Chosen(
        chosen.moment(), new TimeChoice(directory, backups, untilMs, name).after(chosen));
  }

  private Moment named(String name) throws IOException {
    directory.target().fetchManifests();
    Matcher parts = WITH_PIECE.matcher(name);
    boolean hasPiece = !BackupFiles.exist(locate(name)) && parts.matches();
    Path backup = locate(hasPiece ? parts.group(1) : name);
    if (BackupFiles.exist(backup) && !BackupDirectory.isIncomplete(backup)) {
      BackupFiles files =
          directory.all(_ -> {}).stream()
              .filter(one -> one.directory().equals(backup))
              .findFirst()
              .orElse(null);
      Pieces pieces = new Pieces(directory, files == null ? BackupFiles.open(backup) : files);
      long piece = hasPiece ? Long.parseLong(parts.group(2)) : 0;
      if (piece == 0 || piece <= pieces.last()) {
        Moment moment = pieces.newestUpTo(piece);
        return moment.piece() == piece
            ? moment
            : pieces.replay(piece, Long.MAX_VALUE, PieceFile.Sink.NONE);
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
    List<Moment> ends = new ArrayList<>();
    Map<BackupFiles, Pieces.GapException> gaps = new LinkedHashMap<>();
    for (BackupFiles backup : backups) {
      if (Moment.of(backup).state().timeMs() <= untilMs) {
        Pieces pieces = new Pieces(directory, backup);
        long last = pieces.last();
        Moment end = pieces.newestUpTo(last);
        try {
          ends.add(
              end.piece() == last && end.state().timeMs() <= untilMs
                  ? end
                  : pieces.replay(last, untilMs, PieceFile.Sink.NONE));
        } catch (Pieces.GapException e) {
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
              + " is before the oldest moment, which is "
              + BackupHistory.describe(Moment.of(backups.getFirst())),
          directory.hint("list"));
    }
    List<Moment> others = withoutAbandoned(candidates.among(ends));
    Moment newest = latest(others);
    for (Moment end : others) {
      Pieces.GapException gap = gaps.get(end.backup());
      // A missing or damaged increment in an older backup is harmless if the continuous backup has
      // moved on to the newest backup, which then contains the same changes. If the newest backup
      // has no increments, that move is not certain, so a gap in the backup just before it is an
      // error too.
      if (gap != null
          && backups.indexOf(end.backup())
              >= backups.indexOf(newest.backup()) - (newest.piece() == 0 ? 1 : 0)) {
        throw new Pieces.GapException(directory, newest, requireNonNull(gap.getCause()));
      }
    }
    others.remove(newest);
    if (untilMs == Long.MAX_VALUE) {
      if (new LeftBehind(directory).isAccepted(newest)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "backups in " + directory.path(),
            "the store has given up the newest moment, "
                + BackupHistory.describe(newest)
                + ", and has made no backup since. Name the moment that you mean",
            directory.hint("restore " + ShellWord.quoted(newest.name())));
      }
      return containingAll(newest, others, untilMs);
    }
    Moment last =
        new Pieces(directory, newest.backup()).replay(newest.piece(), untilMs, PieceFile.Sink.NONE);
    return cut(containingAll(last, others, untilMs), backups, untilMs);
  }

  /**
   * Leaves out the restore points that the store has abandoned, because an operator has accepted
   * their loss. The restore point with the latest time always stays.
   */
  private List<Moment> withoutAbandoned(List<Moment> ends) throws IOException {
    long lastMs = ends.stream().mapToLong(end -> end.state().timeMs()).max().orElseThrow();
    List<Moment> kept = new ArrayList<>();
    for (Moment end : ends) {
      if (end.state().timeMs() == lastMs || !new LeftBehind(directory).isAccepted(end)) {
        kept.add(end);
      }
    }
    return kept;
  }

  private static String nameAt(Moment moment, long untilMs) {
    return untilMs == Long.MAX_VALUE
        ? moment.name()
        : BackupDirectory.name(moment.backup()) + "+" + moment.piece() + "@" + untilMs;
  }

  private static Moment latest(List<Moment> moments) {
    long latestMs =
        moments.stream().mapToLong(moment -> moment.state().timeMs()).max().orElseThrow();
    return moments.stream()
        .filter(moment -> moment.state().timeMs() >= latestMs - CLOSE_MS)
        .sorted(
            Comparator.comparingLong(Moment::rows)
                .thenComparingLong(moment -> moment.state().timeMs()))
        .toList()
        .getLast();
  }

  private Chosen containingAll(Moment newest, List<Moment> others, long untilMs)
      throws IOException, InterruptedException {
    String named = "the newest backup, " + BackupHistory.describe(newest) + ", ";
    Chosen chosen = open(newest);
    List<Moment> lacking;
    try {
      lacking = BackupHistory.notContainedIn(chosen.files(), others);
    } catch (IOException e) {
      throw doubtful(named + "is damaged: " + ErrorText.reason(e));
    }
    if (!lacking.isEmpty()) {
      Moment other = latest(lacking);
      Moment later = other.state().timeMs() > newest.state().timeMs() ? other : newest;
      List<Moment> all = new ArrayList<>(others);
      all.add(newest);
      Moment meant = unlessStopped(later, all);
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
              + (meant.equals(later) ? "" : ", but its store had gone back and lacks sales"),
          directory.hint("restore " + ShellWord.quoted(nameAt(meant, untilMs))));
    }
    return chosen;
  }

  /**
   * Returns the restore point to recommend to the user. This is the given one, unless its store had
   * stopped its sales after a rollback. In that case it is the latest restore point of another
   * history, if there is one.
   */
  private Moment unlessStopped(Moment moment, List<Moment> all) throws InterruptedException {
    try {
      BackupFiles files = open(moment).files();
      List<Moment> rest =
          BackupHistory.isStopped(files) ? BackupHistory.notContainedIn(files, all) : List.of();
      return rest.isEmpty() ? moment : unlessStopped(latest(rest), rest);
    } catch (IOException | ToyctlException _) {
      // Recommend this restore point anyway. Restoring it will report the damage.
      return moment;
    }
  }

  private ToyctlException doubtful(String why) {
    return new ToyctlException(
        ExitCode.USAGE,
        "backups in " + directory.path(),
        why + ". Name the newest moment of the backup that you mean, or move the others away",
        directory.hint("list"));
  }
}
