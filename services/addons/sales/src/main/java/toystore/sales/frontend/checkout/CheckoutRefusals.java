package toystore.sales.frontend.checkout;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import toystore.frontend.product.UnknownProducts;
import toystore.frontend.purchase.BasketErrors;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.node.metrics.Meters;
import toystore.protocol.api.Refusal;

/**
 * Converts the order leader's unsuccessful answers into API errors, and counts the refusals by
 * reason.
 */
public final class CheckoutRefusals implements BasketErrors {
  private final UnknownProducts products;
  private final Map<Refusal.Reason, Counter> counters = new EnumMap<>(Refusal.Reason.class);

  public CheckoutRefusals(UnknownProducts products, MeterRegistry metrics) {
    this.products = products;
    EnumSet<Refusal.Reason> reasons =
        EnumSet.range(Refusal.Reason.OUT_OF_STOCK, Refusal.Reason.TOO_MANY);
    reasons.addAll(EnumSet.range(Refusal.Reason.NOT_OPEN, Refusal.Reason.WAITING));
    reasons.addAll(
        List.of(
            Refusal.Reason.CANCELLED,
            Refusal.Reason.ALREADY_ADMITTED,
            Refusal.Reason.TOO_MUCH,
            Refusal.Reason.ALREADY_REFUNDED));
    for (Refusal.Reason reason : reasons) {
      counters.put(
          reason,
          Meters.counter(
              metrics,
              "toystore.checkout.refusals",
              "Requests about checkouts and cancellations that got status 409.",
              "reason",
              reason.toString()));
    }
  }

  @Override
  public ApiException error(CheckoutAnswer answer) throws InterruptedException {
    return switch (answer) {
      case CheckoutAnswer.OutOfStock(var lines) ->
          refused(
              "not enough stock: " + describe(lines, "", " left"),
              new Refusal(Refusal.Reason.OUT_OF_STOCK, lines, null, null, null, null, null, null));
      case CheckoutAnswer.OverLimit(var lines) ->
          refused(
              "the customer would pass a limit: it allows " + describe(lines, " more", ""),
              new Refusal(
                  Refusal.Reason.LIMIT_EXCEEDED, lines, null, null, null, null, null, null));
      case CheckoutAnswer.PriceChanged(long cents, Long difference) -> {
        BigDecimal total = BigDecimal.valueOf(cents, 2);
        yield refused(
            (difference == null
                    ? "the total is " + total
                    : "the difference is " + BigDecimal.valueOf(difference, 2))
                + ", not the expected one",
            new Refusal(Refusal.Reason.PRICE_CHANGED, null, total, null, null, null, null, null));
      }
      case CheckoutAnswer.Barred barred ->
          refused(
              barred.problem(),
              new Refusal(
                  barred.reason(),
                  null,
                  null,
                  null,
                  SaleTimes.format(barred.opensAtMs()),
                  null,
                  null,
                  null));
      case CheckoutAnswer.Ended(var state, var cause) ->
          refused(
              "the checkout has ended: it is "
                  + state
                  + (cause == null
                      ? ""
                      : ", and its units could not be taken again (" + cause + ")"),
              new Refusal(
                  Refusal.Reason.valueOf(state.name()), null, null, null, null, cause, null, null));
      case CheckoutAnswer.TooMany(int remaining) ->
          refused(
              "the order has only " + remaining + " left to cancel",
              new Refusal(Refusal.Reason.TOO_MANY, null, null, remaining, null, null, null, null));
      case CheckoutAnswer.NotRefunded refusal -> notRefunded(refusal);
      case CheckoutAnswer.NoProduct(String name) -> named(products.notFound(name).problem());
      case CheckoutAnswer.Failed(var problem) -> new ApiException(problem);
      case CheckoutAnswer.Done _,
          CheckoutAnswer.Refunded _,
          CheckoutAnswer.Undecided _,
          CheckoutAnswer.NoRoom _,
          CheckoutAnswer.Lapsed _ ->
          throw new IllegalArgumentException("not a refusal: " + answer.getClass());
    };
  }

  private ApiException notRefunded(CheckoutAnswer.NotRefunded answer) {
    BigDecimal left = BigDecimal.valueOf(answer.remainingCents(), 2);
    Refusal.Reason reason = answer.reason();
    String message =
        switch (reason) {
          case CANCELLED -> "ticket " + answer.unit() + " of the order is already cancelled";
          case ALREADY_ADMITTED -> "ticket " + answer.unit() + " of the order has been used";
          case TOO_MUCH -> "the order has only " + left + " left to refund";
          case ALREADY_REFUNDED -> "the order already has a cancellation with this label in once";
          default -> throw new IllegalArgumentException("no refund is refused with " + reason);
        };
    return refused(
        message,
        new Refusal(
            reason,
            null,
            null,
            null,
            null,
            null,
            null,
            reason == Refusal.Reason.TOO_MUCH ? left : null));
  }

  /**
   * Returns the refusal for a request that is allowed only a limited number of times and has
   * reached that limit, such as the extension of a checkout.
   */
  ApiException noneLeft(String message) {
    return refused(
        message, new Refusal(Refusal.Reason.TOO_MANY, null, null, 0, null, null, null, null));
  }

  /**
   * Returns the error for an unknown product. A basket can have many products, so the message of a
   * 404 includes the product's name.
   */
  private static ApiException named(ApiProblem problem) {
    String message =
        problem.message() + (problem.code() == 404 ? ": '" + problem.requested() + "'" : "");
    return new ApiException(
        new ApiProblem(problem.code(), message, problem.requested(), problem.suggestion()));
  }

  private static String describe(List<Refusal.Line> lines, String afterNumber, String afterName) {
    Refusal.Line first = lines.getFirst();
    return first.available()
        + afterNumber
        + " of '"
        + first.name()
        + "'"
        + afterName
        + ", "
        + first.wanted()
        + " wanted"
        + (lines.size() == 1 ? "" : " (the first of " + lines.size() + " such lines)");
  }

  private ApiException refused(String message, Refusal refusal) {
    return refused(new ApiProblem(409, message), refusal);
  }

  private ApiException refused(ApiProblem problem, Refusal refusal) {
    requireNonNull(counters.get(refusal.reason())).increment();
    return ApiException.refused(problem, refusal);
  }
}
