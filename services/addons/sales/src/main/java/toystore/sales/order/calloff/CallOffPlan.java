package toystore.sales.order.calloff;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.text.Spelling;
import toystore.protocol.api.CallOffState;
import toystore.sales.message.CallOffMessage;

/**
 * Decides the next step of a call-off from the data that the leader has read. It makes no calls to
 * other nodes.
 *
 * <p>The seller makes one <em>choice</em> for each product of the pool. The choice says whether the
 * product's tickets are cancelled, are refunded a fixed amount, or are refunded their fair share.
 *
 * @param before the call-off's newest state in the journal, or null if the pool has never had a
 *     call-off
 * @param next that state with the request's choices added, or the first state of a new call-off
 */
record CallOffPlan(
    CallOffMessage request, PoolRows rows, @Nullable PoolCalledOff before, PoolCalledOff next) {
  enum Step {
    NONE,
    FORECAST,
    LOG_CHOICES,
    RELEASE,
    REFUND,
    AWAIT_HOLDS,
    FINISH
  }

  /**
   * Returns a plan that continues the pool's call-off, or begins a new one.
   *
   * @throws ApiException with status 400 if the request is not valid for this pool
   */
  static CallOffPlan of(
      CallOffMessage request,
      PoolRows rows,
      @Nullable PoolCalledOff before,
      PoolCalledOff.Start start) {
    String pool = request.pool();
    Long number = request.number();
    if (number != null && (before == null || before.first() != number)) {
      throw ApiException.badRequest(
          "number is not that of this pool's newest call-off; look at the pool, and leave it out to call the pool off");
    }
    if (request.choices().hasFairShare() && !rows.isEvening(pool)) {
      throw ApiException.badRequest(
          "the fair share is only for an evening, and this pool has no starts_at; choose for each product, or set it for this pool and for every other evening of its passes");
    }
    // If the pool was reopened after its last call-off, the request may begin a new call-off. The
    // journal does not record a reopening, so check the pool's field calledOff, which the catalog
    // clears when the pool is reopened.
    PoolCalledOff next =
        before != null && (before.runs() || rows.setup(pool).calledOff() != null || number != null)
            ? before.with(before.state(), before.choices().and(request.choices()))
            : new PoolCalledOff(pool, 0, CallOffState.RUNNING, start, request.choices(), false);
    if (next.choices().named().size() > CallOffChoices.MAX_NAMED) {
      throw ApiException.badRequest(
          "a call-off can name at most "
              + CallOffChoices.MAX_NAMED
              + " products; choose for the others at once");
    }
    return new CallOffPlan(request, rows, before, next);
  }

  boolean begins() {
    return next.first() == 0;
  }

  /**
   * Returns whether a new call-off may close the pool before the {@link PoolSurvey} has read all
   * orders, which can take long. It may if the seller has made a choice (how to refund) for every
   * product found so far, and no choice is for an unknown product.
   */
  boolean closesEarly(PoolSurvey survey) {
    return begins()
        && !request.dryRun()
        && unknownProduct(survey) == null
        && survey.products.keySet().stream().allMatch(name -> next.choices().of(name) != null);
  }

  /**
   * Returns the next step. The survey must have read to the end of the journal, unless {@link
   * #closesEarly} returned true.
   *
   * @throws ApiException with status 400 if a product has no choice, or a choice is for an unknown
   *     product
   */
  Step step(PoolSurvey survey) {
    requireKnownProducts(survey);
    CallOffState mark = rows.setup(request.pool()).calledOff();
    if (!next.runs() && mark != CallOffState.RUNNING) {
      return Step.NONE;
    } else if (request.dryRun()) {
      return Step.FORECAST;
    }
    requireChoices(survey);
    if (!next.equals(before) || mark != next.state()) {
      return Step.LOG_CHOICES;
    } else if (!survey.reserved.isEmpty()) {
      return Step.RELEASE;
    } else if (survey.open.nextSetBit(survey.decidedBelow) >= 0) {
      return Step.REFUND;
    }
    return rows.held() > 0 ? Step.AWAIT_HOLDS : Step.FINISH;
  }

  CallOffReport report(PoolSurvey survey) {
    return new CallOffReport(request, next, rows, survey);
  }

  private void requireChoices(PoolSurvey survey) {
    String open =
        report(survey)
            .products(
                (name, found) -> (begins() || found.hasOrders) && next.choices().of(name) == null);
    if (!open.isEmpty()) {
      throw ApiException.badRequest(
          begins()
              ? "each product needs a choice, and nothing was changed; choose for " + open
              : "orders of " + open + " have no choice yet; add one, and repeat the call-off");
    }
  }

  /**
   * Rejects a request that has a choice for a product that the pool does not have. Such a name may
   * be a typing error, for example in the name of a pass. The real pass would then get the
   * request's default choice for all unnamed products, and its tickets could be cancelled by
   * mistake.
   */
  private void requireKnownProducts(PoolSurvey survey) {
    String unknown = unknownProduct(survey);
    if (unknown != null) {
      String similar = Spelling.nearest(unknown, List.copyOf(survey.products.keySet()));
      throw new ApiException(
          new ApiProblem(
              400,
              "no product of this pool has the name '"
                  + unknown
                  + "'"
                  + (similar == null ? "" : "; did you mean " + similar + "?"),
              unknown,
              similar));
    }
  }

  private @Nullable String unknownProduct(PoolSurvey survey) {
    return request.choices().named().stream()
        .filter(named -> before == null || !before.choices().named().contains(named))
        .map(CallOffChoices.Named::product)
        .filter(name -> !survey.products.containsKey(name))
        .findFirst()
        .orElse(null);
  }
}
