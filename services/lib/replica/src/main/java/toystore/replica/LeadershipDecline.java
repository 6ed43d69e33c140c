package toystore.replica;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.Daemons;

/**
 * Makes a member decline leadership for as long as an operator's change of the leader needs it. The
 * declining ends by itself, so a member does not decline leadership forever if the program that
 * asked for the change is killed.
 */
final class LeadershipDecline implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LeadershipDecline.class.getName());
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final Consumer<Boolean> declines;
  private final Supplier<@Nullable String> leader;

  /** Ends the present declining. Null if the member accepts leadership. */
  private @Nullable Thread end;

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
   * Declines leadership for some time, or accepts it if the time is zero. Replaces what an earlier
   * call has set.
   *
   * @param successor the member that leadership goes to. If it leads after this time, the declining
   *     continues until another member leads. Null if any other member may lead
   */
  synchronized void set(Duration time, @Nullable String successor) {
    close();
    declines.accept(time.isPositive());
    if (time.isPositive()) {
      end = Daemons.virtual("leadership-decline", () -> endLater(time, successor));
      end.start();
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
    if (Thread.currentThread().equals(end)) {
      end = null;
      declines.accept(false);
      LOG.log(Level.INFO, "this node accepts leadership again");
    }
  }

  /** Stops waiting for the end of the declining. */
  @Override
  public synchronized void close() {
    if (end != null) {
      end.interrupt();
      end = null;
    }
  }
}
