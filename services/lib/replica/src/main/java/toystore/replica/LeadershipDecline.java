package toystore.replica;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.Daemons;

/**
 * Makes this member decline leadership for a limited time, while an operator moves leadership to
 * another member. The member accepts leadership again by itself, so it does not decline forever if
 * the operator's program is killed.
 */
final class LeadershipDecline implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LeadershipDecline.class.getName());
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final Consumer<Boolean> declines;
  private final Supplier<@Nullable String> leader;

  /**
   * The thread that waits until this member may accept leadership again. Null if the member accepts
   * leadership.
   */
  private @Nullable Thread expiryThread;

  /**
   * Creates an instance for a member that accepts leadership.
   *
   * @param declines receives whether the member declines leadership
   * @param leader returns the name of the leader, or null during an election
   */
  LeadershipDecline(Consumer<Boolean> declines, Supplier<@Nullable String> leader) {
    this.declines = declines;
    this.leader = leader;
  }

  /**
   * Declines leadership for the given time, or accepts leadership if the time is zero. Replaces the
   * effect of any earlier call.
   *
   * @param successor the member that the operator wants as the leader, or null if any other member
   *     may lead. If the successor leads when the time is over, this member keeps declining until a
   *     different member leads
   */
  synchronized void set(Duration time, @Nullable String successor) {
    close();
    declines.accept(time.isPositive());
    if (time.isPositive()) {
      expiryThread = Daemons.virtual("leadership-decline", () -> endLater(time, successor));
      expiryThread.start();
    }
  }

  private void endLater(Duration time, @Nullable String successor) throws InterruptedException {
    Thread.sleep(time);
    while (successor != null
        && successor.equals(Objects.requireNonNullElse(leader.get(), successor))) {
      Thread.sleep(INTERVAL);
    }
    accept();
  }

  private synchronized void accept() {
    if (Thread.currentThread().equals(expiryThread)) {
      expiryThread = null;
      declines.accept(false);
      LOG.log(Level.INFO, "this node accepts leadership again");
    }
  }

  /** Stops the thread that would make this member accept leadership again. */
  @Override
  public synchronized void close() {
    if (expiryThread != null) {
      expiryThread.interrupt();
      expiryThread = null;
    }
  }
}
