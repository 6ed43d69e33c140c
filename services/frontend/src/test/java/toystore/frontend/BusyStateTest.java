package toystore.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.message.NodeDetails;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestBody;
import toystore.node.overload.Entrance;

class BusyStateTest {
  @Test
  @DisplayName(
      "A front end with many sales is busy only while it is ready, and until they are over")
  void busyNeedsReadiness() throws Exception {
    AtomicLong nanos = new AtomicLong();
    AtomicBoolean ready = new AtomicBoolean(true);
    // One sale fills this entrance.
    Entrance entrance = new Entrance(Set.of("/orders"), 1, Duration.ZERO, nanos::get);
    BusyState state = new BusyState(entrance, ready::get);
    SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    state.registerMetrics(metrics);
    assertThat(state.describe()).isNull();

    NodeRoutes routes =
        new NodeRoutes()
            .limitSalesWith(entrance)
            .post(
                "/orders",
                (request, response) -> {
                  // A sale enters with its body, which can arrive after its head.
                  response.send(RequestBody.readJson(request, 2));
                });
    try (FrontendFixtures.Server server = new FrontendFixtures.Server(routes)) {
      assertThat(server.post("/orders", "{}").statusCode()).isEqualTo(200);
    }
    assertThat(state.describe()).isEqualTo(new NodeDetails.Busy(0));
    assertThat(metrics.get("toystore.busy").gauge().value()).isEqualTo(1);

    ready.set(false);
    assertThat(state.describe()).isNull();
    assertThat(metrics.get("toystore.busy").gauge().value()).isZero();

    ready.set(true);
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(state.isBusy()).isFalse();
  }
}
