package toystore.sales.frontend.checkout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.frontend.FrontendFixtures;
import toystore.frontend.leader.OrderReader;
import toystore.node.http.NodeRoutes;
import toystore.node.overload.LongBodies;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.ApiException;
import toystore.sales.frontend.calloff.CallOffRoutes;
import toystore.sales.frontend.http.JournalQueries;
import toystore.sales.frontend.http.RefundOptions;
import toystore.sales.message.CallOffMessage;
import toystore.settings.StoreConfig;

/** An upgraded store, whose shop may pay the whole price for each cancellation. */
class WithoutAmountsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /orders/1/exchanges  | {"units":[1],"lines":[{"name":"Tux","quantity":1}]} | office.amounts
          /pools/Hall/call-off | {"fair_share":true}                                 | office.amounts
          /pools/Hall/call-off | {"products":[{"name":"Pass","amount":5}]}           | office.amounts
          /pools/Hall/call-off | {"cancel_others":true}                              | amounts=false
          """)
  @DisplayName("Only a call-off of whole tickets reaches the leader")
  void amountsNeedTheSetting(String path, String body, String answer) throws Exception {
    StoreConfig config = FrontendFixtures.patient();
    byte[] none = "{\"data\":{\"amounts\":false}}".getBytes(UTF_8);
    var replicas =
        new OrderReader((_, _, _) -> FrontendFixtures.reply(200, none), () -> config, _ -> false);
    var options = new RefundOptions(replicas, config.office());
    LeaderClient leader =
        FrontendFixtures.orderLeader(
            CallOffMessage.class,
            sent -> FrontendFixtures.error(400, "amounts=" + sent.amounts(), null));
    var callOffs = new CallOffRoutes(leader, new JournalQueries(replicas), options, config.http());
    var refusals = new CheckoutRefusals(ApiException::badRequest, new SimpleMeterRegistry());
    try (var sender = new CheckoutSender(leader, config)) {
      var sales =
          new CheckoutRoutes(
              sender, refusals, new LongBodies(Duration.ofMinutes(1)), 1_000, () -> true);
      try (var server =
          new FrontendFixtures.Server(
              new NodeRoutes()
                  .post("/orders/{number}/exchanges", new ExchangeRoute(sales, options))
                  .post("/pools/{name}/call-off", callOffs::callOff))) {
        assertThat(server.post(path, body, "Idempotency-Key", "k").body())
            .contains("\"code\":400", answer);
      }
    }
  }
}
