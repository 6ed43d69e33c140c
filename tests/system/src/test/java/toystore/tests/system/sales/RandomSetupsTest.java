package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import toystore.internal.codec.Json;
import toystore.tests.support.random.Seeds;
import toystore.tests.system.TestStore;
import toystore.tests.system.TestStore.Answer;

/**
 * Draws set-ups and later changes from all fields of products and pools, sends them through the API
 * and through files, and never consents to a risk. Whatever the store accepts must be safe.
 */
@Tag("slow")
class RandomSetupsTest {
  private static final String SETTINGS = TestStore.ONE_SERVER + "catalog: {rehearse-before: 0s}";
  private static final int ROUNDS = 10;
  private static final int STEPS = 40;

  /** One ticket, with the places that it took of each pool. */
  private record Sale(long order, String product, String code, Map<String, Integer> uses) {}

  @AutoClose private final TestStore store = TestStore.startWithShippedProducts(SETTINGS);
  private final Random random = Seeds.random();
  private final Set<String> seen = new HashSet<>();
  private final List<Sale> sales = new ArrayList<>();
  private final Map<String, JsonNode> retired = new HashMap<>();
  private List<String> pools = List.of();
  private List<String> products = List.of();

  @Test
  @DisplayName("No accepted set-up oversells an evening, admits twice, or misleads a call-off")
  void acceptedSetupsAreSafe() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      pools = names("Pool" + round, 4);
      products = names("Ticket" + round, 3);
      sales.clear();
      pools.forEach(pool -> addSomehow(pool, true));
      products.forEach(product -> addSomehow(product, false));
      for (int step = 0; step < STEPS; step++) {
        step();
      }
      for (String product : products) {
        // A product without a pool may refill itself.
        for (int sold = 0; sold < 12 && buy(product); sold++) {
          seen.add("sale");
        }
      }
      Map<String, JsonNode> stored = read("/pools/", pools, "");
      checkDoors(stored, round);
      checkEvenings(stored);
    }
    assertThat(seen).contains("api", "file", "sale", "admission", "refund");
    store.assertExact();
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + "-" + i).toList();
  }

  private void step() throws IOException {
    boolean isPool = random.nextBoolean();
    String name = any(isPool ? pools : products);
    Map<String, Object> fields = isPool ? poolFields(name) : productFields(name);
    Object quantity = quantity();
    switch (random.nextInt(12)) {
      case 0 -> importRow(name, isPool, quantity, fields);
      case 1, 2 -> add(name, isPool, quantity, fields);
      case 3, 4, 5, 6 -> change("set", name, fields);
      case 7 -> change("restock", name, Map.of("quantity", 1));
      case 8 -> {
        // A pool can retire only after its products.
        (isPool ? products : List.<String>of())
            .forEach(product -> change("retire", product, Map.of()));
        JsonNode last = get("/pools/" + name).json().path("data");
        if (change("retire", name, Map.of()) && isPool) {
          retired.put(name, last);
          if (random.nextBoolean()) {
            addSomehow(name, true);
          }
        }
        products.forEach(product -> addSomehow(product, false));
      }
      default -> products.forEach(this::buy);
    }
  }

  /** The first two pools are mostly evenings, and the other two mostly their shares. */
  private Map<String, Object> poolFields(String name) {
    Map<String, Object> fields = commonFields();
    draw(fields, 8, "queue", true, false);
    draw(fields, 8, "pace", 0, 6_000);
    draw(fields, 3, "door", true, false);
    if ((pools.indexOf(name) < 2) == (random.nextInt(8) > 0)) {
      draw(
          fields,
          1,
          "starts_at",
          "2099-03-06T20:00Z",
          "2099-03-07T20:00Z",
          "2099-03-08T20:00Z",
          "none");
    } else {
      draw(fields, 1, "part_of", pools.get(0), pools.get(1), any(pools), "");
    }
    return fields;
  }

  /** Half of the draws add places to the present uses, which is how a seller changes them. */
  private Map<String, Object> productFields(String name) {
    Map<String, Object> fields = commonFields();
    draw(fields, 6, "listed", true, false);
    draw(fields, 8, "restock", "auto", "never");
    Map<String, Integer> uses = new LinkedHashMap<>();
    if (random.nextBoolean()) {
      uses.putAll(uses(get("/products/" + name + "?view=full").json().path("data")));
    }
    for (int i = uses.isEmpty() ? random.nextInt(3) : 0; i >= 0; i--) {
      uses.merge(any(pools), 1, Integer::sum);
    }
    if (random.nextInt(5) > 0) {
      fields.put("uses", uses);
    }
    return fields;
  }

  private Map<String, Object> commonFields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    draw(fields, 8, "limit", 0, 4);
    draw(fields, 8, "opens_at", "2020-01-01T10:00Z", "none");
    draw(fields, 8, "closes_at", "2099-03-06T19:00Z", "none");
    draw(fields, 6, "title", "Public", "Balcony");
    draw(fields, 6, "group", "Hamlet", "Macbeth");
    return fields;
  }

  private void draw(Map<String, Object> fields, int oneIn, String field, Object... values) {
    if (random.nextInt(oneIn) == 0) {
      fields.put(field, any(List.of(values)));
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Object quantity() {
    return random.nextInt(6) == 0 ? "unlimited" : 4 + random.nextInt(6);
  }

  /** Draws fields until the store accepts them, but gives up on a name that it never accepts. */
  private void addSomehow(String name, boolean isPool) {
    boolean added = false;
    for (int tries = 0; tries < 4 && !added; tries++) {
      added = add(name, isPool, quantity(), isPool ? poolFields(name) : productFields(name));
    }
  }

  private boolean add(String name, boolean isPool, Object quantity, Map<String, Object> fields) {
    fields.put("quantity", quantity);
    if (!isPool) {
      fields.put("price", 30);
    }
    boolean added = change(isPool ? "add-pool" : "add", name, fields);
    if (added && isPool) {
      // The seller means a new pool, with which the tickets of its namesake have nothing to do.
      sales.forEach(sale -> sale.uses().remove(name));
    }
    return added;
  }

  private boolean change(String action, String name, Map<String, Object> fields) {
    Map<String, Object> change = new HashMap<>(fields);
    change.putAll(Map.of("action", action, "name", name));
    if (fields.get("uses") instanceof Map<?, ?> uses) {
      change.put(
          "uses",
          uses.entrySet().stream()
              .map(use -> Map.of("name", use.getKey(), "quantity", use.getValue()))
              .toList());
    }
    Answer answer = post("/product-changes", Map.of("user", "ann", "changes", List.of(change)));
    System.out.println(change + " " + answer.status());
    return answer.status() == 200 && noted("api");
  }

  private void importRow(String name, boolean isPool, Object quantity, Map<String, Object> fields)
      throws IOException {
    Map<String, String> cells = new LinkedHashMap<>(Map.of("part_of", ""));
    cells.put("name", name);
    cells.put("is_pool", "" + isPool);
    cells.put("price", isPool ? "" : "30");
    cells.put("quantity", "" + quantity);
    fields.forEach((field, value) -> cells.put(field, cell(value)));
    String text = String.join(",", cells.keySet()) + "\n" + String.join(",", cells.values()) + "\n";
    Path file = Files.writeString(store.directory().resolve("products.csv"), text);
    var outcome = store.toyctl().run("product", "import", file.toString(), "--keep-quantities");
    System.out.println(cells + " " + outcome.exitCode());
    var _ = outcome.exitCode() == 0 && noted("file");
  }

  private static String cell(Object value) {
    return value instanceof Map<?, ?> uses
        ? uses.entrySet().stream()
            .map(use -> use.getKey() + "=" + use.getValue())
            .collect(Collectors.joining("+"))
        : value.equals("") ? "none" : value.toString();
  }

  private boolean buy(String product) {
    var lines = List.of(Map.of("name", product, "quantity", 1));
    Answer answer =
        post("/checkouts", Map.of("lines", lines, "confirm", true, "customer", "c" + sales.size()));
    if (answer.status() != 200) {
      return false;
    }
    long order = answer.json().at("/data/lines/0/order_number").asLong();
    String code = get("/orders/" + order + "/tickets").json().at("/data/0/code").asString();
    sales.add(
        new Sale(
            order,
            product,
            code,
            uses(get("/products/" + product + "?view=full").json().path("data"))));
    System.out.println("sold " + sales.getLast());
    return true;
  }

  private static Map<String, Integer> uses(JsonNode product) {
    Map<String, Integer> uses = new LinkedHashMap<>();
    product
        .path("uses")
        .forEach(use -> uses.put(use.get("name").asString(), use.get("quantity").asInt()));
    return uses;
  }

  /** A ticket gets in once at each of its evenings, and elsewhere only through a given door. */
  private void checkDoors(Map<String, JsonNode> stored, int round) {
    awaitDoors("Marker" + round);
    for (Sale sale : sales) {
      boolean hasEvening =
          sale.uses().keySet().stream()
              .flatMap(name -> Stream.ofNullable(stored.getOrDefault(name, retired.get(name))))
              .anyMatch(pool -> pool.has("starts_at") && pool.get("door").asBoolean());
      Set<String> visited = new HashSet<>();
      stored.forEach((name, pool) -> {
        boolean isOwn = sale.uses().containsKey(name);
        boolean admits =
            pool.get("door").asBoolean()
                && (pool.has("starts_at") || pool.has("door_for_all") || !hasEvening);
        assertThat(admit(sale.code(), name)).as("%s at %s", sale, pool).isEqualTo(isOwn && admits);
        if (isOwn && admits && noted("admission")) {
          assertThat(admit(sale.code(), name)).as("%s again at %s", sale, pool).isFalse();
          assertThat(visited.add(pool.path("part_of").asString(name)))
              .as("%s once on the evening of %s", sale, pool)
              .isTrue();
        }
      });
    }
  }

  /** The order leader learns of changes in their order, so it knows all once it knows the last. */
  private void awaitDoors(String marker) {
    String ticket = marker + " ticket";
    assertThat(change("add-pool", marker, Map.of("quantity", 1, "door", false))).isTrue();
    assertThat(change("add", ticket, Map.of("quantity", 1, "price", 1, "uses", Map.of(marker, 1))))
        .isTrue();
    assertThat(buy(ticket)).isTrue();
    var scan = Map.of("code", sales.removeLast().code(), "at", marker);
    await()
        .until(() ->
            post("/admissions", scan).json().at("/error/reason").asString().equals("wrong_place"));
  }

  private boolean admit(String code, String at) {
    return post("/admissions", Map.of("code", code, "at", at)).status() == 200;
  }

  /** Each evening has counted all its guests, and its call-off refunds exactly them. */
  private void checkEvenings(Map<String, JsonNode> stored) {
    Map<String, JsonNode> onSale = read("/products/", products, "?view=full");
    Set<Long> refunded = new HashSet<>();
    stored.forEach((name, evening) -> {
      if (!evening.has("starts_at")) {
        return;
      }
      int people = 0;
      for (Sale sale : sales) {
        int places = places(sale.uses(), name, stored);
        // A buyer believes what the product says today, too.
        JsonNode product = onSale.get(sale.product());
        int promised = product == null ? 0 : places(uses(product), name, stored);
        people += Math.max(places, promised);
      }
      int guests = people;
      await()
          .untilAsserted(() -> {
            JsonNode now = get("/pools/" + name).json().get("data");
            assertThat(now.get("sold").asInt())
                .as("the people of %s in %s", sales, now)
                .isEqualTo(guests);
          });
    });
    stored.forEach((name, evening) -> {
      if (!evening.has("starts_at")) {
        return;
      }
      sales.stream()
          .filter(sale -> places(sale.uses(), name, stored) > 0)
          .forEach(sale -> refunded.add(sale.order()));
      await()
          .until(() ->
              post("/pools/" + name + "/call-off", Map.of("cancel_others", true))
                  .json()
                  .at("/data/done")
                  .asBoolean());
      for (Sale sale : sales) {
        boolean isRefunded =
            !get("/orders/" + sale.order() + "/cancellations").json().get("data").isEmpty();
        assertThat(isRefunded && noted("refund"))
            .as("%s after the call-off of %s", sale, name)
            .isEqualTo(refunded.contains(sale.order()));
      }
    });
  }

  /** The places that a ticket needs of an evening: its own, or those of one of its shares. */
  private static int places(
      Map<String, Integer> uses, String evening, Map<String, JsonNode> stored) {
    return uses.entrySet().stream()
        .filter(use ->
            use.getKey().equals(evening)
                || stored
                    .getOrDefault(use.getKey(), MissingNode.getInstance())
                    .path("part_of")
                    .asString()
                    .equals(evening))
        .mapToInt(Map.Entry::getValue)
        .max()
        .orElse(0);
  }

  /** Those of the named products or pools that are on sale. */
  private Map<String, JsonNode> read(String path, List<String> names, String query) {
    Map<String, JsonNode> found = new LinkedHashMap<>();
    for (String name : names) {
      Answer answer = get(path + name + query);
      if (answer.status() == 200) {
        found.put(name, answer.json().get("data"));
      }
    }
    return found;
  }

  private boolean noted(String kind) {
    seen.add(kind);
    return true;
  }

  private Answer post(String path, Map<String, ?> body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(store.frontEnd() + path))
            .headers(
                "Content-Type", "application/json", "Idempotency-Key", UUID.randomUUID().toString())
            .POST(HttpRequest.BodyPublishers.ofByteArray(Json.toJson(body)));
    return finalAnswer(() -> store.send(request));
  }

  private Answer get(String path) {
    return finalAnswer(() -> store.get(store.frontEnd() + path.replace(" ", "%20")));
  }

  private static Answer finalAnswer(Callable<Answer> request) {
    return await()
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(request, answer -> answer.status() < 500);
  }
}
