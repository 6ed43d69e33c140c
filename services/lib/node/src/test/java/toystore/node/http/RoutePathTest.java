package toystore.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.common.parameters.Parameters;
import io.helidon.common.uri.UriPath;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoutePathTest {
  private final RoutePath route = new RoutePath("/orders/{number}/tickets/{unit}/replace");

  @Test
  @DisplayName("Each of several parameters gets its decoded segment")
  void readsSeveralParameters() {
    Parameters values =
        route.match(UriPath.create("/orders/4%2F1/tickets/2/replace/")).path().pathParameters();

    assertThat(values.get("number")).isEqualTo("4/1");
    assertThat(values.get("unit")).isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/replace",
        "/2/replace",
        "/tickets/2/replace",
        "/orders//tickets/2/replace",
        "/orders/41/tickets//replace",
        "/orders/41/tickets/2",
        "/orders/41/units/2/replace",
        "/orders/4/1/tickets/2/replace",
        "/pools/41/tickets/2/replace"
      })
  @DisplayName("A path with a missing, a further or another segment does not match")
  void refusesOtherPaths(String path) {
    assertThat(route.match(UriPath.create(path)).accepted()).isFalse();
  }
}
