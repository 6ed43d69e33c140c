package toystore.replica;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import toystore.db.log.GroupContact;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.log.patience.Patience;
import toystore.db.storage.Database;
import toystore.internal.message.NodeDetails;
import toystore.node.DiskUsage;
import toystore.node.metrics.MeasuredLog;
import toystore.node.metrics.MeasuredState;
import toystore.node.metrics.Meters;
import toystore.node.metrics.TimerBuckets;

/**
 * The metrics of one member of a group, which describe its Raft log and its H2 file. The metrics
 * are the same for both engines.
 */
final class ReplicaMetrics {
  private final MeterRegistry registry;
  private final Patience patience;
  private final Timer commitTime;
  private final Timer syncTime;
  private final Timer applyTime;
  private final Set<String> peers = ConcurrentHashMap.newKeySet();

  ReplicaMetrics(MeterRegistry registry, Patience patience) {
    this.patience = patience;
    this.registry = registry;
    this.commitTime =
        step("commit", "Time until a command of this leader was committed and applied.");
    this.syncTime = step("sync", "Time of an fsync of the Raft log.");
    this.applyTime = step("apply", "Time to apply an entry in memory.");
  }

  private Timer step(String step, String help) {
    return TimerBuckets.STEP.timer(registry, "toystore.raft." + step + ".seconds", help);
  }

  ReplicatedState measured(ReplicatedState state) {
    return new MeasuredState(state, applyTime);
  }

  ReplicatedLog measured(ReplicatedLog log) {
    return new MeasuredLog(log, commitTime);
  }

  /** Records the duration of an fsync of the Raft log, in nanoseconds. */
  void synced(long nanos) {
    syncTime.record(nanos, NANOSECONDS);
  }

  /** Registers the gauges of the Raft log. */
  void show(ReplicatedLog log) {
    gauge("toystore.raft.term", "The current term.", () -> log.status().term());
    gauge(
        "toystore.raft.patience.seconds",
        "Time that this member adds to its timeouts, because a machine is slow.",
        () -> patience.extraNanos() / 1e9);
    gauge(
        "toystore.raft.commit.index",
        "Index of the last entry that this member knows to be committed.",
        () -> log.status().commitIndex());
    gauge(
        "toystore.raft.applied.index",
        "Index of the last entry that this member has applied.",
        () -> log.status().appliedIndex());
    gauge(
        "toystore.raft.leader",
        "1 if this member leads and is ready for commands, otherwise 0.",
        () -> log.leads() ? 1 : 0);
  }

  /**
   * Registers the gauge for the replication lag of another member, unless it is already registered.
   */
  void showLag(ReplicatedLog log, String peer) {
    if (peers.add(peer)) {
      Meters.gauge(
          registry,
          "toystore.raft.lag.entries",
          "Committed entries that another member lacks, as the leader knows it. If the member has"
              + " never answered this leader, only the entries since the election count. NaN on"
              + " followers.",
          () -> lagOf(log, peer),
          "peer",
          peer);
    }
  }

  private static double lagOf(ReplicatedLog log, String peer) {
    GroupContact.Follower follower = log.contact().followers().get(peer);
    return follower == null ? Double.NaN : follower.unconfirmed();
  }

  /** Registers the gauges of the H2 file and of the disk. */
  void show(Database database, DiskUsage disk, Supplier<Number> pendingRows) {
    gauge(
        "toystore.storage.pending.rows",
        "Rows that are applied in memory but not in the H2 file yet.",
        pendingRows);
    gauge(
        "toystore.storage.file.bytes",
        "Size of the H2 file.",
        () -> bytes(disk, NodeDetails.Storage::fileBytes));
    gauge(
        "toystore.storage.log.bytes",
        "Size of the Raft log.",
        () -> bytes(disk, NodeDetails.Storage::logBytes));
    gauge(
        "toystore.storage.free.bytes",
        "Free space of the disk with the files of the node.",
        () -> bytes(disk, NodeDetails.Storage::freeBytes));
    database.measureReaders(new MicrometerMetricsTrackerFactory(registry));
  }

  /**
   * Returns one value from the latest measurement of the disk usage, or NaN before the first
   * measurement.
   */
  private static double bytes(DiskUsage disk, ToLongFunction<NodeDetails.Storage> value) {
    NodeDetails.Storage latest = disk.latest();
    return latest == null ? Double.NaN : value.applyAsLong(latest);
  }

  private void gauge(String name, String help, Supplier<Number> value) {
    Meters.gauge(registry, name, help, value);
  }
}
