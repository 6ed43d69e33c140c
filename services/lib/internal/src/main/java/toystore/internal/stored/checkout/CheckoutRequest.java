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

/** A write that a front end passes to the order leader. Each can be repeated safely. */
public sealed interface CheckoutRequest extends CborRecord {
  /** See {@link ByteBudget}. */
  default int bytes() {
    return ByteBudget.FIXED;
  }

  /**
   * The id that a request shares with its repetitions, or null if it can never succeed after a
   * refusal. A confirm can, if it was refused because its checkout still waited.
   */
  default @Nullable UUID repetitionId() {
    if (this instanceof Keyed keyed) {
      return keyed.keyId();
    }
    return this instanceof Confirm confirm ? confirm.checkout() : null;
  }

  /** The {@link FeatureLevel} that the store must have for this request. */
  default int level() {
    return FeatureLevel.BASE;
  }

  /** A request that only its id tells from an equal one. */
  interface Keyed extends CborValue {
    UUID keyId();

    default RequestKey key() {
      return new RequestKey(keyId(), CheckoutIds.digest(this));
    }

    /** Whether this is the request that a record has stored under this key. */
    default boolean repeats(@Nullable RequestKey first) {
      return key().equals(first);
    }
  }

  /** A request to an existing checkout. */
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
   * A purchase with a customer, or of a product with pools or sale times.
   *
   * @param keyId the order id
   * @param client whose key has given this id; the leader removes it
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
   * Confirms a checkout, without the catalog.
   *
   * @param retry whether an expired checkout stays open for a {@link Retake}
   */
  @CborTag(2)
  record Confirm(UUID checkout, boolean retry) implements CheckoutRequest, ToCheckout {}

  /** Confirms an expired checkout if its units can be had again, and otherwise closes it. */
  @CborTag(3)
  record Retake(UUID checkout) implements CheckoutRequest, ToCheckout {}

  @CborTag(4)
  record Release(UUID checkout) implements CheckoutRequest, ToCheckout {}

  @CborTag(5)
  record Extend(UUID keyId, UUID checkout, int seconds)
      implements CheckoutRequest, Keyed, ToCheckout {}

  /**
   * Cancels units of an order, or gives money back.
   *
   * @param terms null unless the request has one of these fields
   * @param by the name of the client
   * @param takesUsed true if the request allows used tickets. Null counts as false. The field is no
   *     part of the request's key, so a stored request keeps its outcome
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
    /** See {@link RefundDetails#byCard}. */
    public boolean hasPartByCard() {
      return terms != null && terms.byCard() != null;
    }

    @Override
    public int level() {
      return hasPartByCard() ? FeatureLevel.SAFE_RESCUES : FeatureLevel.BASE;
    }

    /** The log may have the first attempt without what came with a later level. */
    @Override
    public RequestKey key() {
      return keyWith(terms);
    }

    /** The clients of release 1.5.0 sent false for {@code ifUnused} where today's send true. */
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
      // The leader adds the product and the customer, and its answer may name each ticket.
      int units = Math.min(quantity, Refund.MAX_UNITS);
      return 5 * ByteBudget.FIXED
          + ByteBudget.of(reason)
          + ByteBudget.of(by)
          + (terms == null ? 0 : ByteBudget.of(terms.once()))
          + RefundRow.UNIT_BYTES * units;
    }
  }

  /**
   * An exchange: cancels tickets at their value, and confirms a basket in their place.
   *
   * @param units different tickets in ascending order
   * @param expectedCents the expected difference
   * @param byCard the cents of a negative difference that go back by card
   */
  @CborTag(7)
  record Swap(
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

    /** The first part. The checkout has the key of the request, through which its hold is found. */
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
   * One call of a front end.
   *
   * @param budgetMs how long the front end waits for the answers
   * @param proofs the leader executes the batch only if all are right; null if there are none
   */
  record Batch(
      long budgetMs, List<CheckoutRequest> requests, @Added @Nullable List<OrderProof> proofs)
      implements CborRecord {}
}
