package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.protocol.api.Refusal;

/**
 * The state of one request while the order leader processes it. If the request must be decided
 * through the order log, it gets a {@link CheckoutStep}, which becomes part of a log entry.
 */
public final class CheckoutAttempt {

  private final CheckoutRequest request;
  private @Nullable BasketHold wanted;
  private @Nullable String customer;
  private @Nullable BoughtOrder bought;
  private @Nullable CheckoutStep step;
  private CheckoutAnswer answer = new CheckoutAnswer.Undecided("an equal request is in progress");

  public CheckoutAttempt(CheckoutRequest request) {
    this.request = request;
  }

  public CheckoutRequest request() {
    return request;
  }

  /** Returns the hold that the request needs from the catalog, or null if it takes no units. */
  public @Nullable BasketHold wanted() {
    return wanted;
  }

  public @Nullable String customer() {
    return customer;
  }

  public @Nullable CheckoutStep step() {
    return step;
  }

  public CheckoutAnswer answer() {
    return answer;
  }

  public void want(BasketHold hold, @Nullable String buyer) {
    wanted = hold;
    customer = buyer;
  }

  /** Stores the order whose tickets the request cancels. */
  void takeFrom(BoughtOrder order) {
    bought = order;
  }

  void leaveToLog() {
    step = new CheckoutStep(request, null, bought);
  }

  public void grant(CheckoutStep.Held held) {
    step = new CheckoutStep(request, held, bought);
  }

  public void answer(CheckoutAnswer given) {
    answer = given;
  }

  /**
   * Stores the reason why the request gets no units. Normally that reason becomes the answer.
   *
   * <p>The exception is a late payment (the confirm of an expired checkout) whose refusal is final.
   * It gets a {@link CheckoutStep} instead, because a log entry must record that the checkout can
   * never be confirmed.
   */
  public void deny(CheckoutAnswer why) {
    if (request instanceof CheckoutRequest.Retake && isFinal(why)) {
      boolean hasCause = requireNonNull(wanted).orLess();
      step = new CheckoutStep(request, null, null, hasCause ? cause(why) : null);
    } else {
      answer = why;
    }
  }

  /**
   * Returns whether the front end passes this answer on to the client. After any other answer, it
   * repeats the request.
   */
  public static boolean isFinal(CheckoutAnswer answer) {
    return !(answer instanceof CheckoutAnswer.Undecided || answer instanceof CheckoutAnswer.NoRoom);
  }

  private static Refusal.Reason cause(CheckoutAnswer why) {
    return switch (why) {
      case CheckoutAnswer.Barred barred -> barred.reason();
      case CheckoutAnswer.OutOfStock _ -> Refusal.Reason.OUT_OF_STOCK;
      case CheckoutAnswer.PriceChanged _ -> Refusal.Reason.PRICE_CHANGED;
      case CheckoutAnswer.NoProduct _ -> Refusal.Reason.RETIRED;
      // Either the customer would exceed a limit, or the checkout has no customer although one is
      // required. The second case arises if a product or pool got a limit per customer after the
      // checkout was reserved.
      default -> Refusal.Reason.LIMIT_EXCEEDED;
    };
  }
}
