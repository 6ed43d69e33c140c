package toystore.db.log;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Decides when a member deletes old entries, so that its Raft log is bounded in entries and in
 * bytes (see {@link LogSettings}). Deletes only entries whose changes the state machine has made
 * durable. Thread-safe.
 */
public final class LogRetention {
  private static final System.Logger LOG = System.getLogger(LogRetention.class.getName());

  /**
   * The smallest size that is assumed for an entry when the log is compared with its limit in
   * bytes. A smaller entry counts as this size, so the limit in bytes also limits the number of
   * entries. That is needed because each engine uses heap memory for each entry, in an index of its
   * log.
   */
  public static final int MIN_ENTRY_BYTES = 1 << 10;

  /**
   * How many times the size of the log is measured while the member applies {@link
   * LogSettings#maxBytes} bytes of entries.
   */
  private static final int MEASUREMENTS = 32;

  /** The indexes of the first and the last entry in one file of a log, and the size of the file. */
  public record Extent(long first, long last, long bytes) {}

  /** The files of a running member's log. */
  public interface Segments {
    /** Returns the extents of all files, oldest first. */
    List<Extent> extents();

    /** Deletes each completed file that contains no entry after {@code upToIndex}. */
    void purge(long upToIndex);
  }

  private final LogSettings settings;
  private final Segments segments;
  private final Supplier<CompletableFuture<LogPosition>> persist;
  private final AtomicBoolean deleting = new AtomicBoolean();

  /**
   * The number of bytes that the member can still apply before the size of the log is measured
   * again. Starts at 0, because the log may already be too large when the member starts.
   */
  private final AtomicLong bytesUntilMeasurement = new AtomicLong();

  private volatile long countedFrom;
  private volatile long durableIndex = -1;

  /**
   * Creates the retention policy of a member that has just started and has not applied an entry
   * since its start.
   *
   * @param persist makes the changes of all applied entries durable, and supplies the position of
   *     the last durable entry; see {@link ReplicatedState#persist}
   * @param appliedIndex the index of the last entry whose changes the state machine contains
   */
  public LogRetention(
      LogSettings settings,
      Segments segments,
      Supplier<CompletableFuture<LogPosition>> persist,
      long appliedIndex) {
    this.settings = settings;
    this.segments = segments;
    this.persist = persist;
    this.countedFrom = appliedIndex;
  }

  /**
   * Finds the old files that exceed the log's limit in bytes. A file exceeds the limit if the newer
   * files together already have at least {@code maxBytes} bytes.
   *
   * @param extents all files, oldest first
   * @param appliedIndex the index of the last applied entry. A file that contains a later entry is
   *     always kept
   * @return the index of the last entry in the excess files, or -1 if the log keeps all files
   */
  public static long excess(List<Extent> extents, long maxBytes, long appliedIndex) {
    long later = 0;
    for (Extent extent : extents.reversed()) {
      if (later >= maxBytes && extent.last() <= appliedIndex) {
        return extent.last();
      }
      long entries = extent.last() - extent.first() + 1;
      // A file without entries counts as 0 bytes, because its size is only preallocated space.
      // Otherwise a new, empty file could reach the limit by itself, and the file with the newest
      // entries would be deleted.
      later += entries <= 0 ? 0 : Math.max(extent.bytes(), entries * MIN_ENTRY_BYTES);
    }
    return -1;
  }

  /** Notes that the member has applied an entry of this size. */
  public void applied(int bytes) {
    bytesUntilMeasurement.addAndGet(-Math.max(bytes, MIN_ENTRY_BYTES));
  }

  /**
   * Deletes old entries if the log has reached its limit in entries or in bytes. If necessary,
   * first asks the state machine to make its changes durable.
   */
  public void deleteIfDue(long appliedIndex) {
    boolean manyEntries = appliedIndex - countedFrom >= settings.snapshotEntries();
    if ((!manyEntries && bytesUntilMeasurement.get() > 0) || deleting.getAndSet(true)) {
      return;
    }
    bytesUntilMeasurement.set(settings.maxBytes() / MEASUREMENTS);
    if (manyEntries) {
      countedFrom = appliedIndex;
    }
    long excess = excess(segments.extents(), settings.maxBytes(), appliedIndex);
    CompletableFuture<Long> durable =
        manyEntries || excess > durableIndex
            ? persist.get().thenApply(LogPosition::index)
            : CompletableFuture.completedFuture(durableIndex);
    durable
        // Delete no entry after appliedIndex, even if the state machine reports a higher durable
        // index. This happens when the state machine has just fetched later changes from another
        // member. Until the engine learns of that fetch, it still expects to read and apply the
        // entries after appliedIndex.
        .thenAccept(index -> delete(Math.min(index, appliedIndex), excess))
        .whenComplete((_, e) -> {
          if (e != null) {
            LOG.log(Level.WARNING, "old entries of the Raft log could not be deleted", e);
          }
          deleting.set(false);
        });
  }

  private void delete(long durable, long excess) {
    durableIndex = durable;
    long upTo = Math.max(durable - settings.preserveEntries(), Math.min(excess, durable));
    if (upTo >= 0) {
      segments.purge(upTo);
    }
  }
}
