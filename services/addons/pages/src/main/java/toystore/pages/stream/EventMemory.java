package toystore.pages.stream;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for unsent events. It counts the bytes of each event that at least one client
 * has yet to receive. Clients that read slowly keep these events in memory.
 */
final class EventMemory {
  private final long maxBytes;
  private final AtomicLong bytes = new AtomicLong();

  /**
   * Creates a budget with no bytes in use.
   *
   * @param maxBytes the budget. If the events occupy more bytes than this, the front end has to end
   *     the streams of slow clients
   */
  EventMemory(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Reference-counted encoded events, which the queues of any number of clients can share. Their
   * bytes are charged to the budget once, from the first call of {@link #hold} until each holder
   * has called {@link #release}.
   */
  final class Events {
    private final byte[] encoded;
    private final AtomicInteger holders = new AtomicInteger();

    private Events(byte[] encoded) {
      this.encoded = encoded;
    }

    byte[] encoded() {
      return encoded;
    }

    void hold() {
      if (holders.getAndIncrement() == 0) {
        bytes.addAndGet(encoded.length);
      }
    }

    void release() {
      if (holders.decrementAndGet() == 0) {
        bytes.addAndGet(-encoded.length);
      }
    }
  }

  Events events(byte[] encoded) {
    return new Events(encoded);
  }

  boolean isFull() {
    return bytes.get() > maxBytes;
  }
}
