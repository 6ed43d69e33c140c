package toystore.toyctl.cli.calloff;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.ProductName;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cluster.TextTable;

/** Adds up, for each product, what its orders get or have got. Thread-safe. */
final class RefundSums {
  private static final BigDecimal NOTHING = BigDecimal.valueOf(0, 2);

  /**
   * The sums of one product.
   *
   * @param choice {@code cancel} or {@code refund}, or null if the seller has not chosen
   * @param each the money for each ticket, if the choice is {@code refund}
   * @param otherPools the further pools that the product uses, which show that it is a pass
   * @param earlierOrders the orders that an earlier attempt has refunded; no other sum has them
   */
  record Row(
      String name,
      List<String> otherPools,
      @Nullable String choice,
      @Nullable BigDecimal each,
      long orders,
      long tickets,
      BigDecimal amount,
      long earlierOrders,
      BigDecimal earlierAmount) {
    private Row plus(RefundChoice.Due due) {
      return new Row(
          name,
          otherPools,
          choice,
          each,
          orders + 1,
          tickets + due.tickets(),
          choice == null ? amount : amount.add(due.amount()),
          earlierOrders,
          earlierAmount);
    }

    private Row plusEarlier(BigDecimal refunded) {
      return new Row(
          name,
          otherPools,
          choice,
          each,
          orders,
          tickets,
          amount,
          earlierOrders + 1,
          earlierAmount.add(refunded));
    }
  }

  private final RefundChoices choices;
  private final Map<String, Row> rows = new LinkedHashMap<>();
  private BigDecimal byHand = NOTHING;

  /**
   * @param products the products that use the pool today, each with its other pools
   */
  RefundSums(RefundChoices choices, Map<String, List<String>> products) {
    this.choices = choices;
    products.forEach((name, otherPools) -> rows.put(name, empty(name, otherPools)));
  }

  private Row empty(String name, List<String> otherPools) {
    RefundChoice choice = choices.of(name);
    String word = choice == null ? null : choice.cancels() ? "cancel" : "refund";
    BigDecimal each = choice == null ? null : choice.each();
    return new Row(name, otherPools, word, each, 0, 0, NOTHING, 0, NOTHING);
  }

  /** A product can have left the pool since its orders. */
  private Row row(FullOrder order) {
    return rows.computeIfAbsent(
        ProductName.canonical(order.name()), name -> empty(name, List.of()));
  }

  /** Notes an order that gets this, or nothing. */
  synchronized void add(FullOrder order, RefundChoice.@Nullable Due due) {
    Row before = row(order);
    if (due != null) {
      rows.put(before.name(), before.plus(due));
      addByHand(order, before.choice() == null ? NOTHING : due.amount());
    }
  }

  synchronized void addEarlier(FullOrder order, BigDecimal amount) {
    Row before = row(order);
    rows.put(before.name(), before.plusEarlier(amount));
    addByHand(order, amount);
  }

  private void addByHand(FullOrder order, BigDecimal amount) {
    if (OfficeReferences.isPaidAtCounter(order.reference())) {
      byHand = byHand.add(amount);
    }
  }

  /** The part of the present and the earlier refunds that the shop cannot pay. */
  synchronized BigDecimal byHand() {
    return byHand;
  }

  synchronized List<Row> rows() {
    return List.copyOf(rows.values());
  }

  /** The orders that get something now. */
  long orders() {
    return rows().stream().filter(row -> row.choice() != null).mapToLong(Row::orders).sum();
  }

  BigDecimal amount() {
    return rows().stream().map(Row::amount).reduce(NOTHING, BigDecimal::add);
  }

  /** Such as {@code 70.00 for 2 orders}. */
  String inWords() {
    return amount() + " for " + Plural.of(orders(), "order", "orders");
  }

  String table() {
    TextTable table =
        new TextTable(
            "PRODUCT", "OTHER POOLS", "CHOICE", "ORDERS", "TICKETS", "AMOUNT", "REFUNDED BEFORE");
    for (Row row : rows()) {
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
