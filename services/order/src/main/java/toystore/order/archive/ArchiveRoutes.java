package toystore.order.archive;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.ApiException;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.LeaderClient;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.OrderProposer;
import toystore.replica.Replica;

/**
 * The endpoints with which an operator drops old orders from the store after saving them in an
 * archive.
 */
public record ArchiveRoutes(
    Replica<OrderLog> replica,
    OrderProposer proposer,
    LeaderClient catalog,
    NeededOrderFinder needs,
    Duration timeout) {
  private static final System.Logger LOG = System.getLogger(ArchiveRoutes.class.getName());

  /**
   * Finds the first order in {@code [from, end)} that must not be dropped, because an admission, a
   * call-off or a payout may still need it. The result is null if there is no such order.
   */
  @FunctionalInterface
  public interface NeededOrderFinder {
    ArchivedOrders.@Nullable Needed first(long from, long end) throws IOException;
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(OrderCalls.ARCHIVED, _ -> replica.state().archiveSummary())
        .serve(OrderCalls.FIRST_NEEDED, this::firstNeeded)
        .serve(OrderCalls.DROP_ARCHIVED, this::drop);
  }

  /**
   * Returns an array with the first order of the range that must not be dropped, or an empty array
   * if there is no such order. Checks at most {@code MAX_DROPPED} orders, which is the limit of one
   * request to drop orders.
   */
  private ArchivedOrders.Needed[] firstNeeded(OrderCalls.ArchiveRange range) throws Exception {
    long from = range.from();
    long end = Math.clamp(range.end(), from, from + ArchivedOrders.MAX_DROPPED);
    replica.readGuard().awaitAllCommitted(timeout);
    return Stream.ofNullable(needs.first(from, end)).toArray(ArchivedOrders.Needed[]::new);
  }

  /**
   * Drops the orders before the requested end, and returns how many orders the store has dropped in
   * total. The request is idempotent.
   */
  private long drop(OrderCalls.ArchiveEnd request) throws Exception {
    long end = request.end();
    if (end == 0) {
      throw ApiException.badRequest("end and hash must name the last order to drop");
    }
    OrderLog log = replica.state();
    replica.readGuard().awaitAllCommitted(timeout);
    long first = log.archived();
    if (end > first) {
      String hash = request.hash();
      requireDroppable(first, end, hash);
      requireAccounted(end);
      if (proposer.archive(first, end, hash) < end) {
        throw ApiException.unavailable("another request has dropped orders at the same time");
      }
      if (first == 0) {
        LOG.log(Level.INFO, "an operator has dropped the first archived orders");
      }
      // Answer only after H2 has deleted the rows. This paces the operator's requests, so that H2
      // can still keep up with purchases.
      var _ = log.persist().join();
    }
    return log.archived();
  }

  private void requireDroppable(long first, long end, String hash) throws IOException {
    if (end - first > ArchivedOrders.MAX_DROPPED) {
      throw ApiException.badRequest(
          "one request can drop at most " + ArchivedOrders.MAX_DROPPED + " orders");
    }
    if (end >= replica.state().head().orders()) {
      throw new ApiException(409, "the store must keep its newest order");
    }
    // The row is missing only if another request has dropped it in the meantime.
    LoggedOrder last = replica.state().lookup().byNumber(end - 1);
    if (last != null && !last.hash().equals(hash)) {
      throw new ApiException(
          409, "order " + (end - 1) + " has another running hash in the store than in the archive");
    }
    ArchivedOrders.Needed needed = needs.first(first, end);
    if (needed != null) {
      throw new ApiException(409, needed.reason());
    }
  }

  /**
   * Throws unless the catalog has included all orders before {@code end} in its stock figures. The
   * catalog reads the orders for this purpose, and it cannot read an order that has been dropped.
   */
  private void requireAccounted(long end) {
    long accounted;
    try {
      accounted =
          catalog.ask(
              CatalogCalls.ACCOUNTED_ORDERS.with(NOTHING), Deadline.in(timeout.dividedBy(4)));
    } catch (ApiException | IOException e) {
      throw new ApiException(503, "the catalog does not say which orders it has accounted for", e);
    }
    if (accounted < end) {
      throw ApiException.unavailable("the catalog has not yet accounted for order " + accounted);
    }
  }
}
