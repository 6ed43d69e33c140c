package toystore.internal.message.checkout;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.message.purchase.UndecidedAnswer;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.Paid;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.checkout.RefundRow;
import toystore.protocol.api.Added;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;

/** The order leader's answer to a {@link CheckoutRequest}. */
public sealed interface CheckoutAnswer extends CborRecord {
  /**
   * The request has succeeded, either now or in an earlier attempt.
   *
   * @param checkout the state of the checkout at the time {@code nowMs}
   * @param nowMs a time on the clock of the order log, in milliseconds
   * @param replayed whether an earlier attempt had already succeeded
   * @param ahead the number of checkouts before this checkout in its queue, if it is waiting
   * @param exchanged the cancellation of the old tickets, if the request was an exchange
   */
  @CborTag(0)
  record Done(
      CheckoutRow checkout,
      long nowMs,
      boolean replayed,
      @Added @Nullable Long ahead,
      @Added @Nullable Refunded exchanged)
      implements CheckoutAnswer {
    public Done(CheckoutRow checkout, long nowMs, boolean replayed) {
      this(checkout, nowMs, replayed, null, null);
    }

    /** Returns the checkout as the API shows it. */
    public Checkout view() {
      return checkout.view(nowMs, ahead);
    }

    /**
     * Converts this answer into the answer to a purchase. This is needed because the leader decides
     * some purchases as checkouts with one line.
     */
    public PurchaseRequest.Placed placed() {
      long version = checkout.lines().get(0).productVersion();
      return new PurchaseRequest.Placed(
          checkout.firstOrder(), version, replayed, checkout.proof(0));
    }
  }

  /** The request has cancelled units or refunded money, either now or in an earlier attempt. */
  @CborTag(13)
  record Refunded(
      Cancellation cancellation, BoughtOrder from, RefundRow row, long wallMs, boolean replayed)
      implements CheckoutAnswer {
    /** Returns the refund as the API shows it. */
    public Refund view() {
      Paid parts = row.parts();
      BigDecimal owed =
          parts == null || parts.staff() == 0 ? null : BigDecimal.valueOf(parts.staff(), 2);
      String label = requireNonNullElse(PaidBy.of(row, from::paidBy), "");
      return row.view(cancellation, from, wallMs, null, null, label, owed);
    }

    /**
     * Returns this answer without the fields that an older front end could not read.
     *
     * @param divided true if the request has not said who pays the refund, so that the store has
     *     split the refund between the shop and the staff. Only a front end that can read this
     *     split sends such a request, so the answer then keeps the split
     */
    public Refunded forFrontEnd(boolean divided) {
      RefundRow known = divided ? row : row.with(row.cents(), row.payBack(), row.paidBy(), null);
      return new Refunded(
          cancellation, from.withLabel(from.paidBy()).withCurrencyUnit(1), known, wallMs, replayed);
    }
  }

  /**
   * A cancellation is refused, because its {@link RefundDetails} cannot be fulfilled. For example,
   * a ticket is already cancelled, or the amount is too high.
   *
   * @param unit the number of the ticket that is already cancelled or was admitted; 0 for any other
   *     reason
   * @param remainingCents the part of the order's total that has not been refunded yet
   */
  @CborTag(14)
  record NotRefunded(Refusal.Reason reason, int unit, long remainingCents)
      implements CheckoutAnswer {}

  /** The request may or may not have had an effect, and must be repeated. */
  @CborTag(2)
  record Undecided(String why) implements CheckoutAnswer, UndecidedAnswer {}

  /**
   * A confirm has found its checkout expired. The front end may still send a {@link
   * CheckoutRequest.Retake}, which confirms the checkout if its units can be held again.
   */
  @CborTag(3)
  record Lapsed() implements CheckoutAnswer {}

  @CborTag(4)
  record OutOfStock(List<Refusal.Line> lines) implements CheckoutAnswer {}

  @CborTag(5)
  record OverLimit(List<Refusal.Line> lines) implements CheckoutAnswer {}

  @CborTag(6)
  record PriceChanged(long totalCents, @Added @Nullable Long differenceCents)
      implements CheckoutAnswer {}

  /**
   * The request is refused, because the checkout has already ended in a state that conflicts with
   * it. An example is a confirm of a released checkout.
   */
  @CborTag(7)
  record Ended(Checkout.State state, @Added Refusal.@Nullable Reason cause)
      implements CheckoutAnswer {
    public Ended(Checkout.State state) {
      this(state, null);
    }
  }

  @CborTag(8)
  record TooMany(int remaining) implements CheckoutAnswer {}

  /** The product does not exist, or is retired. */
  @CborTag(9)
  record NoProduct(String name) implements CheckoutAnswer {}

  /** Any other error. The request has had no effect. */
  @CborTag(10)
  record Failed(ApiProblem problem) implements CheckoutAnswer {}

  /**
   * The leader has not decided the request, because the batch was full. The leader limits the bytes
   * that the replicas must read for one batch, and the bytes of the batch's answers. At least one
   * request always fits. This answer is not a refusal, because an earlier attempt of the same
   * request may have fitted into its batch and taken effect.
   */
  @CborTag(11)
  record NoRoom() implements CheckoutAnswer, UndecidedAnswer {
    @Override
    public String why() {
      return "too many requests to large checkouts wait";
    }
  }

  /**
   * The request is refused because the sale is not open, or because of the rules of a queue.
   *
   * @param name the product or pool that causes the refusal
   */
  @CborTag(12)
  record Barred(Refusal.Reason reason, String name, @Nullable Long opensAtMs)
      implements CheckoutAnswer {

    /** Returns the error for the client, without the machine-readable field {@code reason}. */
    public ApiProblem problem() {
      String message =
          switch (reason) {
            case NOT_OPEN -> "the sale of '" + name + "' opens at " + SaleTimes.format(opensAtMs);
            case CLOSED -> "the sale of '" + name + "' has closed";
            case OTHERS_WAITING ->
                "others wait for '" + name + "'; a checkout with \"wait\":true joins the queue";
            case ALREADY_WAITING ->
                "this customer already waits for '"
                    + name
                    + "'; release that checkout to enter another one";
            case QUEUE_FULL ->
                "too many checkouts wait, so nobody can join the queue of '" + name + "' now";
            case WAITING ->
                "the checkout still waits for '" + name + "'; try again when it is reserved";
            default ->
                throw new IllegalStateException("no sale time or queue refuses with " + reason);
          };
      return new ApiProblem(409, message, name, null);
    }
  }

  /**
   * Converts this refusal into the form that the answer to a {@link PurchaseRequest} has. This is
   * needed if a purchase without a customer was decided as a checkout.
   */
  default PurchaseRequest.Why toPurchase() {
    return switch (this) {
      case OutOfStock lacking -> new PurchaseRequest.Why(lacking.lines(), null, null, null, null);
      case Barred barred ->
          new PurchaseRequest.Why(
              List.of(), barred.reason(), barred.name(), barred.opensAtMs(), null);
      case Failed failed -> new PurchaseRequest.Why(List.of(), null, null, null, failed.problem());
      default -> throw new IllegalStateException("no purchase without a customer gets " + this);
    };
  }

  /** Converts the refusal of a purchase back; the reverse of {@link #toPurchase}. */
  static CheckoutAnswer of(PurchaseRequest.Why why) {
    Refusal.Reason reason = why.reason();
    if (reason != null) {
      return new Barred(reason, requireNonNull(why.name()), why.opensAtMs());
    }
    return why.lacking().isEmpty()
        ? new Failed(requireNonNull(why.problem()))
        : new OutOfStock(why.lacking());
  }

  /**
   * The answers to a batch, one for each request. A front end ignores any fields that a newer
   * release adds to them.
   */
  record Batch(List<CheckoutAnswer> answers) implements CborRecord.Lenient {}
}
