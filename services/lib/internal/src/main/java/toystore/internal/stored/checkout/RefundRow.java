package toystore.internal.stored.checkout;

import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.OrderProof;
import toystore.protocol.api.Added;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refund;

/**
 * The tickets and the money of a cancellation. The journal stores this row beside the {@link
 * Cancellation}, except in records from before the store supported tickets.
 *
 * <p>If a request does not list its tickets, the store chooses them. It first takes the unused
 * tickets and then the admitted ones, each from the highest number down. So it only needs to record
 * how far down it has got, in {@code unusedFrom} and {@code allFrom}. These two numbers describe
 * all tickets that the store has chosen in the order's cancellations so far, even if the order has
 * a million units.
 *
 * <p>A refund can have several payers, such as the shop and the staff. It is then stored as several
 * records, one for each payer's part.
 *
 * @param number the position among the cancellations of the order, beginning with 1
 * @param units the numbers of the cancelled tickets; null if there are more than {@link
 *     Refund#MAX_UNITS}
 * @param named true if the request has listed the tickets, false if the store has chosen them
 * @param remainingCents the part of the order's total that is not refunded after this record
 * @param unusedFrom each ticket with this or a higher number is cancelled, unless it was ever
 *     admitted
 * @param allFrom each ticket with this or a higher number is cancelled
 * @param parts in the first record of a refund, the whole refund split by payer; null if the store
 *     has not split the refund according to who took the order's money
 * @param partOf in a later record of a refund, the {@code number} of the refund's first record;
 *     otherwise null
 */
public record RefundRow(
    int number,
    @Nullable List<Integer> units,
    boolean named,
    boolean ifUnused,
    long cents,
    long remainingCents,
    boolean payBack,
    @Nullable String once,
    @Nullable String by,
    int unusedFrom,
    int allFrom,
    @Added @Nullable String paidBy,
    @Added @Nullable ExchangeLink exchange,
    @Added @Nullable Paid parts,
    @Added @Nullable Integer partOf) {

  static final int UNIT_BYTES = 5;

  /** Returns this refund as a part of an exchange, with the exchange's payment label. */
  public RefundRow in(ExchangeLink link, @Nullable String label) {
    return changed(cents, payBack, label, link, parts);
  }

  /**
   * Returns a copy of this row with another amount and payer, for use as the first record of a
   * refund.
   *
   * @param amount the cents that this record refunds
   * @param byShop whether the shop pays this amount
   * @param label the payment label of this amount, or null
   * @param whole the whole refund split by payer, including the parts in later records
   */
  public RefundRow with(long amount, boolean byShop, @Nullable String label, @Nullable Paid whole) {
    return changed(amount, byShop, label, exchange, whole);
  }

  private RefundRow changed(
      long amount,
      boolean byShop,
      @Nullable String label,
      @Nullable ExchangeLink link,
      @Nullable Paid whole) {
    return new RefundRow(
        number,
        units,
        named,
        ifUnused,
        amount,
        remainingCents + cents - amount,
        byShop,
        once,
        by,
        unusedFrom,
        allFrom,
        label,
        link,
        whole,
        partOf);
  }

  /**
   * Returns the row for the next part of this refund. That part cancels no tickets, and the shop
   * does not pay it.
   */
  public RefundRow nextPart(String label, long amount) {
    return new RefundRow(
        number + 1,
        List.of(),
        false,
        false,
        amount,
        remainingCents - amount,
        false,
        null,
        by,
        unusedFrom,
        allFrom,
        label,
        null,
        null,
        requireNonNullElse(partOf, number));
  }

  /**
   * Builds the row for a cancellation from before the store supported tickets. Such a cancellation
   * counts as cancelling the tickets with the highest numbers, and as refunding their price.
   */
  public static RefundRow ofEarlier(Cancellation made, long unitPriceCents, int number) {
    int first = made.remaining() + 1;
    return new RefundRow(
        number,
        made.quantity() > Refund.MAX_UNITS
            ? null
            : IntStream.range(first, first + made.quantity()).boxed().toList(),
        false,
        false,
        unitPriceCents * made.quantity(),
        unitPriceCents * made.remaining(),
        true,
        null,
        null,
        first,
        first,
        null,
        null,
        null,
        null);
  }

  /** Returns the refund as the API shows it; see {@link Refund}. */
  public Refund view(
      Cancellation made,
      BoughtOrder from,
      long wallMs,
      @Nullable String checkout,
      @Nullable String calledOff,
      @Nullable String countsUnder,
      @Nullable BigDecimal owed) {
    return new Refund(
        made.orderNumber(),
        number,
        made.quantity(),
        made.restock(),
        made.reason(),
        made.remaining(),
        units,
        ifUnused,
        BigDecimal.valueOf(cents, 2),
        payBack,
        once,
        Instant.ofEpochMilli(wallMs).toString(),
        by,
        from.order().name(),
        new Price(from.order().unitPriceCents()),
        checkout,
        from.customer(),
        paidBy,
        exchange == null ? null : exchange.checkout().toString(),
        calledOff,
        partOf,
        payBack ? null : countsUnder,
        owed,
        OrderProof.ofHold(from.order().holdId()));
  }

  /** Returns the size of this row for a {@link ByteBudget}. */
  public int bytes() {
    return ByteBudget.of(once)
        + ByteBudget.of(by)
        + ByteBudget.of(paidBy)
        + (exchange == null ? 0 : ExchangeLink.bytes(exchange.kept()))
        + (units == null ? 0 : UNIT_BYTES * units.size());
  }
}
