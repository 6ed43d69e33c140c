package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.internal.call.CallRequest;
import toystore.internal.http.ApiPaths;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/** The reads that a replica sends back to the front end, where they wait for their turn. */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class LargeReadsTest {
  private static final int LINES = 200;

  @Test
  @DisplayName(
      "A replica declines each read of a large checkout as costly, and clients still get it")
  void largeReadsWaitForTheirTurn(TestStore store) {
    change(store, "\"action\":\"add\",\"price\":1,\"quantity\":2");
    try {
      String feed =
          store.get(store.orderReplica(1) + "/all/events?after=now").json().at("/next").asString();
      assertCost(store, 200, "/events?after=" + feed);
      for (int lines : List.of(1, LINES)) {
        String basket =
            "{\"confirm\":true,\"reference\":\"%d lines\",\"lines\":[%s]}"
                .formatted(lines, each(lines, "\"quantity\":1"));
        var checkout = store.post("/checkouts", basket).json();
        int status = lines == 1 ? 200 : 413;
        long order = checkout.at("/data/lines/0/order_number").asLong();
        assertCost(store, status, "/checkouts/" + checkout.at("/data/id").asString());
        assertCost(store, status, "/checkouts?reference=" + lines + "%20lines");
        assertCost(store, status, "/orders?limit=1000&after=" + order);
        assertCost(store, status, "/events?after=" + feed);
        assertThat(ifCheap(store, "/full/orders/" + order + "?buyers=true")).isEqualTo(status);
        assertThat(store.get(store.frontEnd() + "/orders/" + order + "?view=full").body())
            .contains(lines + " lines");
      }
    } finally {
      change(store, "\"action\":\"retire\"");
    }
  }

  private static void assertCost(TestStore store, int status, String path) {
    String atReplica = path.replace("/events", "/all/events");
    assertThat(ifCheap(store, atReplica)).as(path).isEqualTo(status);
    assertThat(store.get(store.frontEnd() + path).json().path("data"))
        .isEqualTo(store.get(store.orderReplica(1) + atReplica).json().get("data"));
  }

  private static int ifCheap(TestStore store, String path) {
    return store
        .get(store.orderReplica(1) + ApiPaths.withParameter(path, CallRequest.IF_CHEAP, "true"))
        .status();
  }

  private static void change(TestStore store, String fields) {
    String body = "{\"user\":\"test\",\"changes\":[" + each(LINES, fields) + "]}";
    assertThat(store.post("/product-changes", body).status()).isEqualTo(200);
  }

  private static String each(int products, String fields) {
    return IntStream.range(0, products)
        .mapToObj(i -> "{\"name\":\"" + "long ".repeat(11) + i + "\"," + fields + "}")
        .collect(Collectors.joining(","));
  }
}
