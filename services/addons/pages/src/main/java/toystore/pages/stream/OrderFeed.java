package toystore.pages.stream;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import toystore.protocol.api.ApiException;

/**
 * Sends every new order to any number of clients. One thread reads the orders of all front ends
 * from the order replicas, and only while a client needs them.
 */
final class OrderFeed implements AutoCloseable {
  /** Reads the orders that follow a number. */
  @FunctionalInterface
  interface OrderSource {
    /**
     * Reads a page of orders.
     *
     * @return the orders after the number, without a gap; fewer than the limit only if there are no
     *     more
     */
    OrderEvents read(long after, int limit) throws Exception;
  }

  /** The largest number of orders that this feed requests at once. */
  static final int PAGE = 1_000;

  private static final class Follower {
    final EventQueue queue;
    long last;

    Follower(EventQueue queue, long last) {
      this.queue = queue;
      this.last = last;
    }
  }

  private final EventMemory memory;
  private final OrderSource source;
  private final Poller poller;
  private final List<Follower> followers = new ArrayList<>();

  /** The number of the last order that this feed has read. */
  private long last;

  OrderFeed(Duration interval, EventMemory memory, OrderSource source) {
    this.memory = memory;
    this.source = source;
    this.poller = new Poller("orders", interval, this::isNeeded, this::poll);
  }

  private synchronized boolean isNeeded() {
    return !followers.isEmpty();
  }

  /**
   * Adds a client.
   *
   * @param position the number of the last order that the client has
   * @return the client gets all orders after this number through its queue. The client itself must
   *     read the orders between its position and this number
   */
  long join(EventQueue queue, long position) {
    long from;
    synchronized (this) {
      // The position of an ended stream can be from before a restore.
      if (followers.stream().allMatch(follower -> follower.queue.ended() != null)) {
        followers.clear();
        last = position;
      }
      from = Math.max(position, last);
      followers.add(new Follower(queue, from));
    }
    poller.wake();
    return from;
  }

  synchronized void leave(EventQueue queue) {
    followers.removeIf(follower -> follower.queue.equals(queue));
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
      endFollowersUpTo(after);
      return true;
    }
    synchronized (this) {
      if (last != after) {
        // All clients have left in the meantime, and another one has come.
        return true;
      }
      last = orders.last();
      EventMemory.Events all = memory.events(orders.bytes());
      for (Follower follower : followers) {
        // A client can be ahead of this feed, because it has read orders itself.
        if (follower.last < last) {
          follower.queue.offer(
              follower.last == after ? all : memory.events(orders.after(follower.last)));
          follower.last = last;
        }
      }
    }
    return orders.count() == PAGE;
  }

  /** Ends the streams whose next order is archived, and continues with the other streams. */
  private synchronized void endFollowersUpTo(long position) {
    for (Follower follower : followers) {
      if (follower.last <= position) {
        follower.queue.end(EventQueue.End.ARCHIVED);
      }
    }
    followers.removeIf(follower -> follower.last <= position);
    last = followers.stream().mapToLong(follower -> follower.last).min().orElse(last);
  }

  @Override
  public void close() {
    poller.close();
  }
}
