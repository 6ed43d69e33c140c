package toystore.frontend.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static toystore.frontend.FrontendFixtures.error;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.NodeReply;
import toystore.internal.stored.journal.WentBack;

class NodeErrorsTest {
  /** Promises nothing about the effect: an upgraded leader may have executed a lost attempt. */
  private static final String NOT_UPGRADED = "this request needs all replicas upgraded: ";

  @ParameterizedTest
  @DisplayName("Status 404 means an older node only if it is about the route, whatever its text")
  @CsvSource({
    "/checkouts/7, /checkouts/7, true",
    "/full/orders?after=1&limit=5, /full/orders, true",
    "/checkouts/7, , false",
    "/full/orders/7, 7, false",
    "/full/products?after=%2Ffull%2Fproducts&limit=5, /full/products, false",
    ", , true",
    ", Tux, false"
  })
  void recognisesOlderNodes(@Nullable String address, @Nullable String requested, boolean older) {
    NodeReply reply = error(404, "there is no such thing", requested).join();

    ApiException error =
        catchThrowableOfType(
            ApiException.class,
            () -> {
              var _ =
                  address == null
                      ? NodeErrors.bodyOfMessage(reply)
                      : NodeErrors.bodyOfGet(address, reply);
            });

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
    assertThatThrownBy(() -> NodeErrors.bodyOfMessage(error(status, "why", null).join()))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(told))
        .hasMessage(message);
  }
}
