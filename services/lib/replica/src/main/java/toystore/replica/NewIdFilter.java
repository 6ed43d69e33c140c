package toystore.replica;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import toystore.db.storage.Database;
import toystore.db.storage.Sql;
import toystore.internal.id.Uuids;

/**
 * Recognizes ids that the log does not contain yet, without a query to the H2 file. Nearly all ids
 * in log entries are new, and a query that finds no row costs as much as a query that finds a row.
 *
 * <p>A time-ordered id (UUIDv7) contains the time of its creation. The filter covers a range of
 * creation times: every id in the log with a creation time in this range is also in memory. An id
 * with a creation time in the range is therefore new if it is not in memory. The filter is correct
 * even if the clocks of the nodes that create ids disagree. For an id outside of the range, or for
 * a UUID that is not time-ordered, the caller must query the H2 file.
 *
 * <p>The filter keeps one number for each id, in a sorted array. It keeps no objects, because the
 * garbage collector would copy each of them several times. Thread-safe.
 */
public final class NewIdFilter {
  private static final int VERSION = 7;

  /** The end of the range of creation times: the beginning of the year 2100. */
  private static final long END_MS = 4_102_444_800_000L;

  /** The maximum number of ids that one query reads from the H2 file. */
  private static final int PAGE = 1_000;

  /** Reads ids from the H2 file in descending order. */
  @FunctionalInterface
  public interface DescendingIds {
    /** Returns up to {@code limit} ids: the largest that are not greater than {@code id}. */
    List<UUID> upTo(UUID id, int limit);
  }

  /**
   * Returns a reader for the ids in an indexed column. The reader uses the database connection that
   * is reserved for the thread that applies log entries.
   */
  public static DescendingIds in(Database database, String table, String column) {
    String query =
        "SELECT %2$s FROM %1$s WHERE %2$s <= ? ORDER BY %2$s DESC LIMIT ?".formatted(table, column);
    return (id, limit) ->
        database.readForLog(connection ->
            Sql.list(connection, query, row -> row.getObject(1, UUID.class), id, limit));
  }

  /**
   * The first {@link #size} elements are the fingerprints ({@link #fingerprint}) of the ids in
   * memory, in ascending order.
   */
  private final long[] fingerprints;

  private int size;

  /** The range of creation times begins after this time, in milliseconds since 1970. */
  private long aboveMs = -1;

  private NewIdFilter(int capacity) {
    this.fingerprints = new long[capacity];
  }

  /**
   * Creates a filter for the ids in an H2 file, and loads the largest ids into memory.
   *
   * <p>The covered range of creation times begins after the smallest loaded id. Loading nothing and
   * beginning after the largest id would not work well: if that id came from a clock that was far
   * ahead, all ids from correct clocks would be outside of the range for a long time.
   *
   * @param capacity the maximum number of ids in memory
   */
  public static NewIdFilter beyond(DescendingIds file, int capacity) {
    NewIdFilter filter = new NewIdFilter(capacity);
    filter.load(file, (capacity + 1) / 2);
    Arrays.sort(filter.fingerprints, 0, filter.size);
    return filter;
  }

  /** Loads the largest UUIDv7 ids of the file, and skips ids of other UUID versions. */
  private void load(DescendingIds file, int wanted) {
    UUID next = Uuids.smallestAt(END_MS);
    while (true) {
      List<UUID> page = file.upTo(next, PAGE);
      for (UUID id : page) {
        if (id.version() == VERSION) {
          fingerprints[size++] = fingerprint(id);
          if (size >= wanted) {
            aboveMs = timeMs(id);
            return;
          }
        }
      }
      if (page.size() < PAGE) {
        return;
      }
      next = page.getLast();
    }
  }

  private static long timeMs(UUID id) {
    return id.getMostSignificantBits() >>> 16;
  }

  private boolean isInRange(UUID id) {
    long timeMs = timeMs(id);
    return id.version() == VERSION && timeMs > aboveMs && timeMs < END_MS;
  }

  /**
   * Returns the fingerprint of an id: its creation time, followed by 16 bits of its hash code. If a
   * new id has the same fingerprint as a known id, the only effect is that the caller makes an
   * unnecessary query.
   */
  private static long fingerprint(UUID id) {
    return (timeMs(id) << 16) | (id.hashCode() & 0xffff);
  }

  /** Adds an id. {@link #isNew} returns false for this id from then on. */
  public synchronized void add(UUID id) {
    if (size == fingerprints.length) {
      forgetOlderHalf();
    }
    long fingerprint = fingerprint(id);
    int position = -search(fingerprint) - 1;
    if (position >= 0 && isInRange(id)) {
      System.arraycopy(fingerprints, position, fingerprints, position + 1, size - position);
      fingerprints[position] = fingerprint;
      size++;
    }
  }

  private void forgetOlderHalf() {
    int forgotten = (size + 1) / 2;
    aboveMs = fingerprints[forgotten - 1] >>> 16;
    size -= forgotten;
    System.arraycopy(fingerprints, forgotten, fingerprints, 0, size);
  }

  private int search(long fingerprint) {
    return Arrays.binarySearch(fingerprints, 0, size, fingerprint);
  }

  /**
   * Whether the id is certainly new: the id was never added, and the H2 file does not contain it.
   * If the result is false, the id can still be new.
   */
  public synchronized boolean isNew(UUID id) {
    return isInRange(id) && search(fingerprint(id)) < 0;
  }
}
