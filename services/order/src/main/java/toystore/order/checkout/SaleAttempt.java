package toystore.order.checkout;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Refusal;
import toystore.protocol.sale.BasketHold;
import toystore.protocol.sale.BoughtOrder;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleRequest;
import toystore.protocol.sale.SaleStep;

/** One request on its way through the order leader. It has a step if the log must decide it. */
public final class SaleAttempt {

  private final SaleRequest request;
  private @Nullable BasketHold wanted;
  private @Nullable String customer;
  private @Nullable SaleStep step;
  private SaleAnswer answer = new SaleAnswer.Undecided("an equal request is in progress");

  public SaleAttempt(SaleRequest request) {
    this.request = request;
  }

  public SaleRequest request() {
    return request;
  }

  /** The units that the request would take, or null if it takes none. */
  public @Nullable BasketHold wanted() {
    return wanted;
  }

  public @Nullable String customer() {
    return customer;
  }

  public @Nullable SaleStep step() {
    return step;
  }

  public SaleAnswer answer() {
    return answer;
  }

  public void want(BasketHold hold, @Nullable String buyer) {
    wanted = hold;
    customer = buyer;
  }

  void leaveToLog(@Nullable BoughtOrder bought) {
    step = new SaleStep(request, null, bought);
  }

  public void grant(SaleStep.Held held) {
    step = new SaleStep(request, held, null);
  }

  public void answer(SaleAnswer given) {
    answer = given;
  }

  /** Notes why the request gets no units. The log must close the checkout of a late payment. */
  public void deny(SaleAnswer why) {
    if (request instanceof SaleRequest.Retake && isFinal(why)) {
      boolean hasCause = requireNonNull(wanted).orLess() != null;
      step = new SaleStep(request, null, null, hasCause ? cause(why) : null);
    } else {
      answer = why;
    }
  }

  /** Whether an answer is one that the front end passes on. */
  public static boolean isFinal(SaleAnswer answer) {
    return !(answer instanceof SaleAnswer.Undecided || answer instanceof SaleAnswer.NoRoom);
  }

  private static Refusal.Reason cause(SaleAnswer why) {
    return switch (why) {
      case SaleAnswer.Barred barred -> barred.reason();
      case SaleAnswer.OutOfStock _ -> Refusal.Reason.OUT_OF_STOCK;
      case SaleAnswer.PriceChanged _ -> Refusal.Reason.PRICE_CHANGED;
      case SaleAnswer.NoProduct _ -> Refusal.Reason.RETIRED;
      // A checkout without a customer also fails on a limit that was set since.
      default -> Refusal.Reason.LIMIT_EXCEEDED;
    };
  }
}
