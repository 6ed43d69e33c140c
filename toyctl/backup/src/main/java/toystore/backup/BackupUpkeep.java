package toystore.backup;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;

/**
 * The slow background work of the continuous backup. It checks whether any backup has sales that
 * the store lacks, and reads the current backup back to find damage. When the current backup is old
 * or has many increments, it joins them into a new full backup.
 *
 * <p>This work takes far longer than adding one increment, so it runs in a thread of its own. Not
 * thread-safe.
 */
final class BackupUpkeep implements AutoCloseable {
  private static final Duration BETWEEN_JOINS = Duration.ofMinutes(5);

  /**
   * The time between two comparisons of the store with its backups. The comparison is repeated
   * because a host that was given up as lost can return, and add more sales to its old backup.
   */
  private static final Duration BETWEEN_COMPARISONS = Duration.ofHours(1);

  private final BackupUpdater.Environment environment;
  private final BackupUpdater.Limits limits;
  private final BiConsumer<String, String> onDamage;
  private final Runnable onJoined;
  private final ExecutorService background =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("backup-upkeep").factory());

  /** The last restore point that was read back and found intact, or null. */
  private volatile @Nullable RestorePoint verified;

  private Future<?> running = CompletableFuture.completedFuture(null);
  private Deadline next = Deadline.in(Duration.ZERO);
  private volatile Deadline nextComparison = Deadline.in(Duration.ZERO);

  /**
   * @param onDamage receives the name of a damaged backup, and a description of the damage
   */
  BackupUpkeep(
      BackupUpdater.Environment environment,
      BackupUpdater.Limits limits,
      BiConsumer<String, String> onDamage,
      Runnable onJoined) {
    this.environment = environment;
    this.limits = limits;
    this.onDamage = onDamage;
    this.onJoined = onJoined;
  }

  /**
   * Records that a new backup was verified when it was created, so that it is not read back again.
   */
  void trust(BackupFiles created) {
    verified = RestorePoint.of(created);
  }

  void makeDue() {
    nextComparison = Deadline.in(Duration.ZERO);
    next = Deadline.in(Duration.ZERO);
  }

  /**
   * Starts the background work for the backup of this restore point, if the work is due and the
   * previous run has ended.
   */
  void beginIfDue(RestorePoint restorePoint) {
    long ageMs =
        Math.abs(
            restorePoint.state().timeMs()
                - RestorePoint.of(restorePoint.backup()).state().timeMs());
    boolean joins =
        restorePoint.increment() >= limits.increments()
            || (restorePoint.increment() > 1 && ageMs >= limits.age().toMillis());
    if (running.isDone() && next.passed()) {
      next = Deadline.in(joins ? BETWEEN_JOINS : limits.inspection().multipliedBy(5));
      running =
          background.submit(() ->
              keepUp(BackupDirectory.name(restorePoint.backup()), restorePoint.increment(), joins));
    }
  }

  private void keepUp(String name, long increment, boolean joins) {
    try (BackupDirectory directory = environment.open()) {
      if (nextComparison.passed()) {
        nextComparison = Deadline.in(BETWEEN_COMPARISONS);
        if (!environment.compare(directory)) {
          nextComparison = Deadline.in(Duration.ZERO);
        }
      }
      RestorePoint restorePoint;
      try {
        directory.target().fetch(directory.path().resolve(name).resolve(BackupFiles.MANIFEST));
        BackupFiles backup = BackupFiles.open(directory.path().resolve(name));
        RestorePoint checked = verified;
        if (joins || checked == null || !checked.backup().manifest().equals(backup.manifest())) {
          BackupIntegrity.requireUnchanged(directory.fetch(backup));
          checked = RestorePoint.of(backup);
        }
        restorePoint = new Increments(directory, backup).checkAfter(checked, increment);
      } catch (IOException | Increments.GapException e) {
        if (!background.isShutdown()) {
          onDamage.accept(
              name,
              directory.shown(
                  "the backup "
                      + name
                      + " is damaged: "
                      + FailureText.reasonWithPath(
                          e instanceof IOException ? e : requireNonNull(e.getCause()))));
        }
        return;
      }
      verified = restorePoint;
      if (joins) {
        environment.join(
            directory, () -> IncrementJoin.intoBase(directory, restorePoint, limits.rowsPerFile()));
        onJoined.run();
      }
    } catch (IOException | RuntimeException e) {
      environment.warn(
          "the increments of "
              + name
              + " were not checked and joined: "
              + FailureText.reasonWithPath(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    background.shutdownNow();
    background.close();
  }
}
