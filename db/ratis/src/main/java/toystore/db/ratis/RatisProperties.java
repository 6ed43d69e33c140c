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
 * <p>Setting {@code raft.server.log.appender.wait-time.min} to 0 and signalling the appenders less
 * often gain no throughput. Both stay, because a barrier then never sleeps.
 */
final class RatisProperties {
  /** How long a member waits for the response of another member. */
  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

  /** The largest message to a follower, and therefore the largest entry. */
  private static final SizeInBytes MAX_APPEND = SizeInBytes.valueOf("2MB");

  /**
   * The longest command. The rest is room for the other fields of its entry, and for the frame:
   * Ratis writes an entry that exceeds the limit only with its frame, but cannot read it at the
   * next start (RATIS-2717).
   */
  static final int MAX_COMMAND_BYTES = MAX_APPEND.getSizeInt() - 128;

  /** The length and the checksum of an entry. */
  private static final int ENTRY_FRAME_BYTES = 2 * Integer.BYTES;

  /**
   * The segments of Ratis are smaller than the setting by this factor. Ratis caches whole segments,
   * and small entries need up to ten times their size in the heap.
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
    // A retry of a command has the same order id, so the state machine recognizes it. Ratis need
    // not keep results.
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
    // Ratis would close itself after a long pause of the process.
    RaftServerConfigKeys.setCloseThreshold(p, time(Duration.ofDays(1)));
  }

  private static void log(RaftProperties p, LogSettings settings) {
    // With this option, a follower counts entries as present that are only queued. A heartbeat can
    // then commit old entries that the queued ones are about to replace.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(p, false);
    // Each commit would append and sync another entry.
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
    // Ratis counts only entries, so LogRetention decides what the log deletes, and when.
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, false);
    RaftServerConfigKeys.Log.setPurgeGap(p, 1);
    RaftServerConfigKeys.Write.setElementLimit(p, QUEUE_ELEMENTS);
    RaftServerConfigKeys.Write.setByteLimit(p, QUEUE_BYTES);
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, MAX_APPEND);
    RaftServerConfigKeys.Log.Appender.setBufferElementLimit(p, QUEUE_ELEMENTS);
    // Each rejection makes the leader go back and send entries again. With several requests in
    // flight, these duplicates are rejected in turn, and under load the follower never catches up.
    GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(p, 1);
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(p, "10ms,20,250ms,2000000000");
    // One request in flight already collects the entries that arrive meanwhile.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(p, TimeDuration.ZERO);
    // The leader only notifies a member that is behind the log. That member fetches the state.
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(p, false);
  }

  private static TimeDuration time(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
