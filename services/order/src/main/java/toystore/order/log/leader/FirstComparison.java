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
 * Lets the first sales, refunds and payouts of this process wait while toyctl compares the store
 * with its backups. Only toyctl can read the backups, and it needs a running store for that.
 */
public final class FirstComparison implements LeadershipListener {
  /** A comparison that shows no progress for this long may hang, or may have been killed. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final Duration POLL = Duration.ofMillis(20);

  private final String self;
  private final OrderLog log;
  private final Path pending;
  private final Duration firstWait;
  private final AtomicReference<@Nullable Deadline> limit = new AtomicReference<>();
  private volatile boolean followed;
  private volatile boolean over;

  public FirstComparison(Path data, String self, OrderLog log) {
    this(data, self, log, PATIENCE);
  }

  FirstComparison(Path data, String self, OrderLog log, Duration firstWait) {
    this.firstWait = firstWait;
    this.self = self;
    this.log = log;
    this.pending = LossNote.pendingFile(data);
  }

  /** Throws an {@link ApiException} with status 503 if the comparison outlasts the deadline. */
  public void await(Deadline deadline) throws InterruptedException {
    while (!over) {
      limit.compareAndSet(null, Deadline.in(firstWait));
      // A store that has sold under another leader must not pause for a host that returns.
      boolean joined = followed && log.head().orders() > log.ordersAtStart();
      long ageMs = Math.abs(System.currentTimeMillis() - pending.toFile().lastModified());
      boolean stale = requireNonNull(limit.get()).passed() && ageMs >= PATIENCE.toMillis();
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
      followed = true;
    }
  }
}
