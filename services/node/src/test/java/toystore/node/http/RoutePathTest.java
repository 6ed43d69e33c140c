package toystore.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.common.parameters.Parameters;
import io.helidon.common.uri.UriPath;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutePathTest {
  @ParameterizedTest
  @CsvSource({
    "/orders/41/tickets/2/replace, 41 2",
    "/orders/4%2F1/tickets/%32/replace/, 4/1 2",
    "/orders//tickets/2/replace, none",
    "/orders/41/tickets//replace, none",
    "/orders/41/units/2/replace, none",
    "/x/orders/41/tickets/2/replace, none",
    "/2/replace, none"
  })
  @DisplayName("A route can have two parameters, each of which is one whole segment")
  void matchesTwoParameters(String path, String expected) {
    var match =
        new RoutePath("/orders/{number}/tickets/{unit}/replace").match(UriPath.create(path));
    Parameters found = match.accepted() ? match.path().pathParameters() : null;
    assertThat(found == null ? "none" : found.get("number") + " " + found.get("unit"))
        .isEqualTo(expected);
  }
}
