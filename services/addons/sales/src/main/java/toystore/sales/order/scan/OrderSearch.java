package toystore.sales.order.scan;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.LongToIntFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.Found;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.order.journal.Journal;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.report.IndexCursor;
import toystore.order.log.report.IndexKey;
import toystore.protocol.api.Order;

/**
 * Finds the orders of a product or of a pool, or the orders for which staff still owe the buyer a
 * refund.
 */
public record OrderSearch(
    OrderLog log, @Nullable String product, @Nullable String pool, boolean onlyOwed) {
  /**
   * The time limit for finding the orders with an owed refund in the index. It is shorter than the
   * time after which a front end would try another replica.
   */
  private static final Duration OWED_SEARCH = Duration.ofMillis(400);

  /**
   * Returns one page of the matching orders after the order number {@code after}. The page is one
   * short {@link OrderScan}, so it can have fewer than {@code limit} orders although more follow.
   */
  public Found<List<Order>> page(long after, int limit, LongToIntFunction cancelledUnits) {
    FullOrders views = new FullOrders(log.journal());
    List<Order> found = new ArrayList<>();
    OrderScan scan = new OrderScan(log.lookup(), after, log.counts().orders());
    scan.run(
        candidates(),
        order -> {
          if ((!onlyOwed || log.journal().value(PaidOut.indexId(order.number())) > 0)
              && (product == null || product.equals(ProductName.canonical(order.name())))
              && (pool == null || views.hasTakenFrom(pool, order))) {
            found.add(
                views.withPayment(order).withCancelled(cancelledUnits.applyAsInt(order.number())));
          }
          return found.size() < limit;
        });
    return new Found<>(found, scan.hasMore() ? Long.toString(scan.last()) : null);
  }

  /**
   * Returns a function that maps an order number to the first order at or after it that may match.
   */
  private LongUnaryOperator candidates() {
    NavigableSet<Long> owed =
        onlyOwed ? log.index().owedOrders(log.journal(), Deadline.in(OWED_SEARCH)) : null;
    if (owed != null) {
      return from -> requireNonNullElse(owed.ceiling(from), Long.MAX_VALUE);
    } else if (product != null) {
      return log.index().orders().find(IndexKey.PRODUCT.of(product))::next;
    } else if (pool != null) {
      return new Placed(log, log.index().journal().find(IndexKey.SOLD_FROM_POOL.of(pool)));
    }
    return from -> from;
  }

  /**
   * Maps an order number to the first order at or after it that was placed by one of the journal
   * records that the index cursor {@code records} finds.
   */
  private static final class Placed implements LongUnaryOperator {
    private final Journal.View journal;
    private final IndexCursor records;
    private final long end;
    private long ordersAfter;

    Placed(OrderLog log, IndexCursor records) {
      this.journal = log.journal();
      this.records = records;
      this.end = log.counts().records();
    }

    @Override
    public long applyAsLong(long from) {
      if (from < ordersAfter) {
        return from;
      }
      long first = journal.placingFrom(from);
      long number = first < 0 ? end : records.next(first);
      if (number >= end) {
        return Long.MAX_VALUE;
      }
      JournalRecord record = requireNonNull(journal.record(number));
      ordersAfter = record.ordersAfter();
      return Math.max(from, record.orders());
    }
  }
}
