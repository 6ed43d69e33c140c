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
 * The output of {@code toyctl pool call-off}: the refunds that were made and the reservations that
 * were released since the command began. A dry run reports the refunds and releases that the
 * command would make. The components {@code byHand}, {@code owed} and {@code free} cover the whole
 * call-off, including earlier runs of the command.
 *
 * @param released the number of released reservations
 * @param waiting the number of checkouts that waited in the pool's queue
 * @param byHand the refunded money that staff must return themselves, because it was not paid
 *     through the shop
 * @param owed the part of {@code byHand} that the store has recorded as owed to buyers until staff
 *     record a payout
 * @param free the refunded amount that the buyers never paid. A ticket that staff give away is
 *     still booked at its price, so its refund has an amount, but nobody pays that amount back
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
   * The refunded orders, tickets and money of one product; see {@link CallOff.Row}.
   *
   * @param earlierOrders the number of orders that an earlier run of the command has refunded. They
   *     are not included in {@code orders}, {@code tickets} and {@code amount}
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

  /**
   * Returns the sums of the store's answer {@code now}, less the refunds that had already been made
   * at the time of the preview.
   *
   * @param wasDone whether the call-off was already complete before this command started
   */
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

  /** Describes the refunds, for example as {@code 70.00 for 2 orders}. */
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
