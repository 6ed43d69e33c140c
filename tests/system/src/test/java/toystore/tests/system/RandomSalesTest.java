package toystore.tests.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.codec.Json;
import toystore.tests.http.EventReader;

/** Compares a store with a {@link SequentialShop}. The property {@code seed} repeats a run. */
@Timeout(300)
@Tag("slow")
class RandomSalesTest {
  private static final int STEPS = Integer.getInteger("sales.steps", 150);
  private static final List<String> NAMES = List.of("A", "B", "C");

  private record Made(SequentialShop.Cart cart, Basket basket, String key, String id) {}

  private final long seed = Long.getLong("seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final SequentialShop model = new SequentialShop();
  private final List<Made> made = new ArrayList<>();

  @Test
  @DisplayName(
      "Random requests at two front ends get the answers, the stock and the feed of a sequential shop")
  void agreesWithASequentialShop() throws Exception {
    System.out.println("seed " + seed);
    try (TestStore store =
            TestStore.startWithSettings(
                "frontends: 2\ncatalog: {restock-to: 0, restock-interval: 100ms}", "Tux");
        ToyStore one = new ToyStore(List.of(store.frontEnd(1)), Duration.ofMinutes(1));
        ToyStore other = new ToyStore(List.of(store.frontEnd(2)), Duration.ofMinutes(1))) {
      NAMES.forEach(
          name -> store.toyctl().run("product", "add", name, "--price=1", "--limit=0").succeeded());
      for (int step = 1; step <= STEPS; step++) {
        step(store, (random.nextBoolean() ? one : other).sales(), "key-" + step);
        if (step % 100 == 50) {
          expireSome(store, one.sales(), step);
        }
        for (String name : NAMES) {
          assertThat(other.product(name).orElseThrow().quantity())
              .as("%s after step %d", name, step)
              .isEqualTo(model.item(name).onHand);
        }
      }
      List<FeedEvent> feed = feed(one.sales(), 7);
      assertThat(feed).map(FeedEvent::type).isEqualTo(model.events);
      assertThat(feed(other.sales(), 1_000)).isEqualTo(feed);
      assertStreams(store, feed);
      assertThat(
              store
                  .toyctl()
                  .run("checkout", "list", "--customer=a +&ü", "--limit=999", "-o", "json")
                  .succeeded()
                  .json()
                  .findValuesAsText("id"))
          .isEqualTo(
              made.stream()
                  .filter(each -> each.cart.customer.equals("a +&ü"))
                  .map(Made::id)
                  .toList());
      store.assertExact();
    }
  }

  static List<FeedEvent> feed(Sales sales, int limit) throws InterruptedException {
    List<FeedEvent> all = new ArrayList<>();
    while (all.addAll(sales.events(all.isEmpty() ? null : all.getLast().id(), limit))) {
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

  private void step(TestStore store, Sales sales, String key) throws Exception {
    int kind = random.nextInt(made.isEmpty() ? 5 : 12);
    if (kind < 2) {
      changeProduct(store);
    } else if (kind < 5) {
      create(store, sales, key, 3_600);
    } else {
      Made any = made.get(made.size() - 1 - random.nextInt(Math.min(6, made.size())));
      boolean flag = random.nextBoolean();
      switch (kind) {
        case 5, 6 ->
            expect(
                model.end(any.cart, "confirmed", flag), () -> sales.confirm(any.id, flag).state());
        case 7, 8 ->
            expect(model.end(any.cart, "released", false), () -> sales.release(any.id).state());
        case 9 -> expect(any.cart.state, () -> sales.create(any.basket, any.key).state());
        default -> {
          Checkout.Line line = sales.checkout(any.id).lines().getLast();
          Long order = line.orderNumber();
          if (order != null) {
            String answer = model.cancel(any.cart, line.name(), 1, flag);
            expect(answer, () -> sales.cancel(order, 1, flag, null, key).remaining());
            expect(answer, () -> sales.cancel(order, 1, flag, null, key).remaining());
          }
        }
      }
    }
  }

  private void create(TestStore store, Sales sales, String key, int seconds) throws Exception {
    var cart = new SequentialShop.Cart(List.of("a +&ü", "b", key).get(random.nextInt(3)));
    Basket basket =
        Basket.of(
                random
                    .ints(2, 0, 3)
                    .mapToObj(i -> new Basket.Line(NAMES.get(i), 1 + random.nextInt(2)))
                    .toArray(Basket.Line[]::new))
            .forCustomer(cart.customer)
            .expiringIn(seconds);
    basket.lines().forEach(line -> cart.units.merge(line.name(), line.quantity(), Integer::sum));
    String wanted = model.create(cart);
    List<String> before = wanted.equals("reserved") ? null : versions(store);
    expect(
        wanted,
        () -> {
          Checkout checkout = sales.create(basket, key);
          assertThat(checkout.total()).isEqualTo(BigDecimal.valueOf(cart.total * 100, 2));
          made.add(new Made(cart, basket, key, checkout.id()));
          return "reserved";
        });
    if (before != null) {
      assertThat(versions(store)).as("the versions after %s", wanted).isEqualTo(before);
    }
  }

  private static List<String> versions(TestStore store) {
    return NAMES.stream().map(name -> store.product(name).header("ETag")).toList();
  }

  private void expireSome(TestStore store, Sales sales, int step) throws Exception {
    int before = made.size();
    for (int attempt = 0; made.size() == before; attempt++) {
      changeProduct(store);
      create(store, sales, "short-" + step + "-" + attempt, 1);
    }
    Made late = made.getLast();
    model.become(late.cart, "expired");
    for (String name : NAMES) {
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> sales.product(name).quantity() == model.item(name).onHand);
    }
    step(store, sales, "between-" + step);
    expect(model.end(late.cart, "confirmed", true), () -> sales.confirm(late.id, true).state());
  }

  private void changeProduct(TestStore store) {
    String name = NAMES.get(random.nextInt(3));
    SequentialShop.Item item = model.item(name);
    int number = random.nextInt(14);
    boolean possible = true;
    String change;
    switch (random.nextInt(6)) {
      case 0 -> {
        item.limit = number;
        change = "'action':'set','limit':" + number;
      }
      case 1 -> {
        item.price = number;
        change = "'action':'price','price':" + number;
      }
      default -> {
        possible = item.onHand + number - 4 >= 0;
        item.onHand += possible ? number - 4 : 0;
        change = "'action':'adjust','quantity':" + (number - 4);
      }
    }
    var answer =
        store.post(
            "/product-changes",
            ("{'user':'test','changes':[{'name':'" + name + "'," + change + "}]}")
                .replace('\'', '"'));
    assertThat(answer.body()).contains(possible ? "\"data\"" : "below_zero");
  }

  /** Asserts the result of a request, or its status and reason. */
  static void expect(String wanted, Callable<?> request) throws Exception {
    String got;
    try {
      got = request.call().toString();
    } catch (StoreException e) {
      got = e.status() + (e.refusal() == null ? "" : " " + e.refusal().reason());
    }
    assertThat(got).isEqualTo(wanted);
  }
}
