package toystore.backup;

import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.ExchangeLink;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.order.LoggedOrder;

/**
 * Turns the orders and journal records that a store has lost into a list of sales, refunds, payouts
 * and exchanges. The operator uses this list to settle with the buyers.
 */
public final class MoneyRows {
  public static final String SALE = "sale";
  public static final String REFUND = "refund";
  public static final String PAYOUT = "payout";
  public static final String EXCHANGE = "exchange";

  /** The kind of line for the old tickets that a buyer returned in an exchange. */
  public static final String HANDED_IN = "handed-in";

  /** The kind of line for a refund that the staff had not yet paid out. */
  public static final String OWED = PaidBy.OWED;

  /**
   * One line of the list.
   *
   * @param amount the value of the sale, refund or payout, whether or not anybody has paid it
   * @param reference the shop's reference of the checkout, or the payment label of a payout
   * @param buyerPaid the money that has changed hands: positive if the buyer paid it, negative if
   *     the buyer received it
   * @param paidBy the label that says how the staff handled the payment, such as "cash", or "shop"
   *     if the shop handled it
   * @param backup the name of a restore point that contains this line. It is needed because two
   *     histories can use the same order numbers
   */
  public record Row(
      String kind,
      long order,
      String time,
      String name,
      int quantity,
      BigDecimal amount,
      @Nullable String customer,
      @Nullable String reference,
      BigDecimal buyerPaid,
      String paidBy,
      String backup) {}

  private final List<Row> rows = new ArrayList<>();
  private final Map<Long, String> labels = new HashMap<>();

  /**
   * The checkout of each lost order, by order number. An entry is added with the order's journal
   * record, and removed when the order itself is added.
   */
  private final Map<Long, CheckoutRow> checkouts = new HashMap<>();

  /**
   * For each lost exchange, the value of the returned tickets in cents, by the id of the exchange's
   * checkout.
   */
  private final Map<UUID, Long> credits = new HashMap<>();

  private String backup = "";

  /**
   * Starts reading another restore point. For its full backup and for each of its increments, the
   * caller must then pass the journal records before the orders.
   */
  void begin(String restorePoint) {
    backup = restorePoint;
    labels.clear();
    checkouts.clear();
  }

  /**
   * Remembers the payment label of the orders that a record creates. Call it for every record,
   * whether lost or not.
   */
  void notePaymentLabel(JournalRecord record) {
    String label =
        record.entry() instanceof CheckoutEntry entry ? PaidBy.of(entry.checkout()) : null;
    if (label != null) {
      LongStream.range(record.orders(), record.ordersAfter()).forEach(n -> labels.put(n, label));
    }
  }

  /**
   * Adds a line for a lost refund or payout. For a lost record of a checkout, remembers the
   * checkout for the lines of its orders.
   */
  void add(JournalRecord record) {
    String time = Instant.ofEpochMilli(record.stamp().wallMs()).toString();
    if (record.entry() instanceof OrderCancelled cancelled) {
      add(cancelled, time);
    } else if (record.entry() instanceof PaidOut paid) {
      rows.add(
          new Row(
              PAYOUT,
              paid.order(),
              time,
              "",
              0,
              amount(paid.cents()),
              null,
              paid.paidBy(),
              moved(-paid.cents(), paid.paidBy()),
              paid.paidBy(),
              backup));
    } else if (record.entry() instanceof CheckoutEntry entry) {
      LongStream.range(record.orders(), record.ordersAfter())
          .forEach(order -> checkouts.put(order, entry.checkout()));
    }
  }

  private void add(OrderCancelled cancelled, String time) {
    long order = cancelled.cancellation().orderNumber();
    RefundRow refund = cancelled.refund();
    ExchangeLink exchange = refund == null ? null : refund.exchange();
    String label = PaidBy.of(refund, () -> labels.get(order));
    if (exchange != null) {
      credits.put(exchange.checkout(), cancelled.cents());
    }
    rows.add(
        new Row(
            exchange != null ? HANDED_IN : OWED.equals(label) ? OWED : REFUND,
            order,
            time,
            cancelled.from().order().name(),
            cancelled.cancellation().quantity(),
            amount(cancelled.cents()),
            cancelled.from().customer(),
            null,
            moved(exchange == null ? -cancelled.cents() : 0, label),
            requireNonNullElse(label, "shop"),
            backup));
  }

  /**
   * Adds a line for a lost order. In an exchange, only the difference between the new and the old
   * tickets has changed hands. The line of the exchange's first order shows that whole difference,
   * and its other lines show zero.
   */
  void add(LoggedOrder order) {
    CheckoutRow checkout = checkouts.remove(order.number());
    String label = labels.get(order.number());
    long cents = order.unitPriceCents() * order.quantity();
    long paid = cents;
    boolean exchanged = checkout != null && checkout.exchange() != null;
    if (checkout != null && exchanged) {
      Long credit = credits.remove(checkout.id());
      paid = credit == null ? 0 : checkout.totalCents() - credit;
    }
    rows.add(
        new Row(
            exchanged ? EXCHANGE : SALE,
            order.number(),
            Instant.ofEpochMilli(order.placedAtMs()).toString(),
            order.name(),
            order.quantity(),
            amount(cents),
            checkout == null ? null : checkout.customer(),
            checkout == null ? null : checkout.reference(),
            moved(paid, label),
            requireNonNullElse(label, "shop"),
            backup));
  }

  private static BigDecimal moved(long cents, @Nullable String label) {
    return amount(PaidBy.isFree(label) || OWED.equals(label) ? 0 : cents);
  }

  private static BigDecimal amount(long cents) {
    return BigDecimal.valueOf(cents, 2);
  }

  /**
   * Returns the lines, sorted by order number. The line that creates an order comes before the
   * order's refunds and payouts.
   */
  List<Row> rows() {
    return rows.stream()
        .sorted(
            Comparator.comparingLong(Row::order)
                .thenComparing(row -> !List.of(SALE, EXCHANGE).contains(row.kind())))
        .toList();
  }
}
