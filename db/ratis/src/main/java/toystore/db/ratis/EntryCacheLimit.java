package toystore.db.ratis;

import static toystore.db.ratis.RatisInternals.field;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogCache;
import org.apache.ratis.util.AwaitToRun;
import toystore.db.log.LogRetention;

/**
 * Limits the number of log entries that Ratis keeps in the heap. In Ratis 3.3.1, this number can
 * grow with the Raft log for three reasons:
 *
 * <ul>
 *   <li>After a start, the cache keeps all segments that were replayed until Ratis has completed a
 *       new segment.
 *   <li>While a member lags, the cache evicts only one segment at a time, however many segments
 *       were added.
 *   <li>For each entry that a follower has not applied yet, it keeps a transaction object that
 *       contains the whole entry.
 * </ul>
 *
 * <p>Ratis has no public methods that free this memory, so this class uses reflection. Thread-safe.
 */
final class EntryCacheLimit {
  private static final int CHECK_BYTES = 1 << 20;
  private static final Method CACHE = method(SegmentedRaftLog.class, "getRaftLogCache");
  private static final Method IS_FULL = method(SegmentedRaftLogCache.class, "shouldEvict");
  private static final Method EVICT =
      method(SegmentedRaftLogCache.class, "evictCache", long[].class, long.class, long.class);

  private final Map<?, ?> transactions;
  private final RatisLogFiles files;
  private final AtomicLong uncheckedBytes = new AtomicLong();

  EntryCacheLimit(RatisLogFiles files) {
    this.files = files;
    this.transactions =
        (Map<?, ?>) field(field(files.division(), "transactionManager"), "contexts");
  }

  private static Method method(Class<?> owner, String name, Class<?>... parameters) {
    try {
      Method method = owner.getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException e) {
      throw new LinkageError("this version of Ratis has another cache of log entries", e);
    }
  }

  /**
   * Counts the bytes of entries that this member has received, sent or applied. After every {@link
   * #CHECK_BYTES} bytes, drops the transaction objects, and evicts segments if the cache is too
   * large.
   */
  void used(List<LogEntryProto> entries) {
    long bytes = 0;
    for (LogEntryProto entry : entries) {
      bytes += Math.max(entry.getSerializedSize(), LogRetention.MIN_ENTRY_BYTES);
    }
    if (uncheckedBytes.addAndGet(bytes) >= CHECK_BYTES) {
      uncheckedBytes.set(0);
      // Clearing the map is safe: if the transaction of an entry is missing, Ratis creates it when
      // it applies the entry. The transactions of commands that were submitted on this leader are
      // not in this map.
      transactions.clear();
      evict();
    }
  }

  /**
   * Stops the thread with which Ratis evicts segments. Must be called before the Raft log is
   * closed, to avoid a deadlock (RATIS-2719): while Ratis closes the log, it waits for that thread
   * and holds a lock that the thread may need.
   */
  static void stopEviction(RaftLog log) {
    ((AwaitToRun) field(log, "cacheEviction")).close();
  }

  private void evict() {
    SegmentedRaftLog log = (SegmentedRaftLog) files.division().getRaftLog();
    DivisionInfo info = files.division().getInfo();
    // Closing or truncating a segment renames its file, and Ratis cannot reload an evicted segment
    // while that rename is pending. So evict only segments whose files already have their final
    // names. These are the closed files that end before the commit index, because committed entries
    // are never truncated.
    long committed = log.getLastCommittedIndex();
    List<RatisSegment.Name> complete =
        files.names().stream().filter(name -> !name.open() && name.last() < committed).toList();
    try (var _ = log.writeLock()) {
      Object cache = CACHE.invoke(log);
      for (int i = 0; i < complete.size() && (boolean) IS_FULL.invoke(cache); i++) {
        EVICT.invoke(
            cache,
            info.getFollowerNextIndices(),
            complete.getLast().last(),
            info.getLastAppliedIndex());
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Ratis cannot evict entries from its cache", e);
    }
  }
}
