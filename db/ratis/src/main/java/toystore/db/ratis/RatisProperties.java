package toystore.db.ratis;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;

/**
 * The properties of Ratis, with the reason for each value that differs from the default.
 *
 * <p>The leader's threads that send entries are tuned in two ways: they do not sleep between
 * requests ({@code raft.server.log.appender.wait-time.min} is 0), and {@link EntryAppender} wakes
 * them only if they have something to send. Neither change raises the throughput. The purpose is
 * that a linearizable read, which needs these threads to send a heartbeat, never waits for one of
 * them to finish a sleep.
 */
final class RatisProperties {
  /** How long a member waits for the response of another member. */
  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

  /** The largest message to a follower, and therefore the largest entry. */
  private static final SizeInBytes MAX_APPEND = SizeInBytes.valueOf("2MB");

  /**
   * The maximum length of a command. The remaining 128 bytes of {@link #MAX_APPEND} are for the
   * other fields of the log entry, and for its frame (the length and the checksum). Ratis ignores
   * the frame when it checks the size of an entry for writing, but includes it when it reads. An
   * entry that fits the limit only without its frame would thus be written, and be unreadable at
   * the next start (RATIS-2717).
   */
  static final int MAX_COMMAND_BYTES = MAX_APPEND.getSizeInt() - 128;

  /** The size of the length and the checksum that frame each entry in a segment file. */
  private static final int ENTRY_FRAME_BYTES = 2 * Integer.BYTES;

  /**
   * The configured segment size is divided by this number to give the segment size for Ratis. Its
   * segments must be small, because Ratis caches whole segments, and small entries need up to ten
   * times their size in the heap.
   */
  static final int SEGMENT_DIVISOR = 8;

  private static final int QUEUE_ELEMENTS = 1_024;
  private static final SizeInBytes QUEUE_BYTES = SizeInBytes.valueOf("16MB");

  private RatisProperties() {}

  static RaftProperties of(Member self, Path directory, LogSettings settings) {
    RaftProperties p = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(p, List.of(directory.toFile()));
    RaftConfigKeys.Rpc.setType(p, new RatisTransport.Type());
    GrpcConfigKeys.Server.setHost(p, self.host());
    GrpcConfigKeys.Server.setPort(p, self.port());
    RaftClientConfigKeys.Rpc.setRequestTimeout(p, time(REQUEST_TIMEOUT));
    elections(p, settings);
    log(p, settings);
    // Let Ratis's cache of results for retried requests expire quickly, because the store does not
    // need it. A retried command has the same order id as the first attempt, so the state machine
    // recognizes the retry itself.
    RaftServerConfigKeys.RetryCache.setExpiryTime(p, time(Duration.ofSeconds(1)));
    return p;
  }

  private static void elections(RaftProperties p, LogSettings settings) {
    Duration min = settings.electionTimeoutMin();
    Duration max = settings.electionTimeoutMax();
    Duration first = settings.firstElectionTimeout();
    RaftServerConfigKeys.Rpc.setTimeoutMin(p, time(min));
    RaftServerConfigKeys.Rpc.setTimeoutMax(p, time(max));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, time(first));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, time(first.plus(max.minus(min))));
    RaftServerConfigKeys.Rpc.setRequestTimeout(p, time(REQUEST_TIMEOUT));
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        p, time(settings.stepDownAfter()));
    // With the default threshold, Ratis would shut down its server after a long pause of the
    // process.
    RaftServerConfigKeys.setCloseThreshold(p, time(Duration.ofDays(1)));
  }

  private static void log(RaftProperties p, LogSettings settings) {
    // If this option were on, a follower would treat entries that are only queued as if they were
    // in its log. A heartbeat could then commit old entries that the queued entries are about to
    // replace.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(p, false);
    // If this option were on, each commit would append and sync an additional metadata entry.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
    long segmentBytes = settings.segmentBytes() / SEGMENT_DIVISOR;
    RaftServerConfigKeys.Log.setSegmentSizeMax(p, SizeInBytes.valueOf(segmentBytes));
    RaftServerConfigKeys.Log.setPreallocatedSize(p, SizeInBytes.valueOf("1MB"));
    RaftServerConfigKeys.Log.setWriteBufferSize(
        p, SizeInBytes.valueOf(MAX_APPEND.getSize() + ENTRY_FRAME_BYTES));
    RaftServerConfigKeys.Log.setQueueElementLimit(p, QUEUE_ELEMENTS);
    RaftServerConfigKeys.Log.setQueueByteLimit(p, QUEUE_BYTES);
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(p, 1);
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf(2 * segmentBytes));
    // The automatic snapshots of Ratis depend only on the number of entries, not on their size. So
    // they are off, and LogRetention decides which entries are deleted, and when.
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, false);
    RaftServerConfigKeys.Log.setPurgeGap(p, 1);
    RaftServerConfigKeys.Write.setElementLimit(p, QUEUE_ELEMENTS);
    RaftServerConfigKeys.Write.setByteLimit(p, QUEUE_BYTES);
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, MAX_APPEND);
    RaftServerConfigKeys.Log.Appender.setBufferElementLimit(p, QUEUE_ELEMENTS);
    // Allow only one request in flight to each follower. When a follower rejects a request, the
    // leader sends entries again from an earlier index. With several requests in flight, each
    // rejection would cause its own resend. The follower would reject the duplicates too, and under
    // load it would never catch up.
    GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(p, 1);
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(p, "10ms,20,250ms,2000000000");
    // The leader need not pause between requests to form batches. The entries that arrive while one
    // request is in flight already form the next batch.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(p, TimeDuration.ZERO);
    // The leader sends no snapshot. If a member needs entries that the leader has deleted, the
    // leader only notifies it, and that member fetches the state itself.
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(p, false);
  }

  private static TimeDuration time(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
