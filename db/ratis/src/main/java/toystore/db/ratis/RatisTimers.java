package toystore.db.ratis;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.util.TimeDuration;

/**
 * Replaces the metrics of Ratis, in order to use its timers as hooks. The timers report how long
 * each fsync takes, and when the thread that writes the Raft log has finished a task. Ratis finds
 * this class through {@code META-INF/services}.
 *
 * <p>All other metrics are switched off, because they took 5 % of a leader's CPU time. Ratis would
 * measure each step of each entry with histograms that keep their samples in skip lists.
 */
public final class RatisTimers extends MetricRegistries {
  private static final Timekeeper TIMEKEEPER = () -> () -> 0L;

  /**
   * The actions that run when a timer stops. The map key is the id of the member followed by the
   * name of the timer, and a later action with the same map key replaces the earlier action. The
   * map is static, because Ratis itself creates the only instance of this class.
   */
  private static final Map<String, LongConsumer> ACTIONS = new ConcurrentHashMap<>();

  /** Reports how long each fsync of a member's log takes, in nanoseconds. */
  static void reportSyncTimes(RaftGroupMemberId member, LongConsumer consumer) {
    ACTIONS.put(member + "syncTime", consumer);
  }

  /**
   * Registers an action that runs on the thread that writes a member's Raft log. The action runs
   * after each task of the given kind, before the next task begins. A timer is the only hook that
   * Ratis offers at that point.
   *
   * @param task the name of a task class of {@code SegmentedRaftLogWorker}, in lower case
   */
  static void afterTask(RaftGroupMemberId member, String task, Runnable action) {
    ACTIONS.put(member + task + "ExecutionTime", _ -> action.run());
  }

  private static Timekeeper reportingTo(LongConsumer action) {
    return () -> {
      long begun = System.nanoTime();
      return () -> {
        long nanos = System.nanoTime() - begun;
        action.accept(nanos);
        return nanos;
      };
    };
  }

  private static final LongCounter COUNTER =
      new LongCounter() {
        @Override
        public void inc(long n) {}

        @Override
        public void dec(long n) {}

        @Override
        public long getCount() {
          return 0;
        }
      };

  private record Registry(MetricRegistryInfo getMetricRegistryInfo) implements RatisMetricRegistry {
    @Override
    public Timekeeper timer(String name) {
      LongConsumer action = ACTIONS.get(getMetricRegistryInfo.getPrefix() + name);
      return action == null ? TIMEKEEPER : reportingTo(action);
    }

    @Override
    public LongCounter counter(String name) {
      return COUNTER;
    }

    @Override
    public boolean remove(String name) {
      return false;
    }

    @Override
    public <T> void gauge(String name, Supplier<Supplier<T>> value) {}
  }

  @Override
  public RatisMetricRegistry create(MetricRegistryInfo info) {
    return new Registry(info);
  }

  @Override
  public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
    return Optional.of(new Registry(info));
  }

  @Override
  public boolean remove(MetricRegistryInfo info) {
    return true;
  }

  @Override
  public void clear() {}

  @Override
  public Set<MetricRegistryInfo> getMetricRegistryInfos() {
    return Set.of();
  }

  @Override
  public Collection<RatisMetricRegistry> getMetricRegistries() {
    return List.of();
  }

  @Override
  public void addReporterRegistration(
      Consumer<RatisMetricRegistry> reporter, Consumer<RatisMetricRegistry> stop) {}

  @Override
  public void enableJmxReporter() {}

  @Override
  public void enableConsoleReporter(TimeDuration rate) {}
}
