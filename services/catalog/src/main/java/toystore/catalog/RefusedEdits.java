package toystore.catalog;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.node.rpc.RecentRefusals;
import toystore.protocol.api.Refusal;

/**
 * Keeps a delayed attempt to change products from taking effect after a retry of the same request
 * was refused. This class adapts {@link RecentRefusals}, which expects refusals as return values,
 * to edits of products, which throw their refusals as exceptions.
 */
final class RefusedEdits {
  /**
   * The result of an edit: either the changed products, or the problem for which it was refused.
   */
  record Outcome(
      ProductChanges.@Nullable Changed changed,
      @Nullable ApiProblem problem,
      @Nullable Refusal refusal) {}

  private final RecentRefusals<ProductChanges, Outcome> refusals =
      new RecentRefusals<>(
          ProductChanges::id,
          outcome -> outcome.changed() == null,
          new Outcome(null, new ApiProblem(503, RecentRefusals.IN_PROGRESS), null));

  /**
   * Runs the edit, unless a retry of the same request has overtaken this attempt and was refused.
   * In that case, throws the same refusal.
   */
  ProductChanges.Changed decide(ProductChanges request, Callable<ProductChanges.Changed> edit)
      throws Exception {
    Outcome outcome = refusals.decide(List.of(request), _ -> List.of(attempt(edit))).getFirst();
    if (outcome.changed() == null) {
      throw ApiException.refused(requireNonNull(outcome.problem()), outcome.refusal());
    }
    return outcome.changed();
  }

  private static Outcome attempt(Callable<ProductChanges.Changed> edit) throws Exception {
    try {
      return new Outcome(edit.call(), null, null);
    } catch (ApiException e) {
      if (e.status() >= 500) {
        throw e;
      }
      return new Outcome(null, e.problem(), e.refusal());
    }
  }
}
