package toystore.backup;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.backup.targets.BackupTarget;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.time.Deadline;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Runs the continuous backup ({@code toyctl backup follow}): keeps a backup up to date by adding
 * increments to it (docs/internals/design/backups.md). Each call of {@link #copy} is one round.
 *
 * <p>The store <i>continues</i> a backup if it has all the data of that backup. The updater adds
 * increments only to such a backup. It keeps no state of its own on disk. After each failure, it
 * reads the target again to find out where to go on. Not thread-safe.
 */
public final class BackupUpdater implements Closeable {
  /** The operations that the command {@code backup follow} provides to the updater. */
  public interface Environment {
    /** Reloads the settings and the client certificate, and returns the settings. */
    StoreConfig connect();

    NodeClient client(StoreConfig config);

    /** Opens the directory or bucket of the backups. The updater closes it. */
    BackupDirectory open() throws IOException;

    /** Creates a full backup of the running store. */
    BackupFiles create(BackupDirectory directory, StoreConfig config)
        throws IOException, InterruptedException;

    /**
     * Runs {@code join}, which merges a backup and its increments into a new full backup. Then
     * deletes the expired backups.
     */
    void join(BackupDirectory directory, BackupNotes.Work<BackupFiles> join)
        throws IOException, InterruptedException;

    /**
     * Called when the updater chooses a backup. It will add increments after this restore point.
     */
    void following(BackupDirectory directory, RestorePoint restorePoint);

    /**
     * Checks whether the backups have sales that the store lacks. Returns true if the check
     * succeeded and found no loss.
     */
    boolean compare(BackupDirectory directory) throws InterruptedException;

    /** Makes a store that is starting delay its first sales until {@link #compare} has run. */
    default void expectComparison() {}

    void warn(String text);
  }

  /**
   * The limits that decide when the updater inspects the target, and when it joins a backup and its
   * increments into a new full backup.
   *
   * @param increments the number of increments that triggers a join. It limits the time that a
   *     restore takes
   * @param age the age of the full backup that also triggers a join. If the operator creates a full
   *     backup every night, this age is never reached
   * @param inspection the interval at which the updater looks for a newer backup, and checks that
   *     the files of its current backup still exist. At five times this interval, it also reads the
   *     new increments back to verify them
   */
  public record Limits(int increments, Duration age, Duration inspection, int rowsPerFile) {
    public static final Limits USUAL =
        new Limits(
            20_000, Duration.ofHours(25), Duration.ofMinutes(1), BackupCreator.ORDERS_PER_FILE);
  }

  private static final Duration LONG_PAUSE = Duration.ofMinutes(5);
  private static final int MAX_CONFLICTS = 5;

  private final Environment environment;
  private final Duration timeout;
  private final Limits limits;
  private final BackupUpkeep upkeep;

  /**
   * The names of the backups to which this process must add no more increments, for example because
   * they are damaged. The updater creates a new backup instead.
   */
  private final Set<String> ended = ConcurrentHashMap.newKeySet();

  private State state = new Disconnected();
  private volatile Deadline nextInspection = Deadline.in(Duration.ZERO);
  private Deadline nextBase = Deadline.in(Duration.ZERO);

  /** The name of the current backup, as last passed to {@link Environment#following}. */
  private String followed = "";

  /**
   * Whether the next increment must include the store's settings. It is true at first, because the
   * settings may have changed while no continuous backup was running.
   */
  private boolean settingsDue = true;

  /**
   * Whether the next round must write an increment even if the store's data have not changed, so
   * that new settings are saved at once.
   */
  private boolean incrementDue;

  private sealed interface State {}

  /** The state before the first round, and after each failure. */
  private record Disconnected() implements State {}

  /**
   * The state in which the updater is connected to the store, and must find a backup that the store
   * continues.
   */
  private record Searching(IncrementWriter store) implements State {}

  /**
   * The state in which the updater adds increments to a backup.
   *
   * @param seen the names of the files and directories in the target when this backup was chosen.
   *     If they change, the updater looks for a newer backup
   * @param last the restore point after which the next increment is added
   */
  private record Following(
      IncrementWriter store, BackupDirectory backupDirectory, List<String> seen, RestorePoint last)
      implements State {
    Following at(RestorePoint restorePoint) {
      return new Following(store, backupDirectory, seen, restorePoint);
    }
  }

  /**
   * @param timeout the time limit of each step
   */
  public BackupUpdater(Environment environment, Duration timeout, Limits limits) {
    this.environment = environment;
    this.timeout = timeout;
    this.limits = limits;
    this.upkeep =
        new BackupUpkeep(
            environment, limits, this::end, () -> nextInspection = Deadline.in(Duration.ZERO));
  }

  /**
   * Copies all changes that the store acknowledged before this call, and returns the restore point
   * that contains them. It may be called again after a failure.
   */
  public RestorePoint copy() throws IOException, InterruptedException {
    RestorePoint reached = copyNow();
    upkeep.beginIfDue(reached);
    return reached;
  }

  /**
   * Like {@link #copy}, but for the last round before the updater ends. It skips the pause that
   * follows a failed full backup, and starts no background checks or joins.
   */
  public RestorePoint copyLast() throws IOException, InterruptedException {
    nextBase = Deadline.in(Duration.ZERO);
    return copyNow();
  }

  /** Makes the next round reload the store's settings and save them in an increment. */
  public void nodesChanged() throws IOException {
    settingsDue = true;
    incrementDue = true;
    become(new Disconnected());
  }

  private RestorePoint copyNow() throws IOException, InterruptedException {
    try {
      if (state instanceof Following now && isOutdated(now)) {
        become(new Searching(now.store()));
      }
      for (int conflicts = 0; conflicts <= MAX_CONFLICTS; conflicts++) {
        Following now = following();
        RestorePoint reached =
            now.store().store().hasMoreThan(now.last()) || incrementDue
                ? append(now, conflicts)
                : now.last();
        if (reached != null) {
          return reached;
        }
      }
      throw new IOException("another continuous backup always writes the next increment first");
    } catch (IOException | RuntimeException | InterruptedException e) {
      become(new Disconnected());
      throw e;
    }
  }

  /**
   * Called when no leader answers. The store may come back with older data, so this schedules a new
   * comparison of the store with its backups.
   */
  private void noLeader() {
    environment.expectComparison();
    upkeep.makeDue();
  }

  private void become(State next) throws IOException {
    State left = state;
    state = next;
    if (left instanceof Following old && !(next instanceof Following)) {
      old.backupDirectory().close();
    }
  }

  private Following following() throws IOException, InterruptedException {
    Following now =
        switch (state) {
          case Disconnected _ -> {
            StoreConfig config = environment.connect();
            NodeClient client = environment.client(config);
            yield findOrCreateBackup(
                new IncrementWriter(
                    config,
                    client,
                    timeout,
                    new RestorePointReader(config, client, timeout, this::noLeader)));
          }
          case Searching searching -> findOrCreateBackup(searching.store());
          case Following following -> following;
        };
    become(now);
    String name = BackupDirectory.name(now.last().backup());
    if (!followed.equals(name)) {
      environment.following(now.backupDirectory(), now.last());
      followed = name;
      upkeep.makeDue();
    }
    return now;
  }

  /**
   * Adds the next increment, and returns the new restore point. Returns null if another updater has
   * added that increment first, or if the store does not continue the backup.
   */
  private @Nullable RestorePoint append(Following now, int conflicts)
      throws IOException, InterruptedException {
    RestorePoint before = now.last();
    RestorePoint added;
    try {
      added = now.store().append(now.backupDirectory(), before, settingsDue);
    } catch (IncrementWriter.OtherHistoryException e) {
      end(followed, ErrorText.reason(e));
      become(new Searching(now.store()));
      return null;
    }
    RestorePoint end = added;
    if (end == null) {
      // Another updater has added this increment first, so continue after that updater's last
      // increment. It is usually only one increment ahead. So on the first conflict, read just that
      // increment, which avoids listing the target. On later conflicts, list the target to find the
      // last increment.
      end =
          conflicts == 0
              ? new Increments(now.backupDirectory(), before.backup())
                  .newestUpTo(before.increment() + 1)
              : intactEnd(now.backupDirectory(), before.backup());
    } else {
      settingsDue = false;
      incrementDue = false;
    }
    become(end == null ? new Searching(now.store()) : now.at(end));
    return added;
  }

  private boolean isOutdated(Following now) throws IOException {
    if (ended.contains(followed)) {
      return true;
    }
    if (!nextInspection.passed()) {
      return false;
    }
    nextInspection = Deadline.in(limits.inspection());
    BackupTarget target = now.backupDirectory().target();
    BackupFiles backup = now.last().backup();
    if (!target.list(backup.directory()).containsAll(BackupDirectory.fileNames(backup))
        || new Increments(now.backupDirectory(), backup).last() < now.last().increment()) {
      end(followed, "files of the backup " + followed + " are gone");
      return true;
    }
    return !now.seen().equals(target.list(now.backupDirectory().path()));
  }

  /** Finds the newest backup that the store continues. If there is none, creates a full backup. */
  private Following findOrCreateBackup(IncrementWriter store)
      throws IOException, InterruptedException {
    // Contact the store first. If it does not answer, this call throws before any request is sent
    // to a bucket.
    var _ = store.store().hasMoreThan(null);
    Following found = search(store);
    if (found == null) {
      nextBase.pause(nextBase.length());
      long begun = System.nanoTime();
      try (BackupDirectory backupDirectory = environment.open()) {
        // Compare the store with the existing backups first, because creating a full backup takes
        // long. If the store was rolled back, the comparison stops its sales. Otherwise that store
        // would sell already sold units again while the backup is being created.
        var _ = environment.compare(backupDirectory);
        upkeep.trust(environment.create(backupDirectory, store.config()));
        found = search(store);
      } finally {
        // Back off after a failure, and pause longer the longer the attempt took. Otherwise a full
        // backup that always fails near its end would keep the store busy.
        Duration pause = nextBase.length().plusNanos(System.nanoTime() - begun).multipliedBy(2);
        nextBase =
            Deadline.in(
                found == null ? Collections.min(List.of(pause, LONG_PAUSE)) : Duration.ZERO);
      }
    }
    if (found == null) {
      throw new IOException("the store does not continue the backup that was just made");
    }
    return found;
  }

  private @Nullable Following search(IncrementWriter store)
      throws IOException, InterruptedException {
    BackupDirectory backupDirectory = environment.open();
    RestorePoint end = null;
    try {
      List<String> seen = backupDirectory.target().list(backupDirectory.path());
      end = continued(store, backupDirectory);
      return end == null ? null : new Following(store, backupDirectory, seen, end);
    } finally {
      if (end == null) {
        backupDirectory.close();
      }
    }
  }

  private @Nullable RestorePoint continued(IncrementWriter store, BackupDirectory backupDirectory)
      throws IOException, InterruptedException {
    // Add no increments to a backup of an older format, whose manifest lacks the field "taken". An
    // older release of toyctl can read that format but knows nothing of increments, so it would
    // silently restore the backup without them.
    List<BackupFiles> backups =
        backupDirectory.all().stream()
            .filter(backup ->
                backup.manifest().taken() != null
                    && backup.manifest().store().equals(store.config().cluster())
                    && BackupDirectory.timeInName(backup) != null)
            .sorted(BackupRetention.HISTORY)
            .toList();
    for (BackupFiles backup : backups.reversed()) {
      RestorePoint end =
          ended.contains(BackupDirectory.name(backup)) ? null : intactEnd(backupDirectory, backup);
      if (store.store().continues(end == null ? RestorePoint.of(backup) : end)) {
        return end;
      }
    }
    return null;
  }

  private @Nullable RestorePoint intactEnd(BackupDirectory backupDirectory, BackupFiles backup)
      throws IOException {
    Increments increments = new Increments(backupDirectory, backup);
    long number = increments.last();
    RestorePoint end = increments.newestUpTo(number);
    return end.increment() == number ? end : null;
  }

  private void end(String backup, String why) {
    environment.warn(why + "; this backup gets no more increments");
    ended.add(backup);
  }

  @Override
  public void close() throws IOException {
    upkeep.close();
    become(new Disconnected());
  }
}
