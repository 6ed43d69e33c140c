package toystore.pages.stream;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes of all events that have not been sent to all their clients. Clients that read
 * slowly keep these events in memory.
 */
final class EventMemory {
  private final long maxBytes;
  private final AtomicLong bytes = new AtomicLong();

  /**
   * Creates a counter that begins at 0.
   *
   * @param maxBytes if the events occupy more bytes than this, streams have to end
   */
  EventMemory(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Encoded events, to which the queues of any number of clients can refer. The events count once,
   * from the first call of {@link #hold} until each holder has called {@link #release}.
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
