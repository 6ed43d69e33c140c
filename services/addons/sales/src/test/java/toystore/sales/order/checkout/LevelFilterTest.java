package toystore.sales.order.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Basket;

class LevelFilterTest {
  private static final UUID KEY = new UUID(1, 2);
  private static final List<Basket.Line> LINES = List.of(new Basket.Line("Tux", 1));
  private static final CheckoutAnswer DECIDED = new CheckoutAnswer.Lapsed();
  private static final CheckoutAnswer REFUSED =
      new CheckoutAnswer.Failed(
          new ApiProblem(503, "this request needs all replicas upgraded: order-2 is starting"));

  private final List<CheckoutRequest> passed = new ArrayList<>();

  private List<CheckoutAnswer> decide(int level, CheckoutRequest... batch) throws Exception {
    return new LevelFilter(
            _ -> level,
            () -> "order-2 is starting",
            (requests, _) -> {
              passed.addAll(requests);
              return Collections.nCopies(requests.size(), DECIDED);
            })
        .decide(List.of(batch), Deadline.in(Duration.ofMinutes(1)));
  }

  @Test
  @DisplayName("A request gets 503 and has no effect until the store has its level")
  void requestsNeedTheirLevel() throws Exception {
    CheckoutRequest[] batch = {
      new CheckoutRequest.Cancel(KEY, 1, 1, false, null, null, null, null),
      new CheckoutRequest.Create(KEY, LINES, null, null, 60, null, false)
    };

    assertThat(decide(FeatureLevel.BASE - 1, batch)).containsExactly(REFUSED, REFUSED);
    assertThat(passed).isEmpty();
    assertThat(decide(FeatureLevel.BASE, batch)).containsExactly(DECIDED, DECIDED);
    assertThat(passed).containsExactly(batch);
  }

  @Test
  @DisplayName("A refund or an exchange with a part by card needs level 8")
  void partByCardNeedsItsLevel() throws Exception {
    var terms = new RefundDetails(null, true, null, false, null, "cash", false, 100L);
    CheckoutRequest[] batch = {
      new CheckoutRequest.Cancel(KEY, 1, 1, false, null, terms, null, null),
      new CheckoutRequest.Exchange(KEY, 1, List.of(1), LINES, null, "cash", true, null, 100L)
    };

    assertThat(decide(FeatureLevel.SAFE_DEFAULTS, batch)).containsExactly(REFUSED, REFUSED);
    assertThat(decide(FeatureLevel.SAFE_RESCUES, batch)).containsExactly(DECIDED, DECIDED);
  }
}
