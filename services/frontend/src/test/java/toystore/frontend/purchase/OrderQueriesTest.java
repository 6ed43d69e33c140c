package toystore.frontend.purchase;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.codec.Json;
import toystore.internal.http.Data;
import toystore.internal.http.ShortOrder;

class OrderQueriesTest {
  @ParameterizedTest
  @DisplayName("The last order of a page is found, whatever the names of the products")
  @ValueSource(strings = {"Tux", "a{", "{\"number\":7,", "\u00e4\ud83d\udc27\"", "\\"})
  void lastOrderOfPageIsFound(String name) throws Exception {
    byte[] page =
        Json.toJson(new Data<>(List.of(new ShortOrder(98, name, 1), new ShortOrder(99, name, 1))));

    assertThat(OrderQueries.nextPage(page, 2)).isEqualTo("/orders?after=99&limit=2");
    assertThat(OrderQueries.nextPage(page, 3)).isNull();
    assertThat(OrderQueries.nextPage(Json.toJson(new Data<>(List.of())), 1)).isNull();
  }

  @Test
  @DisplayName("The last order of a page is found, whatever other fields the order has")
  void furtherFieldsChangeNothing() throws Exception {
    String page =
        "{\"data\":[{\"name\":\"Tux\",\"number\":5,\"checkout\":{\"number\":7,\"a\":1}}]}";

    assertThat(OrderQueries.nextPage(page.getBytes(UTF_8), 1)).isEqualTo("/orders?after=5&limit=1");
  }
}
