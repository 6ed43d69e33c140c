package toystore.sell.cli.calloff;

import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.Price;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cluster.TextTable;

/**
 * The output: what has happened since the command began, or in a dry run what would.
 *
 * @param released the number of reservations
 * @param waiting the checkouts that waited in the pool's queue
 * @param byHand the money, with that of earlier attempts, for which the shop has no payment
 * @param owed the part of that money which the store has noted for payouts
 * @param free the money, with that of earlier attempts, that nobody has paid
 */
record CalledOff(
    String pool,
    boolean dryRun,
    int released,
    long waiting,
    long orders,
    BigDecimal amount,
    BigDecimal byHand,
    BigDecimal owed,
    BigDecimal free,
    List<Row> products) {
  private static final BigDecimal NOTHING = BigDecimal.valueOf(0, 2);

  /**
   * The sums of one product; see {@link CallOff.Row}.
   *
   * @param earlierOrders the orders that an earlier attempt has refunded; no other sum has them
   */
  record Row(
      String name,
      List<String> otherPools,
      @Nullable String choice,
      @Nullable Price each,
      long orders,
      long tickets,
      BigDecimal amount,
      long earlierOrders,
      BigDecimal earlierAmount) {}

  /** The store's sums, less those that were refunded at the time of the preview. */
  static CalledOff since(CallOff preview, CallOff now, boolean wasDone) {
    Map<String, CallOff.Row> earlier =
        preview.products().stream().collect(Collectors.toMap(CallOff.Row::name, row -> row));
    List<Row> rows =
        now.products().stream().map(row -> since(earlier.get(row.name()), row)).toList();
    return new CalledOff(
        now.pool(),
        now.dryRun(),
        wasDone ? 0 : now.released(),
        wasDone ? 0 : now.waiting(),
        now.orders() - rows.stream().mapToLong(Row::earlierOrders).sum(),
        rows.stream().map(Row::earlierAmount).reduce(now.amount(), BigDecimal::subtract),
        now.byHand(),
        now.owed(),
        requireNonNullElse(now.free(), NOTHING),
        rows);
  }

  private static Row since(CallOff.@Nullable Row before, CallOff.Row now) {
    long orders = before == null ? 0 : before.refundedOrders();
    long tickets = before == null ? 0 : before.refundedTickets();
    BigDecimal amount = before == null ? NOTHING : before.refundedAmount();
    return new Row(
        now.name(),
        now.otherPools(),
        now.choice(),
        now.each(),
        now.orders() - orders,
        now.tickets() - tickets,
        now.amount().subtract(amount),
        orders,
        amount);
  }

  /** Such as {@code 70.00 for 2 orders}. */
  String inWords() {
    return amount + " for " + Plural.of(orders, "order", "orders");
  }

  String reservations() {
    return Plural.of(released, "reservation", "reservations");
  }

  String table() {
    TextTable table =
        new TextTable(
            "PRODUCT", "OTHER POOLS", "CHOICE", "ORDERS", "TICKETS", "AMOUNT", "REFUNDED BEFORE");
    for (Row row : products) {
      table.row(
          row.name(),
          row.otherPools().isEmpty() ? null : String.join(", ", row.otherPools()),
          row.each() == null ? row.choice() : "refund " + row.each() + " each",
          row.orders(),
          row.tickets(),
          row.choice() == null ? null : row.amount(),
          row.earlierOrders() == 0 ? null : row.earlierAmount());
    }
    return table.render();
  }
}
