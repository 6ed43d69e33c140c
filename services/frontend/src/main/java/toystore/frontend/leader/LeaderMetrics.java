package toystore.frontend.leader;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.Supplier;
import toystore.node.metrics.Meters;
import toystore.node.metrics.TimerBuckets;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.settings.StoreConfig;

/**
 * Metrics and log messages about the leader of the order replicas: which replica leads, how often
 * the leader has changed, and how long purchases waited for a new leader.
 */
public final class LeaderMetrics implements LeaderObserver {
  private static final System.Logger LOG = System.getLogger(LeaderMetrics.class.getName());

  private final Supplier<StoreConfig> settings;
  private final Counter changes;
  private final Timer failoverGap;

  /** Whether this front end has ever known a leader. */
  private boolean knownBefore;

  /**
   * Whether any leader has already answered a purchase. The wait for the first leader does not
   * count as a failover. The field needs no lock, because {@link LeaderClient} never calls this
   * class from two threads at the same time.
   */
  private boolean reachedBefore;

  public LeaderMetrics(Supplier<StoreConfig> settings, MeterRegistry metrics) {
    this.settings = settings;
    this.changes =
        Meters.counter(
            metrics,
            "toystore.leader.changes",
            "How often the front end has learned of another order leader.");
    this.failoverGap =
        TimerBuckets.REQUEST.timer(
            metrics,
            "toystore.failover.gap.seconds",
            "Time that the first purchase after a leader change waited for the new leader.");
  }

  /** Registers a gauge with the id of the order leader that {@code orders} currently uses. */
  public void registerLeaderGauge(LeaderClient orders, MeterRegistry metrics) {
    Meters.gauge(
        metrics,
        "toystore.leader.id",
        "Id of the order replica that leads, as the front end knows it; 0 if it knows none.",
        () -> {
          String leader = orders.leader();
          return leader == null ? 0 : settings.get().node(leader).id();
        });
  }

  @Override
  public void leaderChanged(String leader) {
    if (knownBefore) {
      changes.increment();
    }
    knownBefore = true;
    LOG.log(Level.INFO, "{0} leads the order replicas", leader);
  }

  @Override
  public void leaderReached(String leader, Duration waited) {
    if (reachedBefore) {
      failoverGap.record(waited);
    }
    reachedBefore = true;
    // Pass the number to the logger as a string. To format a number, the logger would load the
    // JDK's locale data, which would delay the purchase that this thread serves.
    String millis = Long.toString(waited.toMillis());
    LOG.log(Level.INFO, "the first purchase that {0} answered took {1} ms", leader, millis);
  }
}
