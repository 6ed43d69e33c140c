package toystore.toyctl.cluster.backup;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.config.StoreConfig;
import toystore.protocol.backup.BackupFiles;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Keeps a backup up to date (docs/internals/design/backups.md). It stores nothing of its own: after
 * each failure, it finds its place again in the directory. Not thread-safe.
 */
public final class BackupFollower implements Closeable {
  /** What the follower needs from its command. */
  public interface Surroundings {
    /** Reads the settings and the certificate anew. */
    StoreConfig connect();

    NodeClient client(StoreConfig config);

    /** Opens the directory of the backups, which the follower closes. */
    BackupDirectory open() throws IOException;

    /** Makes a backup of the running store. */
    BackupFiles create(BackupDirectory directory, StoreConfig config)
        throws IOException, InterruptedException;

    /** Runs a join, and deletes what the new backup makes unnecessary. */
    void join(BackupDirectory directory, BackupNotes.Work<BackupFiles> join)
        throws IOException, InterruptedException;

    /** The follower continues a backup from now on. */
    void following(BackupDirectory directory, Moment moment);

    void warn(String text);
  }

  /**
   * When the follower looks after the directory.
   *
   * @param pieces after so many pieces it joins them, which limits the time of a restore
   * @param age it also joins those of a backup of this age, which a nightly backup never reaches
   * @param inspection how often it looks for a newer backup, and whether its own is still there.
   *     Each fifth time, it reads the new pieces back
   */
  public record Limits(int pieces, Duration age, Duration inspection, int rowsPerFile) {
    public static final Limits USUAL =
        new Limits(
            20_000, Duration.ofHours(25), Duration.ofMinutes(1), BackupCreator.ORDERS_PER_FILE);
  }

  private static final Duration LONG_PAUSE = Duration.ofMinutes(5);
  private static final int MAX_CONFLICTS = 5;

  private final Surroundings surroundings;
  private final Duration timeout;
  private final Limits limits;
  private final BackupUpkeep upkeep;

  /** The backups that this process must not continue. It makes a new one in their place. */
  private final Set<String> ended = ConcurrentHashMap.newKeySet();

  private volatile Deadline nextInspection = Deadline.in(Duration.ZERO);

  private Deadline nextBase = Deadline.in(Duration.ZERO);
  private List<String> seen = List.of();
  private String followed = "";
  private @Nullable PieceWriter writer;
  private @Nullable BackupDirectory directory;
  private @Nullable Moment last;

  /**
   * @param timeout the time limit of each step
   */
  public BackupFollower(Surroundings surroundings, Duration timeout, Limits limits) {
    this.surroundings = surroundings;
    this.timeout = timeout;
    this.limits = limits;
    this.upkeep =
        new BackupUpkeep(
            surroundings, limits, this::end, () -> nextInspection = Deadline.in(Duration.ZERO));
  }

  /** Copies all that the store has acknowledged before this call. Call it again after a failure. */
  public Moment copy() throws IOException, InterruptedException {
    try {
      if (writer == null) {
        StoreConfig config = surroundings.connect();
        NodeClient client = surroundings.client(config);
        writer =
            new PieceWriter(config, client, timeout, new MomentReader(config, client, timeout));
      }
      Moment reached = catchUp(writer);
      upkeep.beginIfDue(reached);
      return reached;
    } catch (IOException | RuntimeException e) {
      writer = null;
      last = null;
      throw e;
    }
  }

  private Moment catchUp(PieceWriter store) throws IOException, InterruptedException {
    if (last != null && (ended.contains(followed) || hasChanged(last))) {
      last = null;
    }
    for (int conflicts = 0; store.store().hasMoreThan(last); conflicts++) {
      if (conflicts > MAX_CONFLICTS) {
        throw new IOException("another follower always writes first");
      }
      Moment before = last == null ? findPlace(store) : last;
      BackupDirectory place = requireNonNull(directory);
      if (last == null && !store.store().hasMoreThan(before)) {
        last = before;
        break;
      }
      try {
        last = store.append(place, before);
        if (last != null) {
          break;
        }
        // Mostly the other follower is one piece ahead, which spares the listings.
        last =
            conflicts == 0
                ? new Pieces(place, before.backup()).newestUpTo(before.piece() + 1)
                : intactEnd(place, before.backup());
      } catch (PieceWriter.OtherHistoryException e) {
        end(followed, ErrorText.reason(e));
        last = null;
      }
    }
    return requireNonNull(last);
  }

  private boolean hasChanged(Moment moment) throws IOException {
    if (!nextInspection.passed()) {
      return false;
    }
    nextInspection = Deadline.in(limits.inspection());
    BackupDirectory place = requireNonNull(directory);
    if (!place
            .target()
            .list(moment.backup().directory())
            .containsAll(BackupDirectory.fileNames(moment.backup()))
        || new Pieces(place, moment.backup()).last() < moment.piece()) {
      end(followed, "files of the backup " + followed + " are gone");
      return true;
    }
    return !seen.equals(place.target().list(place.path()));
  }

  /** Finds the most advanced backup that the store continues, or makes one. */
  private Moment findPlace(PieceWriter store) throws IOException, InterruptedException {
    Moment found = search(store);
    if (found == null) {
      nextBase.pause(nextBase.length());
      long begun = System.nanoTime();
      try (BackupDirectory place = surroundings.open()) {
        upkeep.trust(surroundings.create(place, store.config()));
        found = search(store);
      } finally {
        // A backup that fails late must not keep the store busy.
        Duration pause = nextBase.length().plusNanos(System.nanoTime() - begun).multipliedBy(2);
        nextBase =
            Deadline.in(
                found == null ? Collections.min(List.of(pause, LONG_PAUSE)) : Duration.ZERO);
      }
    }
    if (found == null) {
      throw new IOException("the store does not continue the backup that was just made");
    }
    if (!followed.equals(BackupDirectory.name(found.backup()))) {
      surroundings.following(requireNonNull(directory), found);
      followed = BackupDirectory.name(found.backup());
      upkeep.makeDue();
    }
    return found;
  }

  private @Nullable Moment search(PieceWriter store) throws IOException, InterruptedException {
    closeDirectory();
    BackupDirectory place = surroundings.open();
    directory = place;
    seen = place.target().list(place.path());
    // Older releases would restore a backup of their own format without its pieces.
    List<BackupFiles> backups =
        place.all().stream()
            .filter(
                backup ->
                    backup.manifest().taken() != null
                        && backup.manifest().store().equals(store.config().cluster())
                        && BackupDirectory.timeInName(backup) != null)
            .sorted(BackupRetention.HISTORY)
            .toList();
    for (BackupFiles backup : backups.reversed()) {
      Moment end = ended.contains(BackupDirectory.name(backup)) ? null : intactEnd(place, backup);
      if (store.store().continues(end == null ? Moment.of(backup) : end)) {
        return end;
      }
    }
    return null;
  }

  private @Nullable Moment intactEnd(BackupDirectory place, BackupFiles backup) throws IOException {
    Pieces pieces = new Pieces(place, backup);
    long number = pieces.last();
    Moment end = pieces.newestUpTo(number);
    return end.piece() == number ? end : null;
  }

  private void end(String backup, String why) {
    surroundings.warn(why + "; this backup gets no more pieces");
    ended.add(backup);
  }

  private void closeDirectory() throws IOException {
    if (directory != null) {
      directory.close();
      directory = null;
    }
  }

  @Override
  public void close() throws IOException {
    upkeep.close();
    closeDirectory();
  }
}
