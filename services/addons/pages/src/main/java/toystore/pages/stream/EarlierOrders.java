package toystore.pages.stream;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.OrderView;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.protocol.api.Restore;

/**
 * Sends a client the orders that were placed before it opened its stream. The orders are read page
 * by page, separately for each client and at that client's speed.
 *
 * <p>A client's <em>position</em> is the number of the last order that it has received.
 */
final class EarlierOrders {
  private static final System.Logger LOG = System.getLogger(EarlierOrders.class.getName());

  /**
   * The largest number of pages that are read at the same time. After a restart of a front end, all
   * its clients resume together, and their reads must not slow down purchases.
   */
  private static final int MAX_READS = 2;

  private static final long RETRY_PAUSE_MS = 250;

  /** Waits until the memory budget for unsent events has room for another page. */
  @FunctionalInterface
  interface FreeMemory {
    void await() throws InterruptedException;
  }

  /** An upper bound that is greater than every order number, and so means "all existing orders". */
  private static final long UNTIL_NOW = Long.MAX_VALUE / 2;

  private final StreamSources sources;
  private final OrderView view;
  private final EventMemory memory;
  private final FreeMemory freeMemory;
  private final Semaphore reads = new Semaphore(MAX_READS, true);

  EarlierOrders(StreamSources sources, OrderView view, EventMemory memory, FreeMemory freeMemory) {
    this.view = view;
    this.sources = sources;
    this.memory = memory;
    this.freeMemory = freeMemory;
  }

  /**
   * Reads up to {@code limit} consecutive orders after the order number {@code after}. Returns
   * fewer only if there are no more orders.
   */
  OrderEvents read(long after, int limit) throws Exception {
    return OrderEvents.of(sources.read(view.page(after, limit, false)), after);
  }

  /**
   * Validates the position that a client has requested, and returns the position at which its
   * stream begins.
   *
   * @param position an order number, -1 for all orders that are not archived, or {@link
   *     StreamRequest#NEW_ORDERS}
   * @param restores the restores that may have lost the order at this position
   * @return the number of the order after which the stream begins, or -1 to begin with order 0
   * @throws ApiException with status 400 if there is no order with this number yet, and with status
   *     410 if the next order is archived
   */
  long check(long position, List<Restore> restores) throws Exception {
    if (position == -1) {
      JsonNode first = Json.tree(sources.read(view.page(null, 1, false))).path("data");
      return first.isEmpty() ? -1 : first.get(0).path("number").asLong() - 1;
    }
    JsonNode newest = Json.tree(sources.read(view.newest(1, false))).path("data");
    long last = newest.isEmpty() ? -1 : newest.get(0).path("number").asLong();
    if (position > last && !restores.isEmpty()) {
      // The client's position is beyond the store's last order, so the client must have read orders
      // that a restore has lost. Resume after the last order that the restore has kept.
      long kept = restores.getLast().firstOrder() - 1;
      var _ = read(kept, 1);
      return kept;
    }
    if (position > last) {
      throw ApiException.badRequest(
          "there is no order "
              + position
              + " yet; "
              + (last < 0 ? "the store has no orders" : "the last order is " + last));
    }
    if (position == StreamRequest.NEW_ORDERS) {
      return last;
    }
    var _ = read(position, 1);
    return position;
  }

  /**
   * Sends all existing orders after the order number {@code after}.
   *
   * @return the number of the last order that was sent
   */
  long sendUntilNow(OpenStream stream, long after) throws IOException, InterruptedException {
    return send(stream, after, UNTIL_NOW);
  }

  /**
   * Sends the orders after {@code after}, up to and including the existing order {@code last}.
   *
   * <p>Later orders may already wait in the stream's queue. If the stream ends before {@code last}
   * has been sent, this method discards the queued orders. Otherwise the client would resume after
   * the queued orders, and miss the orders in between.
   */
  void sendUntil(OpenStream stream, long after, long last)
      throws IOException, InterruptedException {
    if (send(stream, after, last) < last) {
      var _ = stream.queue().take(Duration.ZERO);
    }
  }

  private long send(OpenStream stream, long after, long last)
      throws IOException, InterruptedException {
    long position = after;
    while (position < last && stream.queue().ended() == null) {
      int limit = (int) Math.min(OrderBroadcaster.PAGE, last - position);
      OrderEvents page = page(stream, position, limit);
      if (page == null) {
        // No replica can answer now, for example during an election. Keep the connection alive, and
        // retry from the same position.
        stream.write(SseEvent.KEEP_ALIVE);
        Thread.sleep(RETRY_PAUSE_MS);
        continue;
      }
      if (page.count() > 0) {
        stream.write(memory.events(page.bytes()));
        position = page.last();
      }
      if (last == UNTIL_NOW && page.count() < limit) {
        return position;
      }
    }
    return position;
  }

  /**
   * Reads a page, or returns null if no order replica can answer now. If the page is archived, ends
   * the stream and returns null.
   */
  private @Nullable OrderEvents page(OpenStream stream, long after, int limit)
      throws InterruptedException {
    reads.acquire();
    try {
      freeMemory.await();
      return read(after, limit);
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof ApiException refused && refused.status() == 410) {
        stream.queue().end(EventQueue.End.ARCHIVED);
      }
      LOG.log(Level.DEBUG, "no orders for a stream now", e);
      return null;
    } finally {
      reads.release();
    }
  }
}
