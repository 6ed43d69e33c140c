package toystore.sales.order.checkout;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.time.Deadline;
import toystore.order.log.leader.BatchDecider;

/**
 * Refuses each request that needs a higher {@link FeatureLevel} than the store has, and passes the
 * other requests of the batch on to {@code next}.
 *
 * @param obstacle returns a text that lists the replicas that keep the level from rising
 */
public record LevelFilter(
    StoreLevel store, Supplier<String> obstacle, BatchDecider<CheckoutRequest, CheckoutAnswer> next)
    implements BatchDecider<CheckoutRequest, CheckoutAnswer> {
  @FunctionalInterface
  public interface StoreLevel {
    /**
     * Returns the store's feature level. A result below {@code wanted} is never stale: no leader
     * has raised the level any higher.
     */
    int level(int wanted) throws Exception;
  }

  @Override
  public List<CheckoutAnswer> decide(List<CheckoutRequest> requests, Deadline deadline)
      throws Exception {
    int wanted = requests.stream().mapToInt(CheckoutRequest::level).max().orElse(FeatureLevel.BASE);
    int level = store.level(wanted);
    if (level >= wanted) {
      return next.decide(requests, deadline);
    }
    List<CheckoutRequest> known =
        requests.stream().filter(request -> request.level() <= level).toList();
    Iterator<CheckoutAnswer> ofKnown =
        (known.isEmpty() ? List.<CheckoutAnswer>of() : next.decide(known, deadline)).iterator();
    var refusal =
        new ApiProblem(503, "this request needs all replicas upgraded: " + obstacle.get());
    List<CheckoutAnswer> answers = new ArrayList<>(requests.size());
    for (CheckoutRequest request : requests) {
      answers.add(request.level() <= level ? ofKnown.next() : new CheckoutAnswer.Failed(refusal));
    }
    return answers;
  }
}
