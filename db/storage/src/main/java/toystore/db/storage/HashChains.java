package toystore.db.storage;

import java.lang.foreign.Arena;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * An append-only list of hashes that can quickly find the positions at which a given hash occurs.
 * It needs five bytes of off-heap memory for each position. The list consists of a series of hash
 * tables of the same fixed size, so it grows without rehashing. Thread-safe.
 *
 * <p>The low 17 bits of a hash select a bucket, and the next 12 bits are the hash's <i>tag</i>. For
 * each position, a table stores a <i>link</i>, which consists of the tag and the previous position
 * in the same bucket. The first position in a bucket links to itself. For each bucket, the table
 * stores the last position and a Bloom filter of the bucket's tags. Because of this filter, most
 * searches need not follow any link.
 */
final class HashChains {
  private static final int OFFSET_BITS = 20;
  static final int TABLE_POSITIONS = 1 << OFFSET_BITS;
  private static final int OFFSET_MASK = TABLE_POSITIONS - 1;
  private static final int BUCKET_BITS = 17;
  private static final int BUCKETS = 1 << BUCKET_BITS;
  private static final int TAG_BITS = Integer.SIZE - OFFSET_BITS;
  private static final int FILTER_BITS = Long.SIZE - OFFSET_BITS;

  /**
   * Selects the 29 bits of a hash that this class uses. In a full table, one search in 512 finds an
   * unrelated entry with the same 29 bits.
   */
  static final int HASH_MASK = (1 << (BUCKET_BITS + TAG_BITS)) - 1;

  private static final Cleaner CLEANER = Cleaner.create();

  private record Table(LongBuffer buckets, IntBuffer links) {}

  /**
   * The arena that provides the off-heap memory of the tables. It is a shared arena, because the
   * JVM does not limit the memory of this kind of arena. With direct buffers or an automatic arena,
   * the tables could use at most as much memory as the maximum heap size.
   */
  private final Arena arena = Arena.ofShared();

  private final List<Table> tables = new ArrayList<>();
  private long size;

  HashChains() {
    CLEANER.register(this, arena::close);
  }

  synchronized long size() {
    return size;
  }

  /** Appends the remaining hashes of a buffer. */
  synchronized void addAll(IntBuffer hashes) {
    while (hashes.hasRemaining()) {
      int offset = (int) (size & OFFSET_MASK);
      if (offset == 0) {
        tables.add(
            new Table(
                allocate(BUCKETS * Long.BYTES).asLongBuffer(),
                allocate(TABLE_POSITIONS * Integer.BYTES).asIntBuffer()));
      }
      Table table = tables.getLast();
      int hash = hashes.get();
      long bucket = table.buckets().get(hash & (BUCKETS - 1));
      int previous = bucket == 0 ? offset : (int) (bucket & OFFSET_MASK);
      table.links().put(offset, tag(hash) << OFFSET_BITS | previous);
      table.buckets().put(hash & (BUCKETS - 1), (bucket & ~OFFSET_MASK) | filter(hash) | offset);
      size++;
    }
  }

  private ByteBuffer allocate(int bytes) {
    return arena.allocate(bytes, Long.BYTES).asByteBuffer().order(ByteOrder.nativeOrder());
  }

  /**
   * Returns the first {@code limit} positions at or after {@code from} that contain the hash, in
   * ascending order.
   */
  synchronized List<Long> positions(int hash, long from, int limit) {
    List<Long> found = new ArrayList<>();
    long filter = filter(hash);
    for (int i = (int) (from >> OFFSET_BITS); i < tables.size() && found.size() < limit; i++) {
      Table table = tables.get(i);
      long bucket = table.buckets().get(hash & (BUCKETS - 1));
      if ((bucket & filter) == filter) {
        long first = (long) i << OFFSET_BITS;
        Deque<Long> earliest = new ArrayDeque<>();
        int offset = (int) (bucket & OFFSET_MASK);
        while (first + offset >= from) {
          int link = table.links().get(offset);
          if (link >>> OFFSET_BITS == tag(hash)) {
            earliest.addFirst(first + offset);
            if (found.size() + earliest.size() > limit) {
              earliest.removeLast();
            }
          }
          if ((link & OFFSET_MASK) == offset) {
            break;
          }
          offset = link & OFFSET_MASK;
        }
        found.addAll(earliest);
      }
    }
    return found;
  }

  private static int tag(int hash) {
    return (hash & HASH_MASK) >>> BUCKET_BITS;
  }

  private static long filter(int hash) {
    int tag = tag(hash);
    return (1L << (tag % FILTER_BITS) | 1L << (tag / FILTER_BITS % FILTER_BITS)) << OFFSET_BITS;
  }
}
