package toystore.internal.stored.checkout;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.codec.CborValue;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.FeatureLevel;
import toystore.protocol.api.Added;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Refund;

/** A write that a front end passes to the order leader. Each request is safe to repeat. */
public sealed interface CheckoutRequest extends CborRecord {
  /** Returns the size of this request for a {@link ByteBudget}. */
  default int bytes() {
    return ByteBudget.FIXED;
  }

  /**
   * Returns the id that all attempts of this request have in common. When the leader refuses one
   * attempt, it remembers the refusal under this id. So a delayed earlier attempt cannot succeed
   * after the refusal.
   *
   * <p>Returns null if the request needs no such protection, because a refusal of it is final
   * anyway. A confirm does need the protection: it is refused while its checkout waits in a queue,
   * but could succeed once the checkout has its turn.
   */
  default @Nullable UUID repetitionId() {
    if (this instanceof Keyed keyed) {
      return keyed.keyId();
    }
    return this instanceof Confirm confirm ? confirm.checkout() : null;
  }

  /** Returns the {@link FeatureLevel} that the store must have for this request. */
  default int level() {
    return FeatureLevel.BASE;
  }

  /**
   * A request with an id from an idempotency key. Only this id distinguishes a repetition from a
   * new request with the same content.
   */
  interface Keyed extends CborValue {
    UUID keyId();

    default RequestKey key() {
      return new RequestKey(keyId(), CheckoutIds.digest(this));
    }

    /**
     * Returns whether this request is a repetition of an earlier request.
     *
     * @param first the key of the earlier request, as its journal record stores it
     */
    default boolean repeats(@Nullable RequestKey first) {
      return key().equals(first);
    }
  }

  /** A request that concerns an existing checkout. */
  interface ToCheckout {
    UUID checkout();
  }

  /**
   * Reserves a basket, in which no product occurs twice.
   *
   * @param waits whether the checkout joins a queue
   */
  @CborTag(0)
  record Create(
      UUID keyId,
      List<Basket.Line> lines,
      @Nullable String customer,
      @Nullable String reference,
      int seconds,
      @Nullable Long expectedCents,
      boolean confirm,
      @Added boolean waits,
      @Added @Nullable String paidBy)
      implements CheckoutRequest, Keyed {

    public Create(
        UUID keyId,
        List<Basket.Line> lines,
        @Nullable String customer,
        @Nullable String reference,
        int seconds,
        @Nullable Long expectedCents,
        boolean confirm) {
      this(keyId, lines, customer, reference, seconds, expectedCents, confirm, false, null);
    }

    @Override
    public int bytes() {
      return ByteBudget.FIXED
          + ByteBudget.of(customer)
          + ByteBudget.of(reference)
          + ByteBudget.of(paidBy)
          + lines.stream().mapToInt(line -> ByteBudget.of(line.name())).sum();
    }
  }

  /**
   * A purchase that has a customer, or whose product has pools or sale times.
   *
   * @param keyId the order id
   * @param client the name of the client from whose idempotency key the id was derived. The leader
   *     removes the name before it logs the request
   */
  @CborTag(1)
  record Purchase(
      UUID keyId, Basket.Line line, @Nullable String customer, @Added @Nullable String client)
      implements CheckoutRequest, Keyed {

    @Override
    public int bytes() {
      return ByteBudget.FIXED + ByteBudget.of(customer) + ByteBudget.of(line.name());
    }
  }

  /**
   * Confirms a checkout. The leader needs no call to the catalog for this.
   *
   * @param retry if the checkout has expired, whether a {@link Retake} may still confirm it.
   *     Otherwise the confirm is refused for good
   */
  @CborTag(2)
  record Confirm(UUID checkout, boolean retry) implements CheckoutRequest, ToCheckout {}

  /**
   * Confirms an expired checkout if its units can be held again. Otherwise closes the checkout, so
   * that it can never be confirmed.
   */
  @CborTag(3)
  record Retake(UUID checkout) implements CheckoutRequest, ToCheckout {}

  @CborTag(4)
  record Release(UUID checkout) implements CheckoutRequest, ToCheckout {}

  @CborTag(5)
  record Extend(UUID keyId, UUID checkout, int seconds)
      implements CheckoutRequest, Keyed, ToCheckout {}

  /**
   * Cancels units of an order, or refunds money.
   *
   * @param terms the refund details; null if the request sets none of them
   * @param by the name of the client
   * @param takesUsed true if tickets that were already admitted may be cancelled. Null counts as
   *     false. The digest in {@link #key} leaves this field out. So a retry still matches a first
   *     attempt that was stored without the field, and gets the outcome of that attempt
   */
  @CborTag(6)
  record Cancel(
      UUID keyId,
      long order,
      int quantity,
      boolean restock,
      @Nullable String reason,
      @Added @Nullable RefundDetails terms,
      @Added @Nullable String by,
      @Added @Nullable Boolean takesUsed)
      implements CheckoutRequest, Keyed {
    /** Returns whether a part of the refund is paid by card; see {@link RefundDetails#byCard}. */
    public boolean hasPartByCard() {
      return terms != null && terms.byCard() != null;
    }

    @Override
    public int level() {
      return hasPartByCard() ? FeatureLevel.SAFE_RESCUES : FeatureLevel.BASE;
    }

    /**
     * Returns a key whose digest omits the fields {@code by}, {@code takesUsed} and {@link
     * RefundDetails#divides}. The first attempt may have been logged at an earlier feature level
     * that lacked such fields, and a repetition must still match it.
     */
    @Override
    public RequestKey key() {
      return keyWith(terms);
    }

    /**
     * Returns whether this request repeats the earlier request whose key is {@code first}. The two
     * requests also match if they differ only in that the earlier request had {@link
     * RefundDetails#ifUnused()} set to false. The clients of release 1.5.0 sent false where current
     * clients send true.
     */
    @Override
    public boolean repeats(@Nullable RequestKey first) {
      return key().equals(first) || (terms != null && keyWith(terms.ifUnused(false)).equals(first));
    }

    private RequestKey keyWith(@Nullable RefundDetails details) {
      RefundDetails undivided = details == null ? null : details.undivided();
      var asked = new Cancel(keyId, order, quantity, restock, reason, undivided, null, null);
      return new RequestKey(keyId, CheckoutIds.digest(asked));
    }

    @Override
    public int bytes() {
      // Allow for the product and the customer, which the leader adds to the logged request, and
      // for an answer that lists each ticket.
      int units = Math.min(quantity, Refund.MAX_UNITS);
      return 5 * ByteBudget.FIXED
          + ByteBudget.of(reason)
          + ByteBudget.of(by)
          + (terms == null ? 0 : ByteBudget.of(terms.once()))
          + RefundRow.UNIT_BYTES * units;
    }
  }

  /**
   * An exchange: cancels tickets at their value, and confirms a new basket instead of them.
   *
   * @param units the numbers of the tickets to cancel, distinct and in ascending order
   * @param expectedCents the difference that the client expects: the total of the new basket less
   *     the value of the old tickets
   * @param byCard if the buyer gets money back, the cents that are paid back by card
   */
  @CborTag(7)
  record Exchange(
      UUID keyId,
      long order,
      List<Integer> units,
      List<Basket.Line> lines,
      @Nullable Long expectedCents,
      @Nullable String paidBy,
      boolean ifUnused,
      @Nullable String by,
      @Added @Nullable Long byCard)
      implements CheckoutRequest, Keyed {

    @Override
    public int level() {
      return byCard != null ? FeatureLevel.SAFE_RESCUES : FeatureLevel.BASE;
    }

    /**
     * Returns the cancellation that is the first half of this exchange. The second half, the new
     * checkout, must have the key of this request, because the order log uses that key to find the
     * checkout that a hold belongs to. So the cancellation gets another key, which is derived from
     * the request's key.
     */
    public Cancel cancel() {
      return new Cancel(
          CheckoutIds.of("exchange", keyId.toString()),
          order,
          units.size(),
          true,
          "exchange",
          new RefundDetails(units, ifUnused, null, false, null),
          by,
          null);
    }

    @Override
    public int bytes() {
      return cancel().bytes() + ByteBudget.of(paidBy) + ExchangeLink.bytes(lines);
    }
  }

  /**
   * The requests that a front end sends to the order leader in one call.
   *
   * @param budgetMs how long the front end waits for the answers
   * @param proofs the proofs of orders that clients have sent, or null if there are none. The
   *     leader executes the batch only if every proof matches its order
   */
  record Batch(
      long budgetMs, List<CheckoutRequest> requests, @Added @Nullable List<OrderProof> proofs)
      implements CborRecord {}
}
