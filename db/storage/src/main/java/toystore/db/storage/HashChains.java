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
 * A list of hashes that finds the positions of a hash, with five bytes outside the heap for each
 * position. It is a series of hash tables of one size, so it grows without moving anything.
 * Thread-safe.
 *
 * <p>The low 17 bits of a hash choose a bucket, and the next 12 are its <i>tag</i>. Each position
 * has a <i>link</i>: its tag, and the previous position of the same bucket. The first position of a
 * bucket links to itself. A bucket has its last position and a Bloom filter of its tags, so that
 * most searches follow no link.
 */
final class HashChains {
  private static final int OFFSET_BITS = 20;
  static final int TABLE_POSITIONS = 1 << OFFSET_BITS;
  private static final int OFFSET_MASK = TABLE_POSITIONS - 1;
  private static final int BUCKET_BITS = 17;
  private static final int BUCKETS = 1 << BUCKET_BITS;
  private static final int TAG_BITS = Integer.SIZE - OFFSET_BITS;
  private static final int FILTER_BITS = Long.SIZE - OFFSET_BITS;

  /** The bits of a hash that count. Two ids in a full table share them once in 512 searches. */
  static final int HASH_MASK = (1 << (BUCKET_BITS + TAG_BITS)) - 1;

  private static final Cleaner CLEANER = Cleaner.create();

  private record Table(LongBuffer buckets, IntBuffer links) {}

  /** The JVM would limit direct buffers and an automatic arena to the size of the heap. */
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

  /** The first positions of a hash from a position on, at most {@code limit}, ascending. */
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
