package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.protocol.api.Refusal;

/** One request on its way through the order leader. It has a step if the log must decide it. */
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

  /** The units that the request would take, or null if it takes none. */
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

  /** Notes the order whose tickets the request cancels. */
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

  /** Notes why the request gets no units. The log must close the checkout of a late payment. */
  public void deny(CheckoutAnswer why) {
    if (request instanceof CheckoutRequest.Retake && isFinal(why)) {
      boolean hasCause = requireNonNull(wanted).orLess();
      step = new CheckoutStep(request, null, null, hasCause ? cause(why) : null);
    } else {
      answer = why;
    }
  }

  /** Whether an answer is one that the front end passes on. */
  public static boolean isFinal(CheckoutAnswer answer) {
    return !(answer instanceof CheckoutAnswer.Undecided || answer instanceof CheckoutAnswer.NoRoom);
  }

  private static Refusal.Reason cause(CheckoutAnswer why) {
    return switch (why) {
      case CheckoutAnswer.Barred barred -> barred.reason();
      case CheckoutAnswer.OutOfStock _ -> Refusal.Reason.OUT_OF_STOCK;
      case CheckoutAnswer.PriceChanged _ -> Refusal.Reason.PRICE_CHANGED;
      case CheckoutAnswer.NoProduct _ -> Refusal.Reason.RETIRED;
      // A checkout without a customer also fails on a limit that was set since.
      default -> Refusal.Reason.LIMIT_EXCEEDED;
    };
  }
}
