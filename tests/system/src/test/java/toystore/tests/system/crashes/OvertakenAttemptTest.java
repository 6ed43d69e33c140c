package toystore.tests.system.crashes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.internal.codec.Json;
import toystore.lab.faults.Fault;
import toystore.lab.faults.LinkConditions;
import toystore.lab.faults.NetworkFault;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.settings.Role;
import toystore.tests.support.files.KeptAfterFailure;

/**
 * First attempts wait in a front end that is cut off. Another front end refuses their repetitions.
 * Each reason for a refusal then goes away, and the first attempts reach the leaders.
 */
@Tag("slow")
class OvertakenAttemptTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** In the body, ' stands for a double quote. */
  private record Write(String path, String body, String key) {
    Write(String path, String body) {
      this(path, body.replace('\'', '"'), UUID.randomUUID().toString());
    }
  }

  private record FrontEnd(ApiHttpClient http, String url) {
    ApiHttpClient.Response send(Write write) throws IOException, InterruptedException {
      return http.post(url + write.path(), write.body().getBytes(UTF_8), write.key(), TIMEOUT);
    }

    JsonNode make(Write write) throws IOException {
      var response =
          await()
              .pollDelay(Duration.ZERO)
              .until(() -> send(write), answer -> answer.status() != 503);
      assertThat(response.status()).as("%s: %s", write, response.errorMessage()).isEqualTo(200);
      return Json.tree(response.body()).get("data");
    }

    JsonNode read(String path) throws IOException {
      return Json.tree(
              await()
                  .until(() -> http.get(url + path, TIMEOUT), answer -> answer.status() == 200)
                  .body())
          .get("data");
    }
  }

  @Test
  @DisplayName("No kind of request takes effect after another front end has refused its repetition")
  void refusalHoldsAtOtherFrontEnds(@TempDir Path temp) throws Exception {
    // With one replica in each group, no election can end the leaders' memory of refusals.
    Path nodes =
        Files.writeString(
            temp.resolve("nodes.yaml"),
            """
            nodes:
              - {name: catalog, role: catalog, id: 1, host: 127.0.0.1, port-offset: 1}
              - {name: order-1, role: order, id: 1, host: 127.0.0.1, port-offset: 2}
              - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
            """);
    var plan =
        ThrowawayStorePlan.minimal(0)
            .withConfigFile(nodes)
            .withFrontEnds(2)
            .withNetworkFaults()
            .withCatalog("name,price,quantity\nSeat,10.00,2\n")
            .withSettings(Map.of("http.request-deadline", "2m", "catalog.restock-to", "0"));
    try (var clients = Executors.newVirtualThreadPerTaskExecutor();
        ApiHttpClient http = new ApiHttpClient();
        ThrowawayStore store = ThrowawayStore.start(plan);
        var _ = KeptAfterFailure.logs(store.data())) {
      String name = "frontend-2";
      FrontEnd quick = new FrontEnd(http, store.config().url(store.config().node("frontend")));
      FrontEnd slow = new FrontEnd(http, store.config().url(store.config().node(name)));
      slow.make(new Write("/orders", "{'name':'Seat','quantity':2}"));
      List<String> codes = slow.read("/orders/0/tickets").findValuesAsString("code");
      slow.make(scan(codes.getFirst(), false));
      slow.make(
          change(
              """
              {'action':'add-pool','name':'Box','quantity':1,'queue':true,
               'opens_at':'2999-01-01T00:00:00Z'},
              {'action':'add','name':'Sofa','price':5,'quantity':9,'uses':[{'name':'Box','quantity':1}]}
              """));
      String entry = "{'lines':[{'name':'Sofa','quantity':1}],'customer':'ann','wait':true}";
      String waiting =
          "/checkouts/" + slow.make(new Write("/checkouts", entry)).get("id").asString();
      List<Write> writes =
          List.of(
              new Write("/orders", "{'name':'Seat','quantity':1}"),
              new Write("/orders", "{'name':'Seat','quantity':1,'customer':'bob'}"),
              new Write("/checkouts", "{'lines':[{'name':'Seat','quantity':1}],'confirm':true}"),
              new Write(waiting + "/confirm", "{}"),
              new Write("/orders/1/cancellations", "{'quantity':1,'restock':true}"),
              new Write("/orders/1/tickets/1/replace", "{}"),
              scan(codes.getFirst(), false),
              scan(codes.getLast(), true),
              change("{'action':'adjust','name':'Seat','quantity':-1,'reason':'torn'}"));

      List<String> replicas =
          Stream.concat(store.names(Role.ORDER).stream(), store.names(Role.CATALOG).stream())
              .toList();
      Fault cut =
          NetworkFault.bothWays(store.network().orElseThrow(), name, replicas, LinkConditions.CUT);
      String health = store.config().observeUrl(store.config().node(name)) + "/health";
      await().until(() -> http.get(health, TIMEOUT).status() < 300);
      cut.inject();
      var first = writes.stream().map(write -> clients.submit(() -> slow.send(write))).toList();
      await().until(() -> http.get(health, TIMEOUT).status() == 503);
      for (Write write : writes) {
        assertThat(quick.send(write).status()).as("%s", write).isIn(404, 409);
      }
      quick.make(change("{'action':'restock','name':'Seat','quantity':9}"));
      quick.make(change("{'action':'set','name':'Box','opens_at':'none'}"));
      quick.make(new Write("/orders", "{'name':'Seat','quantity':2}"));
      quick.make(scan(codes.getFirst(), true));
      quick.make(scan(codes.getLast(), false));
      await().until(() -> quick.read(waiting).get("state").asString(), "reserved"::equals);
      JsonNode history = quick.read("/events?view=all");
      cut.heal();

      assertThat(first).map(attempt -> attempt.get().status()).isSubsetOf(404, 409);
      assertThat(quick.read("/events?view=all")).isEqualTo(history);
      assertThat(quick.read("/products/Seat").get("quantity").asInt()).isEqualTo(7);
      // The refusals have not used up the keys.
      for (Write write : writes) {
        slow.make(write);
      }
    }
  }

  private static Write scan(String code, boolean undo) {
    return new Write("/admissions", "{'code':'%s','at':'Seat','undo':%b}".formatted(code, undo));
  }

  private static Write change(String changes) {
    return new Write("/product-changes", "{'user':'ada','changes':[" + changes + "]}");
  }
}
