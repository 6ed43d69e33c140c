package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.internal.http.ShortProduct;
import toystore.protocol.api.Price;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ShortViews;

class ShortViewsTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @AutoClose private final ApiHttpClient http = new ApiHttpClient();
  private final List<String> asked = new CopyOnWriteArrayList<>();

  private Transport client(FakeServer frontEnd) {
    return new Transport(http, List.of("http://127.0.0.1:" + frontEnd.port()), 0);
  }

  @Test
  @DisplayName("A product is returned with the version in its ETag, and its name is encoded")
  void productHasVersionOfETag() throws Exception {
    ShortProduct product = new ShortProduct("a b/c", new Price(150), 3);
    FakeServer.Handler one =
        request -> {
          asked.add(request.path());
          return new Reply(200, Map.of("data", product), Map.of("ETag", "\"17\""));
        };
    try (FakeServer frontEnd = new FakeServer(0, one)) {
      assertThat(ShortViews.product(client(frontEnd), "a b/c", LONG))
          .isEqualTo(new StoreResult.Answered<>(new ShortViews.ProductWithVersion(product, 17L)));
    }
    assertThat(asked).containsExactly("/products/a%20b%2Fc");
  }
}
