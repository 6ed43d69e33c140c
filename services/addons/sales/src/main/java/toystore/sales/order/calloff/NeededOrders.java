package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.Door;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.order.log.OrderLog;
import toystore.protocol.api.PoolUse;

/**
 * Finds the first order that must not be archived, because an admission, a call-off or a payout may
 * still need it. Each instance serves one request.
 *
 * <p>The orders of one checkout are kept or archived together, because a shop reads their tickets
 * together. If an order's tickets were exchanged for new ones, the old order is kept as long as the
 * new orders are needed. A refund of the new tickets needs the old order, because the money goes
 * back the way in which the old order was paid.
 */
public final class NeededOrders {
  /**
   * How long after its beginning an evening counts as over. The store has no end time for an
   * evening, and one evening can stand for a festival of several days.
   */
  static final Duration OVER_AFTER = Duration.ofDays(7);

  private static final int NAMES_PER_CALL = 200;

  private record Sold(long number, String product, int quantity, List<PoolUse> uses) {}

  private final OrderLog log;
  private final Function<UUID, @Nullable CheckoutRow> checkouts;
  private final PoolChanges.Reader catalog;
  private final long wallMs;
  private final Deadline deadline;
  private final Map<String, Stock> pools = new HashMap<>();

  /**
   * The time at which the sale closes, for each product that has been read from the catalog. The
   * value is null if the product has no closing time.
   */
  private final Map<String, @Nullable Long> closes = new HashMap<>();

  public NeededOrders(
      OrderLog log,
      Function<UUID, @Nullable CheckoutRow> checkouts,
      PoolChanges.Source catalog,
      long wallMs,
      Deadline deadline) {
    this.log = log;
    this.checkouts = checkouts;
    this.catalog = new PoolChanges.Reader(catalog, pools::clear, this::put);
    this.wallMs = wallMs;
    this.deadline = deadline;
  }

  /** Returns the first order in {@code [from, end)} that must not be archived, or null. */
  public ArchivedOrders.@Nullable Needed first(long from, long end) throws IOException {
    long next = from;
    List<LoggedOrder> orders = log.lookup().after(from - 1, (int) (end - from));
    for (List<String> some :
        orders.stream()
            .map(order -> ProductName.canonical(order.name()))
            .distinct()
            .gather(Gatherers.windowFixed(NAMES_PER_CALL))
            .toList()) {
      ask(some);
    }
    for (LoggedOrder order : orders) {
      if (order.number() >= next && order.number() < end) {
        List<Sold> together = soldWith(order);
        String reason = reason(new ArrayDeque<>(together));
        if (reason != null) {
          return new ArchivedOrders.Needed(order.number(), reason);
        }
        next = together.getLast().number() + 1;
      }
    }
    return null;
  }

  private List<Sold> soldWith(LoggedOrder order) {
    return CheckoutIds.isFromJournal(order.holdId())
        ? ordersOf(
            ((CheckoutEntry) requireNonNull(log.journal().placing(order.number())).entry())
                .checkout())
        : List.of(
            new Sold(
                order.number(), ProductName.canonical(order.name()), order.quantity(), List.of()));
  }

  private static List<Sold> ordersOf(CheckoutRow checkout) {
    return IntStream.range(0, checkout.lines().size())
        .mapToObj(line ->
            new Sold(
                checkout.firstOrder() + line,
                checkout.lines().get(line).name(),
                checkout.lines().get(line).quantity(),
                PoolShare.usesOf(checkout.shares(), line)))
        .toList();
  }

  private @Nullable String reason(Deque<Sold> open) throws IOException {
    while (!open.isEmpty()) {
      Sold order = open.remove();
      if (log.journal().value(PaidOut.indexId(order.number())) > 0) {
        return "order "
            + order.number()
            + " is still owed money; 'toyctl order payout' settles that";
      }
      UUID cancellations = OrderCancelled.indexId(order.number());
      long cancelled = log.journal().value(cancellations);
      String valid = cancelled < order.quantity() ? stillValid(order) : null;
      if (valid != null) {
        return "order " + order.number() + " has a valid ticket for " + valid;
      }
      if (cancelled > 0) {
        for (long number : log.journal().list(cancellations, -1, Integer.MAX_VALUE)) {
          RefundRow refund = ((OrderCancelled) log.journal().entry(number)).refund();
          if (refund != null && refund.exchange() != null) {
            open.addAll(ordersOf(requireNonNull(checkouts.apply(refund.exchange().checkout()))));
          }
        }
      }
    }
    return null;
  }

  /**
   * Returns text for a message that names a pool or product at which the order's tickets may still
   * be admitted, and says why. Returns null if the tickets can no longer be admitted anywhere.
   */
  private @Nullable String stillValid(Sold order) throws IOException {
    ask(List.of(order.product()));
    List<PoolUse> doors = Door.doorsOfTicket(order.product(), order.uses(), this::door);
    for (PoolUse use : order.uses()) {
      Description pool = setup(use.name()).described();
      Long startsAtMs =
          (pool.partOf() == null ? pool : setup(pool.partOf()).described()).startsAtMs();
      if (startsAtMs == null && doors.contains(use)) {
        return "'"
            + use.name()
            + "', which has no date; if it is over, 'toyctl pool set --starts-at' gives it one";
      }
      if (isRecent(startsAtMs)) {
        return "'" + use.name() + "', which counts as over only a week after its beginning";
      }
    }
    // If a ticket uses no pools, or only pools with unlimited stock, its door is its product
    // instead of a pool. Such a ticket is for no evening with a starting time. So check when the
    // sale of the product, or of one of its pools, closes.
    return doors.contains(new PoolUse(order.product(), 1))
            && (isRecent(closes.get(order.product()))
                || order.uses().stream().anyMatch(use -> isRecent(setup(use.name()).closesAtMs())))
        ? "'" + order.product() + "', which counts as over only a week after its sale has closed"
        : null;
  }

  /** Returns whether a time is in the future, or less than {@link #OVER_AFTER} ago. */
  private boolean isRecent(@Nullable Long timeMs) {
    return timeMs != null && wallMs - timeMs < OVER_AFTER.toMillis();
  }

  private SaleSetup setup(String pool) {
    Stock row = pools.get(pool);
    return row != null ? row.saleSetup() : SaleSetup.NONE;
  }

  private Door door(String pool) {
    Stock row = pools.get(pool);
    return row != null ? Door.of(row.stocked(), row.saleSetup()) : Door.FOR_ALL;
  }

  /**
   * Reads these products from the catalog, together with all pools and their products. Does nothing
   * if all of these products have been read already.
   */
  private void ask(List<String> products) throws IOException {
    if (!closes.keySet().containsAll(products)) {
      products.forEach(name -> closes.putIfAbsent(name, null));
      catalog.read(true, products, false, null, deadline).forEach(this::put);
    }
  }

  private void put(Stock row) {
    if (row.saleSetup().pool()) {
      pools.put(row.name(), row);
    } else {
      closes.put(row.name(), row.saleSetup().closesAtMs());
    }
  }
}
