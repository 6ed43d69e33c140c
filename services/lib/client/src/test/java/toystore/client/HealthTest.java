package toystore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.client.internal.TestFrontEnds.answer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.client.internal.TestFrontEnds;
import toystore.client.internal.TestFrontEnds.Answer;

class HealthTest {
  private static final Answer YES =
      answer(200, "{\"data\":{\"verdict\":{\"can_buy\":true,\"reason\":null}}}");
  private static final Answer NO =
      answer(200, "{\"data\":{\"verdict\":{\"can_buy\":false,\"reason\":\"no leader\"}}}");
  private static final Answer BUSY = answer(503, "{\"error\":{\"message\":\"busy\"}}");

  @AutoClose private final TestFrontEnds frontEnds = new TestFrontEnds();

  private Health health(Answer... ofFrontEnds) throws IOException, InterruptedException {
    List<String> addresses = new ArrayList<>();
    for (Answer answer : ofFrontEnds) {
      addresses.add(frontEnds.start(answer));
    }
    try (ToyStore store = new ToyStore(addresses, Duration.ofHours(1))) {
      return store.health();
    }
  }

  @Test
  @DisplayName("People can buy if one front end says so, and the later ones are not asked")
  void oneFrontEndIsEnough() throws Exception {
    assertThat(health(BUSY, NO, YES, YES)).isEqualTo(new Health(true, null));
    assertThat(frontEnds.keys).hasSize(3);
  }

  @Test
  @DisplayName("Each front end is asked once, and a verdict gives a better reason than a failure")
  void givesTheStoresReason() throws Exception {
    assertThat(health(BUSY, NO, BUSY)).isEqualTo(new Health(false, "no leader"));
    assertThat(frontEnds.keys).hasSize(3);
  }

  @Test
  @Timeout(60)
  @DisplayName("A front end that hangs gives a reason, long before the client's time limit")
  void doesNotWait() throws Exception {
    assertThat(health(frontEnds::hang)).isEqualTo(new Health(false, "no answer in time"));
  }

  @Test
  @DisplayName("An answer without a verdict does not count as yes")
  void needsAVerdict() throws Exception {
    assertThat(health(answer(200, "{\"data\":{\"verdict\":{}}}")).reason())
        .contains("does not conform");
  }

  @Test
  @DisplayName("The reason names the address at which nothing listens")
  void namesTheAddress() throws InterruptedException {
    try (ToyStore store = ToyStore.connect("http://127.0.0.1:1")) {
      assertThat(store.health().reason()).isEqualTo("nothing listens at http://127.0.0.1:1");
    }
  }
}
