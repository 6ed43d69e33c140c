package toystore.pages.stream;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import toystore.internal.http.ApiException;

/**
 * Sends every new order to any number of clients. One thread polls the order replicas, and only
 * while there is at least one client. Because the orders come from the replicas, the clients also
 * get the orders that were placed through other front ends.
 */
final class OrderBroadcaster implements AutoCloseable {
  /** Reads the orders after a given order number. */
  @FunctionalInterface
  interface OrderSource {
    /**
     * Reads a page of orders.
     *
     * @return the consecutive orders after the order number {@code after}; fewer than the limit
     *     only if there are no more
     */
    OrderEvents read(long after, int limit) throws Exception;
  }

  /** The largest number of orders that are requested at once. */
  static final int PAGE = 1_000;

  private static final class Subscriber {
    final EventQueue queue;
    long last;

    Subscriber(EventQueue queue, long last) {
      this.queue = queue;
      this.last = last;
    }
  }

  private final EventMemory memory;
  private final OrderSource source;
  private final Poller poller;
  private final List<Subscriber> subscribers = new ArrayList<>();

  /** The number of the last order that has been read. The next poll continues after it. */
  private long last;

  OrderBroadcaster(Duration interval, EventMemory memory, OrderSource source) {
    this.memory = memory;
    this.source = source;
    this.poller = new Poller("orders", interval, this::isNeeded, this::poll);
  }

  private synchronized boolean isNeeded() {
    return !subscribers.isEmpty();
  }

  /**
   * Adds a client.
   *
   * @param position the number of the last order that the client has
   * @return the order number after which the client's queue gets all orders. The caller must itself
   *     send the client the orders after {@code position}, up to and including this number
   */
  long join(EventQueue queue, long position) {
    long from;
    synchronized (this) {
      // If no live stream is left, continue from the new client's position. Ended streams are
      // ignored, because their positions can date from before a restore.
      if (subscribers.stream().allMatch(subscriber -> subscriber.queue.ended() != null)) {
        subscribers.clear();
        last = position;
      }
      from = Math.max(position, last);
      subscribers.add(new Subscriber(queue, from));
    }
    poller.wake();
    return from;
  }

  synchronized void leave(EventQueue queue) {
    subscribers.removeIf(subscriber -> subscriber.queue.equals(queue));
  }

  private boolean poll() throws Exception {
    long after;
    synchronized (this) {
      after = last;
    }
    OrderEvents orders;
    try {
      orders = source.read(after, PAGE);
    } catch (ApiException e) {
      if (e.status() != 410) {
        throw e;
      }
      endSubscribersUpTo(after);
      return true;
    }
    synchronized (this) {
      if (last != after) {
        // During the read, all clients left and a new client reset the position. Discard the page,
        // and poll again at once.
        return true;
      }
      last = orders.last();
      EventMemory.Events all = memory.events(orders.bytes());
      for (Subscriber subscriber : subscribers) {
        // A client can already have some or all of these orders, because it read existing orders
        // separately before it joined.
        if (subscriber.last < last) {
          subscriber.queue.offer(
              subscriber.last == after ? all : memory.events(orders.after(subscriber.last)));
          subscriber.last = last;
        }
      }
    }
    return orders.count() == PAGE;
  }

  /** Ends the streams whose next order is archived, and continues with the other streams. */
  private synchronized void endSubscribersUpTo(long position) {
    for (Subscriber subscriber : subscribers) {
      if (subscriber.last <= position) {
        subscriber.queue.end(EventQueue.End.ARCHIVED);
      }
    }
    subscribers.removeIf(subscriber -> subscriber.last <= position);
    last = subscribers.stream().mapToLong(subscriber -> subscriber.last).min().orElse(last);
  }

  @Override
  public void close() {
    poller.close();
  }
}
