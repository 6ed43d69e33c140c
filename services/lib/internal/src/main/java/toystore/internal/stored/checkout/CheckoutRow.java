package toystore.internal.stored.checkout;

import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.id.OrderProof;
import toystore.protocol.api.Added;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refusal.Reason;

/**
 * The state of a checkout at one point in time. The times are in the log time of the order log, in
 * milliseconds.
 *
 * @param holdId the hold with which the catalog has set the units aside, or {@link #NO_HOLD}
 * @param closed for an expired checkout, whether the expiry is final, so that no confirm can
 *     succeed
 * @param firstOrder the order number of the first line, or -1 if the checkout is not confirmed
 * @param pools the units that the checkout has taken from each pool
 * @param entry the queue that the checkout has entered, with the conditions for its turn; null if
 *     it has entered no queue
 * @param cause why a late payment, which is an attempt to confirm the expired checkout, was refused
 * @param paidBy the payment label; see {@link PaidBy#of(CheckoutRow)}
 */
public record CheckoutRow(
    UUID id,
    UUID holdId,
    Checkout.State state,
    boolean closed,
    @Nullable String customer,
    @Nullable String reference,
    long createdMs,
    long deadlineMs,
    long firstOrder,
    List<Line> lines,
    @Added @Nullable List<PoolShare> pools,
    @Added @Nullable QueueEntry entry,
    @Added @Nullable Reason cause,
    @Added @Nullable String paidBy,
    @Added @Nullable ExchangeLink exchange)
    implements CborRecord {

  /**
   * The placeholder for the hold id of a checkout that has entered a queue but has not got its
   * turn. The catalog has set no units aside for such a checkout.
   */
  public static final UUID NO_HOLD = new UUID(0, 0);

  /**
   * Held units of one product.
   *
   * @param productVersion the version of the product after the hold
   */
  public record Line(String name, int quantity, long unitPriceCents, long productVersion) {}

  public CheckoutRow {
    lines = List.copyOf(lines);
  }

  /** Creates a checkout without pools. */
  public CheckoutRow(
      UUID id,
      UUID holdId,
      Checkout.State state,
      boolean closed,
      @Nullable String customer,
      @Nullable String reference,
      long createdMs,
      long deadlineMs,
      long firstOrder,
      List<Line> lines) {
    this(
        id,
        holdId,
        state,
        closed,
        customer,
        reference,
        createdMs,
        deadlineMs,
        firstOrder,
        lines,
        null,
        null,
        null,
        null,
        null);
  }

  /** Returns the number of this checkout's first journal record. */
  public long number() {
    return CheckoutIds.number(id);
  }

  /**
   * Returns the total price. The sum cannot overflow, because even the largest basket at the
   * highest prices fits into a long.
   */
  public long totalCents() {
    return lines.stream().mapToLong(line -> line.unitPriceCents() * line.quantity()).sum();
  }

  /** Returns the products and their quantities. */
  public List<Basket.Line> basket() {
    return lines.stream().map(line -> new Basket.Line(line.name(), line.quantity())).toList();
  }

  public List<PoolShare> shares() {
    return requireNonNullElse(pools, List.of());
  }

  public CheckoutRow until(long newDeadlineMs) {
    return with(state, closed, newDeadlineMs, cause);
  }

  public CheckoutRow ended(Checkout.State end, boolean forGood) {
    return with(end, forGood, deadlineMs, cause);
  }

  /** Returns this expired checkout as it is after a late payment was refused: closed for good. */
  public CheckoutRow refused(@Nullable Reason why) {
    return with(Checkout.State.EXPIRED, true, deadlineMs, why);
  }

  private CheckoutRow with(
      Checkout.State next, boolean forGood, long newDeadlineMs, @Nullable Reason why) {
    return new CheckoutRow(
        id,
        holdId,
        next,
        forGood,
        customer,
        reference,
        createdMs,
        newDeadlineMs,
        firstOrder,
        lines,
        pools,
        entry,
        why,
        paidBy,
        exchange);
  }

  /**
   * Returns this checkout in the confirmed state. Its orders have the numbers from {@code first}
   * on. The caller passes the hold, the lines and the units of pools, because they can differ from
   * those of the reservation. If an expired checkout is confirmed, the catalog has held its units
   * anew.
   */
  public CheckoutRow confirmed(
      UUID hold, List<Line> held, @Nullable List<PoolShare> shares, long first) {
    return new CheckoutRow(
        id,
        hold,
        Checkout.State.CONFIRMED,
        false,
        customer,
        reference,
        createdMs,
        deadlineMs,
        first,
        held,
        shares,
        entry,
        null,
        paidBy,
        exchange);
  }

  /** Returns this checkout as a part of an exchange, with the exchange's payment label. */
  public CheckoutRow in(ExchangeLink link, @Nullable String label) {
    return new CheckoutRow(
        id,
        holdId,
        state,
        closed,
        customer,
        reference,
        createdMs,
        deadlineMs,
        firstOrder,
        lines,
        pools,
        entry,
        cause,
        label,
        link);
  }

  /** Returns this checkout without the fields that {@link #view} does not need. */
  public CheckoutRow shown() {
    return new CheckoutRow(
        id,
        holdId,
        state,
        closed,
        customer,
        reference,
        createdMs,
        deadlineMs,
        firstOrder,
        lines,
        null,
        null,
        null,
        paidBy,
        exchange);
  }

  /** Returns the proof of the order for one line. The checkout must be confirmed. */
  public String proof(int line) {
    return OrderProof.ofHold(CheckoutIds.inOrder(CheckoutIds.line(holdId, line)));
  }

  /**
   * Returns the checkout as the API shows it.
   *
   * @param nowMs the log time of the order log, from which the remaining seconds of a reservation
   *     are computed
   * @param ahead the number of checkouts before this checkout in its queue; null if the checkout
   *     does not wait, or if the result is for an event of the feed
   */
  public Checkout view(long nowMs, @Nullable Long ahead) {
    List<Checkout.Line> shown = new ArrayList<>(lines.size());
    for (Line line : lines) {
      Long order = firstOrder < 0 ? null : firstOrder + shown.size();
      String proof = firstOrder < 0 ? null : proof(shown.size());
      Price price = new Price(line.unitPriceCents());
      shown.add(new Checkout.Line(line.name(), line.quantity(), price, order, proof));
    }
    Long left = state == Checkout.State.RESERVED ? Math.max(0, deadlineMs - nowMs) / 1000 : null;
    return new Checkout(
        id.toString(),
        state,
        customer,
        reference,
        left,
        BigDecimal.valueOf(totalCents(), 2),
        shown,
        ahead,
        PaidBy.of(this),
        exchangeOf());
  }

  /** Returns the number of the order whose tickets were exchanged for this checkout, or null. */
  public @Nullable Long exchangeOf() {
    return exchange == null ? null : exchange.order();
  }

  /** Returns the size of this checkout for a {@link ByteBudget}. */
  public int bytes() {
    return ByteBudget.FIXED
        + ByteBudget.of(customer)
        + ByteBudget.of(reference)
        + lines.stream().mapToInt(line -> ByteBudget.of(line.name())).sum()
        + PoolShare.bytes(pools)
        + ByteBudget.of(paidBy)
        + (exchange == null ? 0 : ExchangeLink.bytes(exchange.kept()))
        + (entry == null ? 0 : ByteBudget.of(entry.pool()));
  }
}
