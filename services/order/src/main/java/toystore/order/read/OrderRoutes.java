package toystore.order.read;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongToIntFunction;
import toystore.db.log.ReplicatedLog;
import toystore.internal.call.Encoded;
import toystore.internal.call.OrderCalls;
import toystore.internal.call.OrderCalls.OneOrder;
import toystore.internal.call.OrderCalls.OrderRange;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiException;
import toystore.internal.http.Data;
import toystore.internal.message.OrderHead;
import toystore.internal.message.OrderHistory;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.OrdersSince;
import toystore.node.http.NodeRoutes;
import toystore.node.overload.Bulkhead;
import toystore.node.requestlog.RequestLog;
import toystore.node.rpc.CallContext;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.leader.OrderProposer;
import toystore.order.log.recovery.OrderCatchUp;
import toystore.protocol.api.Order;
import toystore.replica.Replica;

/** Serves the calls with which clients and other nodes read the orders of a replica. */
public final class OrderRoutes {
  private static final int BYTES_PER_ORDER = 100;

  /**
   * The largest number of requests for lists of orders that run at once. Each such request can need
   * several megabytes of memory, and occupies a pooled H2 connection.
   */
  private static final int MAX_LISTINGS = 8;

  private final Replica<OrderLog> replica;
  private final OrderLog log;
  private final OrderProposer proposer;
  private final OrderHistoryReader histories;
  private final LongToIntFunction cancelledUnits;
  private final Duration timeout;
  private final RequestLog requestLog;
  private final Bulkhead listings = new Bulkhead(MAX_LISTINGS, "listings");

  public OrderRoutes(
      Replica<OrderLog> replica,
      OrderProposer proposer,
      OrderHistoryReader histories,
      LongToIntFunction cancelledUnits,
      Duration timeout,
      RequestLog requestLog) {
    this.requestLog = requestLog;
    this.replica = replica;
    this.log = replica.state();
    this.proposer = proposer;
    this.histories = histories;
    this.cancelledUnits = cancelledUnits;
    this.timeout = timeout;
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(OrderCalls.ORDER, (one, call) -> Encoded.data(find(one, call).order()))
        .serve(OrderCalls.FULL_ORDER, this::fullOrder)
        .serve(OrderCalls.ORDERS, (range, call) -> orders(range, call, LoggedOrder::order))
        .serve(
            OrderCalls.FULL_ORDERS,
            (range, call) -> orders(range, call, fullView(range.buyers(), range.cancelled())))
        .serve(OrderCalls.ORDERS_SINCE, this::ordersSince)
        .serve(OrderCalls.FENCE, _ -> fence())
        .serve(OrderCalls.HEAD, _ -> confirmedHead())
        .serve(OrderCalls.UNCONFIRMED_HEAD, _ -> head())
        .serve(OrderCalls.LOG, rows -> new LoggedOrder.Page(log.applied().index(), rows(rows)))
        .serve(OrderCalls.STORED_LOG, this::storedRows)
        .serve(OrderCalls.HISTORY, order -> histories.read(order.number()))
        .serve(OrderCalls.ORIGIN, this::origin)
        .serve(OrderCatchUp.CALL, this::missedOrders);
  }

  private Function<LoggedOrder, Order> fullView(boolean withBuyers, boolean withCancelled) {
    Function<LoggedOrder, Order> full =
        withBuyers ? new FullOrders(log.journal())::withBuyer : FullOrders::withoutBuyer;
    return withCancelled
        ? row -> full.apply(row).withCancelled(cancelledUnits.applyAsInt(row.number()))
        : full;
  }

  /**
   * Returns a page of committed orders, sorted by number. The catalog uses it to check its stock
   * against the orders.
   */
  private OrdersSince.Page ordersSince(OrdersSince since) throws Exception {
    replica.readGuard().awaitAllCommitted(timeout);
    long count = log.head().orders();
    List<OrdersSince.Sale> sales =
        listings.run(() ->
            after(since.from() - 1, OrdersSince.MAX_SALES).stream()
                .map(LoggedOrder::sale)
                .toList());
    return new OrdersSince.Page(sales, count);
  }

  /**
   * Returns up to {@code limit} orders that directly follow the order {@code number}.
   *
   * @throws ApiException with status 410 if the first of these orders is archived
   */
  private List<LoggedOrder> after(long number, int limit) {
    List<LoggedOrder> rows = log.lookup().after(number, limit);
    log.lookup().requireKept(number + 1);
    return rows;
  }

  /** Like {@link #after}, but skips archived orders instead of throwing. */
  private List<LoggedOrder> keptAfter(long number, int limit) {
    return log.lookup().after(Math.max(number, log.archived() - 1), limit);
  }

  private OrderHead confirmedHead() throws Exception {
    replica.readGuard().awaitAllCommitted(timeout);
    return head();
  }

  private OrderHead head() {
    return log.betweenEntries(() -> {
      JournalRecord last = log.journal().last();
      return new OrderHead(
          log.applied().index(),
          log.head().orders(),
          log.head().hash(),
          log.journal().count(),
          last == null ? RunningHash.START : last.hash());
    });
  }

  private LoggedOrder.Fence fence() throws Exception {
    ReplicatedLog.Applied fence = proposer.fence();
    long records =
        log.journal()
            .countWhile(log.journal().count(), record -> record.stamp().logIndex() < fence.index());
    return new LoggedOrder.Fence(
        fence.index(), (Long) fence.result(), records == 0 ? null : records);
  }

  /**
   * Returns the full view of one order. An order never changes, but its count of cancelled units
   * does, so only an up-to-date replica may report that count. If no leader confirms quickly that
   * this replica is up to date, the answer leaves the count out.
   */
  private Encoded<Data<Order>> fullOrder(OneOrder one, CallContext call) throws Exception {
    boolean withCancelled = one.cancelled() && replica.readGuard().isSoonCurrent(call);
    return Encoded.data(fullView(one.buyers(), withCancelled).apply(find(one, call)));
  }

  /**
   * Returns the requested order, or throws with status 404. Orders never change, so any replica
   * that has the order may answer. If this replica does not have the order, it waits until it has
   * applied all committed entries, and then searches again.
   */
  private LoggedOrder find(OneOrder one, CallContext call) throws Exception {
    long number = one.number();
    replica.readGuard().admitClient();
    LoggedOrder row =
        replica.readGuard().findImmutable(() -> log.lookup().byNumber(number), call, timeout);
    log.lookup().requireKept(number);
    if (row == null) {
      requestLog.write(() -> "read an unknown order");
      throw ApiException.notFound("order not found", Long.toString(number), null);
    }
    call.requireCheap(() -> bytes(number, 1, one.buyers()));
    requestLog.write(() -> "read order " + number + ": " + row.quantity() + " " + row.name());
    return row;
  }

  /**
   * Estimates the cost, in bytes, of returning up to {@code limit} orders that begin with the order
   * {@code first}. Showing the buyers costs more, because they are read from journal records.
   */
  private int bytes(long first, int limit, boolean withBuyers) {
    int count = Math.clamp(log.head().orders() - first, 0, limit);
    int bytes = count * BYTES_PER_ORDER;
    if (count == 0 || !withBuyers) {
      return bytes;
    }
    int ofFirst = log.journal().bytesOfPlacing(first);
    int ofLast = count == 1 ? ofFirst : log.journal().bytesOfPlacing(first + count - 1);
    return bytes + Math.max(ofFirst, ofLast);
  }

  private <T> Encoded<Data<List<T>>> orders(
      OrderRange range, CallContext call, Function<LoggedOrder, T> view) throws Exception {
    replica.readGuard().awaitCurrent(call, timeout);
    int newest = range.newest();
    int limit = newest > 0 ? newest : range.limit();
    long after =
        newest > 0
            ? Math.max(-1, log.head().orders() - newest - 1)
            : requireNonNullElse(range.after(), -1L);
    call.requireCheap(() -> bytes(after + 1, limit, range.buyers()));
    return call.runLimited(
        listings,
        () -> {
          List<LoggedOrder> rows =
              range.after() == null ? keptAfter(after, limit) : after(after, limit);
          return Encoded.data(rows.stream().map(view).toList());
        });
  }

  private List<LoggedOrder> rows(OrderCalls.Rows page) throws Exception {
    return listings.run(() -> after(page.after(), page.limit()));
  }

  private Encoded<List<LoggedOrder>> storedRows(OrderCalls.Rows page) throws Exception {
    List<LoggedOrder> rows = rows(page);
    return new Encoded<>(CborWriter.bytes(out -> out.list(rows, RecordCodec::write)));
  }

  /**
   * Returns the origin of an order. If this replica lacks the order, it first waits until it has
   * applied all committed entries. Even a leader may lack an order if it has just been elected.
   */
  private OrderHistory origin(OrderCalls.OrderNumber order, CallContext call) throws Exception {
    var _ =
        replica
            .readGuard()
            .findImmutable(() -> log.lookup().byNumber(order.number()), call, timeout);
    return histories.read(order.number());
  }

  private OrderPage missedOrders(OrderCatchUp.Known known) {
    if (!replica.log().leads()) {
      // A follower whose data differ from the majority's refuses this call. If another replica
      // copied its wrong rows, a majority of the replicas could end up with them. A leader answers
      // even if its data differ, because a replica that catches up has no other source.
      replica.readGuard().admitClient();
    }
    return OrderCatchUp.page(log, known);
  }
}
