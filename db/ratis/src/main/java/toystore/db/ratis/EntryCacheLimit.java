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
 * Bounds the log entries that Ratis has in the heap. In Ratis 3.3.1, their number can grow with the
 * log for three reasons:
 *
 * <ul>
 *   <li>After a start, the cache evicts no replayed segment until Ratis has completed a new one.
 *   <li>While a member lags, the cache evicts only one segment at a time, however many were added.
 *   <li>A follower has a transaction with the whole entry for each entry that it has not applied.
 * </ul>
 *
 * <p>Ratis has no public methods for this, so this class uses reflection. Thread-safe.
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

  /** Notes that these entries pass through the cache, and evicts segments if it is too large. */
  void used(List<LogEntryProto> entries) {
    long bytes = 0;
    for (LogEntryProto entry : entries) {
      bytes += Math.max(entry.getSerializedSize(), LogRetention.MIN_ENTRY_BYTES);
    }
    if (uncheckedBytes.addAndGet(bytes) >= CHECK_BYTES) {
      uncheckedBytes.set(0);
      // Ratis creates a missing transaction when it applies the entry. The transactions of a
      // leader's own submissions are not in this map.
      transactions.clear();
      evict();
    }
  }

  /**
   * Ends Ratis' own thread that evicts segments. Call this before the log closes: Ratis then waits
   * for this thread, and holds the lock for which the thread may be waiting (RATIS-2719).
   */
  static void stopEviction(RaftLog log) {
    ((AwaitToRun) field(log, "cacheEviction")).close();
  }

  private void evict() {
    SegmentedRaftLog log = (SegmentedRaftLog) files.division().getRaftLog();
    DivisionInfo info = files.division().getInfo();
    // Ratis can load a segment again only if the file has its final name. A segment that ends
    // before a committed entry is never truncated, so it keeps this name.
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
