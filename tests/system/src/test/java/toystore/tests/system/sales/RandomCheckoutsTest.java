package toystore.tests.system.sales;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.internal.codec.Json;
import toystore.protocol.api.FeedEvent;
import toystore.tests.support.http.EventReader;
import toystore.tests.system.TestStore;
import toystore.tests.system.sales.SequentialShop.Fault;

/**
 * Compares a store with a {@link SequentialShop}. The property {@code seed} repeats a run.
 *
 * <p>{@code -Dsales.steps=5000} lengthens the run.
 */
@Timeout(300)
@Tag("slow")
public class RandomCheckoutsTest {
  private static final int STEPS = Integer.getInteger("sales.steps", 150);

  private final long seed = Long.getLong("seed", System.nanoTime());

  @Test
  @DisplayName(
      "Random requests at two front ends get the answers, the stock, the turns and the feed of a sequential shop, and of no shop with a planted fault")
  void agreesWithASequentialShop() throws Exception {
    System.out.println("seed " + seed);
    try (TestStore store =
            TestStore.startWithSettings(
                "frontends: 2\ncatalog: {restock-to: 0, restock-interval: 100ms}", "Tux");
        ToyStore one = new ToyStore(List.of(store.frontEnd(1)), Duration.ofMinutes(1));
        ToyStore other = new ToyStore(List.of(store.frontEnd(2)), Duration.ofMinutes(1))) {
      var conversation = new ShopConversation(store);
      SequentialShop model;
      try {
        ShopComparison compared = compare(conversation, Fault.NONE);
        System.out.println(compared.seen);
        model = compared.model;
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ", after\n" + conversation.lastWrites(), e);
      }
      List<FeedEvent> feed = feed(one.sales(), 7);
      assertThat(feed)
          .map(FeedEvent::type)
          .isEqualTo(model.events.stream().map(SequentialShop.Event::type).toList());
      assertThat(feed(other.sales(), 1_000)).isEqualTo(feed);
      assertStreams(store, feed);
      assertThat(
              store
                  .toyctl()
                  .succeeds(
                      "checkout",
                      "list",
                      "--customer=" + RandomCheckouts.REGULAR,
                      "--limit=999",
                      "-o",
                      "json")
                  .json()
                  .findValuesAsString("id"))
          .isEqualTo(
              model.carts.stream()
                  .filter(cart -> RandomCheckouts.REGULAR.equals(cart.customer))
                  .filter(cart -> !cart.purchase)
                  .map(cart -> cart.id)
                  .toList());
      store.assertExact();
      assertFindsFaults(conversation);
    }
  }

  private ShopComparison compare(ShopConversation conversation, Fault fault) {
    var comparison = new ShopComparison(conversation, new SequentialShop(fault), seed + 1);
    new RandomCheckouts(comparison, seed).run(STEPS);
    return comparison;
  }

  private void assertFindsFaults(ShopConversation recorded) {
    for (Fault fault : Fault.values()) {
      if (fault == Fault.NONE) {
        compare(recorded.replay(), fault);
      } else {
        assertThatThrownBy(() -> compare(recorded.replay(), fault), "%s is found", fault)
            .isInstanceOf(AssertionError.class);
      }
    }
  }

  static List<FeedEvent> feed(Sales sales, int limit) throws InterruptedException {
    List<FeedEvent> all = new ArrayList<>();
    while (all.addAll(sales.feed(all.isEmpty() ? null : all.getLast().id()).poll(limit))) {
      // An empty page is the last one.
    }
    return all;
  }

  private static void assertStreams(TestStore store, List<FeedEvent> feed) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient();
        EventReader stream =
            new EventReader(
                http,
                store.frontEnd() + "/streams/events",
                "Last-Event-ID",
                feed.getFirst().id())) {
      for (FeedEvent event : feed.subList(1, feed.size())) {
        assertThat(stream.next())
            .isEqualTo(
                new EventReader.Event(
                    event.id(), event.type(), new String(Json.toJson(event), UTF_8)));
      }
      store.buy("Tux", 7);
      assertThat(stream.next("order.placed")).contains("\"quantity\":7");
    }
  }

  /** Asserts the result of a request, or its status and reason. */
  public static void expect(String wanted, Callable<?> request) throws Exception {
    String got;
    try {
      got = request.call().toString();
    } catch (StoreException e) {
      got = e.status() + (e.refusal() == null ? "" : " " + e.refusal().reason());
    }
    assertThat(got).isEqualTo(wanted);
  }
}
