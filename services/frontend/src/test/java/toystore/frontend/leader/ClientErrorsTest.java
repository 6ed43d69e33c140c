package toystore.frontend.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static toystore.frontend.FrontendFixtures.error;
import static toystore.internal.call.Call.NOTHING;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.call.CallRequest;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.NodeReply;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.stored.journal.WentBack;

/** What a client learns if a node refuses the call that the front end has made for it. */
class ClientErrorsTest {
  private static final CallRequest<?, ?> MESSAGE =
      CatalogCalls.PRODUCT_READS.with(new ProductReadRequest(List.of()));
  private static final CallRequest<?, ?> READ = OrderCalls.RESTORES.with(NOTHING);

  /** Promises nothing about the effect: an upgraded leader may have executed a lost attempt. */
  private static final String NOT_UPGRADED = "this request needs all replicas upgraded: ";

  @ParameterizedTest
  @DisplayName("Status 404 means an older node only if a message names nothing that is missing")
  @CsvSource({"false, , false", "false, 7, false", "true, , true", "true, Tux, false"})
  void recognisesOlderNodes(boolean message, @Nullable String requested, boolean older) {
    NodeReply reply = error(404, "there is no such thing", requested).join();

    ApiException error =
        catchThrowableOfType(
            ApiException.class, () -> (message ? MESSAGE : READ).answerForClient(reply));

    assertThat(error.problem())
        .isEqualTo(
            older
                ? new ApiProblem(503, NOT_UPGRADED + "one runs an older version")
                : new ApiProblem(404, "there is no such thing", requested, null));
  }

  @ParameterizedTest
  @DisplayName("Errors that concern the front end become status 503, and all others pass")
  @CsvSource(
      delimiter = '|',
      value = {
        "501 | 503 | " + NOT_UPGRADED + "why",
        "403 | 503 | another node answered 403",
        "423 | 503 | " + WentBack.WHY,
        "410 | 410 | why"
      })
  void convertsErrors(int status, int told, String message) {
    assertThatThrownBy(() -> MESSAGE.answerForClient(error(status, "why", null).join()))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(told))
        .hasMessage(message);
  }

  @ParameterizedTest
  @DisplayName("An unreadable message is known by its kind, or by the sentence of release 2.0.0")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"error":{"code":400,"message":"any words","kind":"unreadable"}} | 503
          {"error":{"code":400,"message":"not a valid Batch message"}} | 503
          {"error":{"code":400,"message":"any words"}} | 400
          """)
  void recognisesUnreadableMessages(String body, int told) {
    NodeReply reply = new NodeReply(400, body.getBytes(UTF_8), null);

    assertThatThrownBy(() -> MESSAGE.answerForClient(reply))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(told));
  }
}
