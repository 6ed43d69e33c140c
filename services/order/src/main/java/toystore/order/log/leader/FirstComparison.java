package toystore.order.log.leader;

import static java.util.Objects.requireNonNull;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.time.Deadline;
import toystore.order.log.OrderLog;
import toystore.replica.LeadershipListener;
import toystore.runtime.notes.LossNote;

/**
 * Delays the first sales, refunds and payouts after this process starts, until toyctl has compared
 * the store with its backups. The comparison detects a rollback. It cannot happen before the start,
 * because only toyctl can read the backups, and toyctl needs a running store to compare them with.
 *
 * <p>A marker file in the data directory exists while the comparison is pending. toyctl updates the
 * file's modification time whenever it makes progress, and deletes the file at the end.
 */
public final class FirstComparison implements LeadershipListener {
  /**
   * How long requests wait for a comparison that shows no progress. After this time they go ahead,
   * because toyctl may hang or may have been killed.
   */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration POLL = Duration.ofMillis(20);

  private final String self;
  private final OrderLog log;
  private final Path pending;
  private final Duration firstWait;
  private final AtomicReference<@Nullable Deadline> limit = new AtomicReference<>();
  private volatile boolean hasBeenFollower;
  private volatile boolean over;

  public FirstComparison(Path data, String self, OrderLog log) {
    this(data, self, log, STALL_TIMEOUT);
  }

  FirstComparison(Path data, String self, OrderLog log, Duration firstWait) {
    this.firstWait = firstWait;
    this.self = self;
    this.log = log;
    this.pending = LossNote.pendingFile(data);
  }

  /**
   * Waits until the comparison has ended, has stalled, or has become unnecessary. Throws an {@link
   * ApiException} with status 503 if the deadline passes first.
   */
  public void await(Deadline deadline) throws InterruptedException {
    while (!over) {
      limit.compareAndSet(null, Deadline.in(firstWait));
      // Do not wait if this replica has been a follower, and has received new orders since its
      // start. The store is then already selling, and must not pause just because this host has
      // restarted.
      boolean joined = hasBeenFollower && log.head().orders() > log.ordersAtStart();
      long ageMs = Math.abs(System.currentTimeMillis() - pending.toFile().lastModified());
      boolean stale = requireNonNull(limit.get()).passed() && ageMs >= STALL_TIMEOUT.toMillis();
      if (joined || !Files.exists(pending) || stale) {
        var _ = pending.toFile().delete();
        over = true;
      } else if (deadline.passed()) {
        throw ApiException.unavailable("the store is being compared with its backups");
      } else {
        deadline.pause(POLL);
      }
    }
  }

  @Override
  public void leaderChanged(String leader, long term) {
    if (!leader.equals(self)) {
      hasBeenFollower = true;
    }
  }
}
