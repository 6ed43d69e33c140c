package toystore.pages.stream;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The events that one client has not received yet. The queues of all clients share the same encoded
 * bytes. A queue never blocks its producers: if the client does not keep up, the queue ends, and
 * with it the client's stream.
 */
final class EventQueue implements AutoCloseable {
  /** The reason why a stream ends. The client receives this object as the last event. */
  record End(String code, String message) {
    static final End SLOW =
        new End("slow", "this client did not read fast enough; open the stream again to continue");
    static final End STOPPING = new End("stopping", "this front end stops; open the stream again");
    static final End ARCHIVED =
        new End("archived", "the next order for this client was archived in the meantime");
    static final End RESTORED =
        new End("restored", "the store was restored; open the stream again to learn what is lost");
  }

  /**
   * The divisor for the queue size that ends the wait in {@link #gather}. The wait ends as soon as
   * the queue contains more than a quarter of {@code maxBytes}.
   */
  private static final int GATHERED_PART = 4;

  private final int maxBytes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private List<EventMemory.Events> events = new ArrayList<>();

  /**
   * The events that the last call of {@link #take} returned. They occupy memory until they have
   * been sent.
   */
  private List<EventMemory.Events> taken = List.of();

  private long bytes;
  private @Nullable End end;

  /**
   * Creates an empty queue.
   *
   * @param maxBytes if more bytes than this wait when another event arrives, the queue ends. A
   *     single event may be larger
   */
  EventQueue(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Adds events. Does not block. Ignores the events if the queue has ended. */
  void offer(EventMemory.Events added) {
    lock.lock();
    try {
      if (end != null) {
        return;
      }
      if (bytes > maxBytes) {
        // The client is too slow. Drop the queued events, and accept no later events. The events
        // that the client has received then have no gap, so it can resume after the last of them.
        events.forEach(EventMemory.Events::release);
        events.clear();
        end = End.SLOW;
      } else {
        added.hold();
        events.add(added);
        bytes += added.encoded().length;
      }
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Ends the queue. The client still receives the events that are already queued. */
  void end(End reason) {
    lock.lock();
    try {
      if (end == null) {
        end = reason;
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the reason why the queue has ended, or null if it has not ended. */
  @Nullable End ended() {
    lock.lock();
    try {
      return end;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Releases the memory of the events that were sent. Then waits for the given time, so that new
   * events accumulate and can be sent together. Returns early if many events are queued or the
   * queue has ended.
   */
  void gather(Duration time) throws InterruptedException {
    long nanos = time.toNanos();
    lock.lockInterruptibly();
    try {
      releaseTaken();
      while (end == null && bytes <= maxBytes / GATHERED_PART && nanos > 0) {
        nanos = changed.awaitNanos(nanos);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for events, and removes all that are in the queue. Call this method only after the events
   * of the previous call have been sent.
   *
   * @return the events, or an empty list if the time has passed or the queue has ended
   */
  List<byte[]> take(Duration timeout) throws InterruptedException {
    long nanos = timeout.toNanos();
    lock.lockInterruptibly();
    try {
      releaseTaken();
      while (events.isEmpty() && end == null && nanos > 0) {
        nanos = changed.awaitNanos(nanos);
      }
      taken = events;
      events = new ArrayList<>();
      bytes = 0;
      return taken.stream().map(EventMemory.Events::encoded).toList();
    } finally {
      lock.unlock();
    }
  }

  /** Releases the memory of all events, after the connection to the client has ended. */
  @Override
  public void close() {
    end(End.SLOW);
    lock.lock();
    try {
      releaseTaken();
      events.forEach(EventMemory.Events::release);
      events = new ArrayList<>();
    } finally {
      lock.unlock();
    }
  }

  private void releaseTaken() {
    taken.forEach(EventMemory.Events::release);
    taken = List.of();
  }
}
