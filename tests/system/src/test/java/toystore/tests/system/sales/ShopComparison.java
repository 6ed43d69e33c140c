package toystore.tests.system.sales;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import toystore.internal.codec.Json;
import toystore.protocol.api.Basket;
import toystore.tests.system.Expected;
import toystore.tests.system.TestStore;
import toystore.tests.system.sales.SequentialShop.Cart;
import toystore.tests.system.sales.SequentialShop.Item;

/**
 * Gives each request to a store and to a {@link SequentialShop}, and compares the answers. Then it
 * follows the store's feed until nothing is due, and compares the stock.
 */
final class ShopComparison {
  private record Request(String path, String body, String key) {}

  final SequentialShop model;

  /** How often each answer and each event came. */
  final Map<String, Integer> seen = new TreeMap<>();

  private final ShopConversation store;
  private final Random frontEnds;
  private final Map<Cart, Request> creations = new HashMap<>();
  private final Map<Cart, Long> ahead = new HashMap<>();
  private final Map<String, JsonNode> shown = new HashMap<>();
  private final List<JsonNode> feed = new ArrayList<>();
  private int keys;

  ShopComparison(ShopConversation store, SequentialShop model, long seed) {
    this.store = store;
    this.model = model;
    frontEnds = new Random(seed);
  }

  /** Changes a product or a pool. The fields are JSON with single quotes. */
  void change(String action, String name, String fields) {
    String change =
        "{'action':'%s','name':'%s'%s}"
            .formatted(action, name, fields.isEmpty() ? "" : "," + fields)
            .replace('\'', '"');
    Expected wanted = model.change(new TestStore.Answer(200, change, Map.of()).json());
    String body = "{\"user\":\"test\",\"changes\":[" + change + "]}";
    compare(send(request("/product-changes", body)), List.of(wanted));
  }

  void count(String name, int quantity) {
    JsonNode before = requireNonNull(shown.get(name));
    long version = before.path(model.item(name).pool ? "version" : "own_version").asLong();
    change("count", name, "'quantity':" + quantity + ",'if_version':" + version);
  }

  /** Sends a basket, or a purchase of its one line. A product may have several lines. */
  Cart create(Cart cart, List<Basket.Line> lines) {
    lines.forEach(line -> cart.units.merge(line.name(), line.quantity(), Integer::sum));
    ObjectNode body = Json.mapper().createObjectNode();
    if (cart.purchase) {
      body.put("name", lines.getFirst().name()).put("quantity", lines.getFirst().quantity());
    } else {
      body.put("expires_in", cart.shortLived ? 1 : 7_200).put("confirm", cart.confirms);
      body.put("wait", cart.waits).set("lines", Json.mapper().valueToTree(lines));
    }
    if (cart.customer != null) {
      body.put("customer", cart.customer);
    }
    if (cart.expectedTotal != null) {
      body.put("expected_total", cart.expectedTotal);
    }
    Request request = request(cart.purchase ? "/orders" : "/checkouts", body.toString());
    creations.put(cart, request);
    List<Expected> wanted = new ArrayList<>(model.create(cart));
    if (cart.shortLived && cart.state.equals("reserved")) {
      // After a stall, the answer to a repeated request can come after the expiry.
      wanted.add(model.view(cart).and("state", "expired", "expires_in", null));
    }
    JsonNode answer = withPresentLines(request, send(request), wanted);
    cart.id = answer.path("id").asString();
    compare(answer, wanted);
    checkAhead(cart, answer);
    return cart;
  }

  /**
   * Just after a change of uses, the lines of {@code limit_exceeded} can ignore the customer's
   * units of a new pool. The refusal must be right at once, and its lines when it is repeated.
   */
  private JsonNode withPresentLines(Request request, JsonNode first, List<Expected> wanted) {
    String reason = "limit_exceeded";
    if (!Expected.refusal(reason).matches(first)
        || wanted.stream().noneMatch(each -> reason.equals(each.fields().get("reason")))
        || wanted.stream().anyMatch(each -> each.matches(first))) {
      return first;
    }
    int frontEnd = 1 + frontEnds.nextInt(2);
    List<JsonNode> answers = new ArrayList<>();
    store.eventually(() -> {
      answers.add(store.post(frontEnd, request.path, request.body, request.key));
      assertAny(answers.getLast(), wanted);
    });
    seen.merge("lagging lines", 1, Integer::sum);
    return answers.getLast();
  }

  void repeat(Cart cart) {
    JsonNode answer = send(requireNonNull(creations.get(cart)));
    compare(answer, List.of(model.view(cart)));
    checkAhead(cart, answer);
  }

  void confirm(Cart cart, boolean retry) {
    List<Expected> wanted = model.end(cart, "confirmed", retry);
    compare(send(cart, "confirm", retry ? "{\"if_expired\":\"retry\"}" : "{}"), wanted);
  }

  void release(Cart cart) {
    compare(send(cart, "release", "{}"), model.end(cart, "released", false));
  }

  void extend(Cart cart) {
    compare(send(cart, "extend", "{\"expires_in\":40000}"), List.of(model.extend(cart)));
  }

  /** Cancels one unit, and repeats the request. */
  void cancel(Cart cart, String name, boolean restock) {
    Request request =
        request(
            "/orders/" + cart.order(name) + "/cancellations",
            "{\"quantity\":1,\"restock\":" + restock + "}");
    List<Expected> wanted = List.of(model.cancel(cart, name, restock));
    compare(send(request), wanted);
    compare(send(request), wanted);
  }

  private Request request(String path, String body) {
    return new Request(path, body, "key-" + keys++);
  }

  private JsonNode send(Cart cart, String action, String body) {
    return send(request("/checkouts/" + cart.id + "/" + action, body));
  }

  private JsonNode send(Request request) {
    return store.post(1 + frontEnds.nextInt(2), request.path, request.body, request.key);
  }

  private static void assertAny(JsonNode actual, List<Expected> allowed) {
    if (allowed.stream().noneMatch(each -> each.matches(actual))) {
      throw new AssertionError("the store has " + actual + "\nbut the model allows " + allowed);
    }
  }

  private void compare(JsonNode answer, List<Expected> allowed) {
    assertAny(answer, allowed);
    String result = answer.path("reason").asString(answer.path("code").asString("200"));
    seen.merge((result + " " + answer.path("cause").asString()).strip(), 1, Integer::sum);
    int frontEnd = 1 + frontEnds.nextInt(2);
    boolean atRest = model.due().isEmpty();
    followFeed(frontEnd);
    if (!atRest) {
      store.eventually(() -> readStock(frontEnd, false));
    }
    for (JsonNode now : readStock(frontEnd, false)) {
      JsonNode before = shown.put(now.get("name").asString(), now);
      if (before != null) {
        long growth = now.get("version").asLong() - before.get("version").asLong();
        assertThat(growth)
            .as("the growth of the version from %s to %s", before, now)
            .isBetween(
                now.get("quantity").equals(before.get("quantity")) ? 0L : 1L,
                holdsNothing(answer) ? 0 : Long.MAX_VALUE);
      }
    }
  }

  /** Just after a change of uses, only the order log finds that a basket passes a pool's limit. */
  private boolean holdsNothing(JsonNode answer) {
    boolean limitOfPool =
        answer.path("reason").asString().equals("limit_exceeded")
            && answer.findValuesAsString("name").stream().allMatch(name -> model.item(name).pool);
    return answer.has("code")
        && !limitOfPool
        && !answer.path("cause").asString().equals("limit_exceeded");
  }

  private void followFeed(int frontEnd) {
    while (feed.size() < model.events.size() || !model.due().isEmpty()) {
      String path =
          "/events" + (feed.isEmpty() ? "" : "?after=" + feed.getLast().get("id").asString());
      List<JsonNode> page = new ArrayList<>();
      store.eventually(() -> {
        store.get(frontEnd, path).forEach(page::add);
        assertThat(page).as("the events, while one of %s is due", allowedEvents()).isNotEmpty();
      });
      page.forEach(this::accept);
    }
    model.mayEnd.clear();
  }

  private List<Expected> allowedEvents() {
    return model.allowed().stream()
        .map(d -> Expected.of("type", d.type(), "data", d.data()))
        .toList();
  }

  private void accept(JsonNode event) {
    String type = event.path("type").asString();
    if (feed.size() == model.events.size()) {
      assertAny(event, allowedEvents());
      model.allowed().stream()
          .filter(due -> due.type().equals(type) && due.data().matches(event.get("data")))
          .findFirst()
          .orElseThrow()
          .step()
          .accept(event.get("data"));
      seen.merge("later " + type, 1, Integer::sum);
    }
    SequentialShop.Event wanted = model.events.get(feed.size());
    assertAny(event, List.of(Expected.of("type", wanted.type(), "data", wanted.data())));
    assertThat(event.hasNonNull("time")).as("%s has a time", event).isTrue();
    feed.add(event);
  }

  private List<JsonNode> readStock(int frontEnd, boolean lagging) {
    List<JsonNode> all = new ArrayList<>();
    store.get(frontEnd, "/products?view=full").forEach(all::add);
    store.get(frontEnd, "/pools").forEach(all::add);
    all.removeIf(each -> each.path("name").asString().equals("Tux"));
    List<Item> onSale = model.items.values().stream().filter(item -> !item.retired).toList();
    assertThat(all).hasSameSizeAs(onSale);
    for (JsonNode each : all) {
      Item item = model.item(each.get("name").asString());
      assertAny(each, List.of(model.view(item, lagging)));
      if (!item.pool) {
        assertAny(
            store.get(3 - frontEnd, "/products/" + item.name),
            List.of(Expected.of("quantity", model.quantity(item))));
      }
    }
    return all;
  }

  private void checkAhead(Cart cart, JsonNode view) {
    for (Item pool : model.items.values()) {
      int place = pool.waiting.indexOf(cart);
      if (place >= 0 && cart.placed) {
        long now = view.path("ahead").asLong(-1);
        assertThat(now)
            .as("ahead in %s", view)
            .isBetween((long) place, ahead.getOrDefault(cart, Long.MAX_VALUE));
        ahead.put(cart, now);
      }
    }
  }

  /** Compares what may lag: the figures of products and pools, and the places in the queues. */
  void compareFigures() {
    int frontEnd = 1 + frontEnds.nextInt(2);
    store.eventually(() -> readStock(frontEnd, true));
    Set<Expected> waiting = new HashSet<>();
    for (Item pool : model.items.values()) {
      for (Cart cart : pool.waiting) {
        String path = "/checkouts/" + cart.id;
        if (cart.placed && pool.waiting.indexOf(cart) == 0) {
          store.eventually(
              () -> assertAny(store.get(frontEnd, path), List.of(Expected.of("ahead", 0))));
        }
        checkAhead(cart, store.get(frontEnd, path));
        waiting.add(model.view(cart));
      }
    }
    assertList(store.get(frontEnd, "/checkouts?state=waiting&limit=1000"), waiting);
  }

  private static void assertList(JsonNode list, Collection<Expected> wanted) {
    assertAny(
        Json.mapper().createObjectNode().set("list", list), List.of(Expected.of("list", wanted)));
  }

  /** Checks that the feed has no event that the model lacks. */
  void compareEndOfFeed() {
    assertList(store.get(1, "/events?after=" + feed.getLast().get("id").asString()), List.of());
  }
}
