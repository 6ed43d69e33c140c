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

  /** Each listing can need some megabytes of memory, and needs a connection of the read pool. */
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
        .serve(OrderCalls.GLANCE_AT_HEAD, _ -> head())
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

  /** Committed orders, sorted by number, so that the catalog can check its stock. */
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
   * The orders that directly follow a number.
   *
   * @throws ApiException with status 410 if the first of them is archived
   */
  private List<LoggedOrder> after(long number, int limit) {
    List<LoggedOrder> rows = log.lookup().after(number, limit);
    log.lookup().requireKept(number + 1);
    return rows;
  }

  /** Like {@link #after}, but begins with the first order that is not archived if necessary. */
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

  /** Unlike the order, its cancelled units change. Without a leader, they are left out. */
  private Encoded<Data<Order>> fullOrder(OneOrder one, CallContext call) throws Exception {
    boolean withCancelled = one.cancelled() && replica.readGuard().isSoonCurrent(call);
    return Encoded.data(fullView(one.buyers(), withCancelled).apply(find(one, call)));
  }

  /**
   * Orders never change, so any replica that has the order may answer. If a replica does not have
   * the order, it waits until it has applied everything that was committed, and then looks again.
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

  /** About what it costs to show the orders from a number on. */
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
    return call.inTurn(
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

  /** A leader that has just been elected first applies everything that was committed. */
  private OrderHistory origin(OrderCalls.OrderNumber order, CallContext call) throws Exception {
    var _ =
        replica
            .readGuard()
            .findImmutable(() -> log.lookup().byNumber(order.number()), call, timeout);
    return histories.read(order.number());
  }

  private OrderPage missedOrders(OrderCatchUp.Known known) {
    if (!replica.log().leads()) {
      // A copy of rows that differ would outvote the right ones. A leader is the only source.
      replica.readGuard().admitClient();
    }
    return OrderCatchUp.page(log, known);
  }
}
