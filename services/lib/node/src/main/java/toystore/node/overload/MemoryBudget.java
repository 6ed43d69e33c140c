package toystore.node.overload;

import java.util.concurrent.Callable;
import toystore.node.failure.OverloadedException;

/**
 * Limits the memory for one kind of long data, such as request bodies or responses, to a sixteenth
 * of the heap. Without this limit, any client could announce long bodies on thousands of
 * connections and never send them, or ask for long answers and never read them.
 */
public final class MemoryBudget {
  /**
   * The maximum length, in bytes, of a message or body that needs no reservation. The heap that
   * {@code ConnectionLimit} plans for each connection is large enough for a message of this length.
   */
  public static final int SHORT_BYTES = 4 << 10;

  /**
   * The size, in bytes, above which a reservation is large. Large reservations may fill the budget
   * only up to three quarters, so that the last quarter stays available for shorter data.
   */
  private static final int MEDIUM_BYTES = 64 << 10;

  private static final int HEAP_PART = 16;

  /** For request bodies. */
  public static final MemoryBudget RECEIVING = new MemoryBudget();

  /**
   * For messages from other nodes. Usually this is the same budget as {@link #RECEIVING}. If
   * replicas run in one process with a front end, it is a separate budget, so that slow clients of
   * the front end cannot use up the memory for the replicas' messages.
   */
  public static final MemoryBudget MESSAGES =
      ofMessages(Runtime.getRuntime().maxMemory() - ClientHeap.bytes());

  /** For answers to clients. */
  public static final MemoryBudget SENDING = new MemoryBudget();

  private final long maxBytes;
  private long used;

  public MemoryBudget() {
    this(ClientHeap.bytes() / HEAP_PART);
  }

  MemoryBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  private static MemoryBudget ofMessages(long heapOfReplicas) {
    return heapOfReplicas > 0 ? new MemoryBudget(heapOfReplicas / HEAP_PART) : RECEIVING;
  }

  /**
   * Reserves memory.
   *
   * @return whether the memory was reserved; false if too little memory is free
   */
  public boolean tryReserve(int bytes) {
    return bytes <= SHORT_BYTES || add(bytes, bytes > MEDIUM_BYTES ? maxBytes / 4 * 3 : maxBytes);
  }

  /**
   * Returns the number of bytes to reserve for data that is already in memory: its length, but at
   * most half of the budget. Without this cap, a response that lists many products of the maximum
   * size could exceed the budget of a small heap, and could never be sent. The budget has room for
   * only one capped reservation at a time.
   */
  public int capped(int bytes) {
    return (int) Math.min(bytes, maxBytes / 2);
  }

  public void release(int bytes) {
    var _ = bytes <= SHORT_BYTES || add(-bytes, Long.MAX_VALUE);
  }

  private synchronized boolean add(int bytes, long limit) {
    boolean fits = used + bytes <= limit;
    used += fits ? bytes : 0;
    return fits;
  }

  /**
   * Reserves memory, runs the work, and then releases the memory.
   *
   * @throws OverloadedException with {@code refusal} as its message if too little memory is free
   */
  public <T> T during(int bytes, String refusal, Callable<T> work) throws Exception {
    if (!tryReserve(bytes)) {
      throw new OverloadedException(refusal);
    }
    try {
      return work.call();
    } finally {
      release(bytes);
    }
  }
}
