package toystore.sales.order.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.client.Deadline;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Basket;
import toystore.protocol.checkout.CheckoutAnswer;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.checkout.RefundDetails;
import toystore.protocol.message.FeatureLevel;

class LevelFilterTest {
  private static final UUID KEY = new UUID(1, 2);
  private static final List<Basket.Line> LINES = List.of(new Basket.Line("Tux", 1));
  private static final CheckoutAnswer DECIDED = new CheckoutAnswer.Lapsed();
  private static final CheckoutAnswer REFUSED =
      new CheckoutAnswer.Failed(
          new ApiProblem(503, "this request needs all replicas upgraded: order-2 is starting"));

  private static final RefundDetails AMOUNT =
      new RefundDetails(null, true, 1L, true, null, null, true);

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

  @ParameterizedTest
  @CsvSource({"0, -----", "1, -+---", "3, -+---", "4, -+-+-", "5, +++++"})
  @DisplayName("A request above the store's level gets 503, and stops no other one of its batch")
  void refusesSingleRequests(int level, String expected) throws Exception {
    List<CheckoutAnswer> answers =
        decide(
            level,
            new CheckoutRequest.Swap(KEY, 0, List.of(1), LINES, null, null, true, null),
            new CheckoutRequest.Create(KEY, LINES, null, null, 60, null, false),
            new CheckoutRequest.Create(KEY, LINES, null, null, 60, null, true, null, "cash"),
            new CheckoutRequest.Cancel(KEY, 1, 1, false, null, AMOUNT, null),
            new CheckoutRequest.Cancel(
                KEY,
                1,
                1,
                false,
                null,
                new RefundDetails(null, true, 1L, false, null, "cash", null),
                null));

    assertThat(answers)
        .isEqualTo(expected.chars().mapToObj(c -> c == '+' ? DECIDED : REFUSED).toList());
    assertThat(passed).hasSize(Collections.frequency(answers, DECIDED));
  }

  @Test
  @DisplayName("Below the level of payments, a refund is not divided, and keeps its key")
  void dropsTheDivision() throws Exception {
    var divided = new CheckoutRequest.Cancel(KEY, 1, 1, false, null, AMOUNT, null);

    decide(FeatureLevel.SEASONS, divided);
    decide(FeatureLevel.PAYMENTS, divided);

    var released =
        new CheckoutRequest.Cancel(
            KEY, 1, 1, false, null, new RefundDetails(null, true, 1L, true, null), null);
    assertThat(passed).containsExactly(released, divided);
    assertThat(divided.key()).isEqualTo(released.key());
  }

  @Test
  @DisplayName("A cancellation that depends on a default waits for the safe one")
  void defaultsNeedTheirLevel() throws Exception {
    CheckoutRequest[] batch = {
      new CheckoutRequest.Cancel(KEY, 1, 1, false, null),
      new CheckoutRequest.Cancel(KEY, 1, 1, false, null, AMOUNT.ifUnused(false), null),
      new CheckoutRequest.Cancel(
          KEY, 1, 1, false, null, RefundDetails.DEFAULT.ifUnused(true), null),
      new CheckoutRequest.Cancel(KEY, 1, 0, false, null, AMOUNT.ifUnused(false), null),
      new CheckoutRequest.Cancel(KEY, 1, 1, false, null, AMOUNT, null)
    };

    assertThat(decide(FeatureLevel.PAYMENTS, batch))
        .containsExactly(REFUSED, REFUSED, REFUSED, DECIDED, DECIDED);
    assertThat(decide(FeatureLevel.SAFE_DEFAULTS, batch)).containsOnly(DECIDED);
  }
}
