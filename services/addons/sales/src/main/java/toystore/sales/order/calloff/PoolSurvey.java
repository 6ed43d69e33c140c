package toystore.sales.order.calloff;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.calloff.CallOffChoices.Choice;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.order.log.OrderLog;
import toystore.order.log.report.IndexCursor;
import toystore.order.log.report.IndexKey;
import toystore.order.log.table.OrderCursor;
import toystore.protocol.api.Checkout;

/**
 * Collects the orders, refunds and reservations of one pool for a call-off. The survey reads each
 * journal record and order of the pool and its products once, and continues where the previous
 * request stopped. It needs a few bits of memory for each order in the store. Not thread-safe.
 */
final class PoolSurvey {
  /** The survey's summary of the orders of one product. */
  static final class ProductOrders {
    RefundSums refunded = RefundSums.NONE;
    boolean hasOrders;
    long lowestPriceCents = Long.MAX_VALUE;
    boolean refundedForAnotherPool;

    /** The pools from which the product's orders have taken units. */
    final Set<String> pools = new HashSet<>();

    /** The number of the product's orders that are in {@link PoolSurvey#outside}. */
    int outside;

    /**
     * The ways in which call-offs of this pool have already refunded the product's orders. Each
     * {@link Choice} is what the seller chose: to cancel the tickets, to refund a fixed amount for
     * each ticket, or to refund the fair share.
     *
     * <p>The map key identifies the call-off by the number of its first journal record. The
     * call-offs of release 1.2.0 have no such number, and use the map key 0.
     */
    final Map<Long, Set<Choice>> choices = new HashMap<>();
  }

  final SortedMap<String, ProductOrders> products = new TreeMap<>();

  /**
   * The numbers of the orders that took units of the pool, still have valid tickets, and have not
   * been refunded by a call-off of this pool.
   */
  final BitSet open = new BitSet();

  /** The numbers of the orders that would be in {@link #open}, but are archived. */
  final BitSet archived = new BitSet();

  /**
   * The numbers of the orders that are for one of the pool's products and have valid tickets, but
   * took no units of the pool. For example, the product may have been sold before it began to use
   * the pool.
   */
  final BitSet outside = new BitSet();

  /**
   * The reserved checkouts that have units of the pool, each identified by the number of its first
   * journal record.
   */
  final BitSet reserved = new BitSet();

  int released;

  /**
   * The newest call-off has processed all orders in {@link #open} whose number is below this value.
   * The set alone does not show this progress, because a processed order stays in it if the order
   * was due no refund.
   */
  int decidedBelow;

  private final OrderLog log;
  private final String pool;
  private final String label;
  private final long firstKept;
  private final Set<String> currentProducts;
  private final BitSet paidByHand = new BitSet();
  private @Nullable PoolCalledOff running;
  private long nextRecord;
  private long nextOrder;

  /**
   * Creates a survey that has not read anything yet.
   *
   * @param firstKept the orders below this number are treated as archived
   * @param currentProducts the products that currently use the pool
   */
  PoolSurvey(OrderLog log, String pool, long firstKept, Set<String> currentProducts) {
    this.log = log;
    this.pool = pool;
    this.label = PoolCalledOff.label(pool);
    this.firstKept = firstKept;
    this.currentProducts = Set.copyOf(currentProducts);
    currentProducts.forEach(name -> products.put(name, new ProductOrders()));
  }

  boolean beganWith(long firstKept, Set<String> currentProducts) {
    return this.firstKept == firstKept && this.currentProducts.equals(currentProducts);
  }

  /**
   * Continues reading until {@code enough} passes, but always makes some progress. Returns whether
   * the survey has reached the current end of the orders and the journal.
   */
  boolean advance(Deadline enough) {
    OrderLog.Counts end = log.counts();
    Cursors cursors = cursors();
    do {
      cursors = cursors.products() == products.size() ? cursors : cursors();
      nextRecord = Math.min(cursors.records().next(nextRecord), end.records());
      JournalRecord record = nextRecord < end.records() ? log.journal().record(nextRecord) : null;
      boolean hasOrders =
          readOrders(cursors, record == null ? end.orders() : record.orders(), enough);
      if (!hasOrders || record == null) {
        return hasOrders;
      }
      note(record);
      nextRecord++;
    } while (!enough.passed() || nextRecord == end.records());
    return false;
  }

  /**
   * The index cursors that find the journal records and orders of the pool and its products. {@code
   * products} is the number of products that the survey had found when it created the cursors. When
   * the survey finds another product, it creates new cursors that cover that product too.
   */
  private record Cursors(int products, IndexCursor records, IndexCursor orders, OrderCursor rows) {}

  private Cursors cursors() {
    int[] named = products.keySet().stream().mapToInt(IndexKey.PRODUCT::of).toArray();
    IntStream ofPool = IntStream.of(IndexKey.SOLD_FROM_POOL.of(pool), IndexKey.POOL.of(pool));
    return new Cursors(
        named.length,
        log.index().journal().find(IntStream.concat(ofPool, Arrays.stream(named)).toArray()),
        log.index().orders().find(named),
        new OrderCursor(log.lookup()));
  }

  /**
   * Reads the orders of the pool's products up to the order number {@code end} (exclusive). Adds
   * each order that took no units of the pool to {@link #outside}. The survey must already have
   * read the journal records that placed these orders.
   *
   * @return whether all orders below {@code end} have been read
   */
  private boolean readOrders(Cursors cursors, long end, Deadline enough) {
    nextOrder = Math.max(nextOrder, Math.min(end, log.archived()));
    while (nextOrder < end) {
      int number = Math.toIntExact(Math.min(cursors.orders().next(nextOrder), end));
      nextOrder = Math.min(number + 1L, end);
      if (number < end && !open.get(number) && !archived.get(number)) {
        LoggedOrder order = cursors.rows().get(number);
        if (order != null) {
          noteOutside(number, order.name());
        }
        if (enough.passed()) {
          break;
        }
      }
    }
    return nextOrder >= end;
  }

  private void note(JournalRecord record) {
    switch (record.entry()) {
      case CheckoutEntry change -> noteCheckout(change, record.ordersAfter() > record.orders());
      case OrderCancelled made -> noteRefund(made);
      case PoolCalledOff step when step.pool().equals(pool) -> {
        running = step.runs() ? step : null;
        if (step.first() == record.number()) {
          decidedBelow = 0;
          released = 0;
        }
      }
      default -> {}
    }
  }

  private void noteCheckout(CheckoutEntry change, boolean placesOrders) {
    CheckoutRow checkout = change.checkout();
    BitSet inPool = new BitSet();
    for (PoolShare share : checkout.shares()) {
      if (share.name().equals(pool)) {
        share.parts().forEach(part -> inPool.set(part.line()));
        reserved.set(
            Math.toIntExact(checkout.number()), checkout.state() == Checkout.State.RESERVED);
      }
    }
    if (running != null && !inPool.isEmpty() && change instanceof CheckoutEntry.Released) {
      released++;
    }
    for (int i = 0; placesOrders && i < checkout.lines().size(); i++) {
      CheckoutRow.Line line = checkout.lines().get(i);
      int order = Math.toIntExact(checkout.firstOrder() + i);
      if (inPool.get(i) && order < firstKept) {
        archived.set(order);
      } else if (inPool.get(i)) {
        open.set(order);
        paidByHand.set(order, CallOffRules.isByHand(PaidBy.of(checkout)));
        ProductOrders product =
            products.computeIfAbsent(ProductName.canonical(line.name()), _ -> new ProductOrders());
        product.hasOrders = true;
        PoolShare.usesOf(checkout.shares(), i).forEach(use -> product.pools.add(use.name()));
        product.lowestPriceCents = Math.min(product.lowestPriceCents, line.unitPriceCents());
      }
    }
  }

  private void noteOutside(int order, String name) {
    ProductOrders product = products.get(ProductName.canonical(name));
    if (product != null) {
      product.outside++;
      outside.set(order);
    }
  }

  private void noteRefund(OrderCancelled made) {
    int order = Math.toIntExact(made.cancellation().orderNumber());
    RefundRow refund = made.refund();
    String once = refund == null ? null : refund.once();
    boolean settled = label.equals(once) || made.cancellation().remaining() == 0;
    ProductOrders product = products.get(ProductName.canonical(made.from().order().name()));
    if (product != null && open.get(order)) {
      if (label.equals(once)) {
        product.refunded = product.refunded.plus(RefundSums.of(made, paidByHand.get(order)));
        product
            .choices
            .computeIfAbsent(running == null ? 0 : running.first(), _ -> new HashSet<>())
            .add(choiceBehind(made));
      }
      product.refundedForAnotherPool |=
          !settled && once != null && once.startsWith(PoolCalledOff.LABEL_START);
    } else if (product != null && settled && outside.get(order)) {
      product.outside--;
    }
    if (settled) {
      open.clear(order);
      archived.clear(order);
      outside.clear(order);
    }
  }

  private Choice choiceBehind(OrderCancelled made) {
    if (made.cancellation().quantity() > 0) {
      return Choice.CANCEL;
    }
    String product = ProductName.canonical(made.from().order().name());
    Choice logged = running == null ? null : running.choices().of(product);
    return logged != null ? logged : Choice.each(CallOffRules.centsForEach(made));
  }
}
