package toystore.tests.system.releases;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import toystore.protocol.codec.Json;
import toystore.tests.system.TestStore;

/** Describes what a running store offers over HTTP, as facts for {@link ReleaseFiles}. */
final class HttpSurface {
  private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(.*)");
  private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\w+) (\\w+)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"[^\"]*\"");

  /** The labels whose values are the same in every store, so that a query can name them. */
  private static final Set<String> FIXED_LABELS =
      Set.of("outcome", "result", "route", "stage", "step");

  private static final String FEED = "/streams/events";

  private static final Set<String> PROSE = Set.of("description", "summary");

  /**
   * Schemas that have gained an alternative, such as one for {@code view=full}. Their first
   * alternative must be the released one.
   */
  private static final Set<String> WIDENED =
      Set.of(
          "/orders get responses 200 headers Link schema",
          "/products/{name} get responses 200 headers ETag schema",
          "/streams get parameters[topics] schema",
          "schemas NodeStatus properties peers items properties lag");

  /** Numbers that 1.2.0 describes as two ranges: the same range in one piece, and those two. */
  private static final Map<String, Joined> JOINED =
      Map.of(
          "/orders/{number}/cancellations post requestBody content application/json schema properties quantity",
          new Joined("0..1000000", "[QUANTITY, {const: 0}]"),
          "schemas Cancellation properties quantity",
          new Joined("0..1000000", "[QUANTITY, {const: 0}]"),
          "/product-changes get responses 200 content application/json schema properties data items properties quantity",
          new Joined("..", "[{minimum: 0}, {maximum: -1}]"),
          "schemas ProductChange properties quantity",
          new Joined(
              "-1000000000..1000000000", "[{minimum: 0}, {minimum: -1000000000, maximum: -1}]"),
          "schemas ShortLines items properties wanted",
          new Joined("1..", "[QUANTITY, {type: integer, minimum: 1000001}]"));

  private record Joined(String range, String alternatives) {}

  private static final String PARAMETERS = "#/components/parameters/";

  /**
   * The target of each request to the front end. A request with a body has the method POST. ID
   * stands for the newest checkout, and CODE and ORDER for the first ticket of the newest list.
   */
  private static final String REQUESTS =
      """
      /orders {"name":"Tux","quantity":1}
      /orders {"name":"Tux","quantity":1000000}
      /product-changes {"user":"ada","changes":[{"action":"price","name":"Fox","price":1.5}]}
      /product-changes
      /products
      /products/Tux
      /products/Tu
      /orders?limit=1
      /orders/0
      /orders/0/origin
      /orders/x
      /orders {"name":"Seat","quantity":1}
      /orders {"name":"Seat","quantity":1,"customer":"ada"}
      /orders {"name":"Seat","quantity":401,"customer":"ada"}
      /checkouts {"lines":[{"name":"Tux","quantity":1000000}]}
      /checkouts {"lines":[{"name":"Tux","quantity":1}],"expected_total":1}
      /checkouts {"lines":[{"name":"Tux","quantity":1}],"customer":"ada","reference":"cart-9"}
      /checkouts/ID/extend {"expires_in":900}
      /checkouts/ID
      /checkouts?state=reserved
      /checkouts/ID/release {}
      /checkouts/ID/confirm {}
      /checkouts {"lines":[{"name":"Tux","quantity":1}]}
      /checkouts/ID/confirm {"if_expired":"retry"}
      /checkouts/ID/tickets
      /tickets/CODE
      /admissions {"code":"CODE","at":"Tux"}
      /admissions {"code":"CODE","at":"Tux"}
      /admissions?at=Tux
      /admissions {"code":"CODE","at":"Tux","undo":true}
      /orders/ORDER/tickets/1/replace {}
      /tickets/CODE
      /orders/ORDER/cancellations {"quantity":0,"amount":1,"once":"rain"}
      /orders/ORDER/cancellations {"quantity":0,"amount":999}
      /orders/ORDER/cancellations {"quantity":1,"restock":false,"units":[1],"pay_back":false,\
      "if_unused":false}
      /orders/ORDER/cancellations?view=all
      /orders/ORDER/tickets
      /refund-options
      /orders/0/cancellations {"quantity":1,"restock":true,"reason":"ill"}
      /orders/0/cancellations {"quantity":9,"restock":false}
      /orders/0/cancellations
      /cancelled-units?orders=0,3
      /orders/3?view=full
      /products/Seat?view=full
      /product-changes {"user":"ada","changes":[{"action":"add-pool","name":"Hall","quantity":1,\
      "queue":true,"opens_at":"2999-01-08T09:00:00Z"},{"action":"add","name":"Adult","price":1,\
      "quantity":1,"uses":[{"name":"Hall","quantity":1}]}]}
      /pools
      /pools/Hall
      /pools/Hal
      /products/Adult?view=full
      /orders {"name":"Adult","quantity":1}
      /checkouts {"lines":[{"name":"Adult","quantity":1}],"customer":"ada","wait":true}
      /checkouts?state=waiting
      /checkouts/ID/confirm {}
      /checkouts/ID/release {}
      /product-changes {"user":"ada","changes":[{"action":"add-pool","name":"Play","quantity":9,\
      "group":"Lear","title":"Premiere","starts_at":"2999-02-01T19:00:00Z"},{"action":"add",\
      "name":"Row","price":9,"quantity":9,"title":"Adult","uses":[{"name":"Play","quantity":1}]}]}
      /checkouts {"lines":[{"name":"Row","quantity":2}],"confirm":true,"paid_by":"cash"}
      /checkouts/ID/tickets
      /orders/ORDER/exchanges {"units":[1],"lines":[{"name":"Row","quantity":2}],"paid_by":"card"}
      /pools/Play/call-off {"fair_share":true}
      /orders/ORDER/payouts {"paid_by":"cash"}
      /orders/ORDER/payouts {"paid_by":"cash"}
      /orders/ORDER/payouts
      /orders/ORDER/cancellations?view=all
      /checkouts {"lines":[{"name":"Tux","quantity":1}],"confirm":true}
      /checkouts/ID/tickets
      /orders/ORDER/exchanges {"units":[1],"lines":[{"name":"Tux","quantity":2}],"paid_by":"cash"}
      /checkouts/ID/tickets
      /orders/ORDER/cancellations {"quantity":2,"restock":true,"once":"parts"}
      /orders/ORDER/cancellations?view=all
      /reports/orders?still_owed=true
      /pools?group=Lear
      /pools?dated=true&starts_from=2999-01-01T00:00:00Z&starts_before=2999-03-01T00:00:00Z
      /products?view=full&dated=true
      /products/Row?view=full
      /reports/takings
      /seller
      /product-changes?view=full
      /events
      /events?view=full
      /events?view=all&limit=1000
      /reports/sales
      /reports/sales?by=product
      /reports/days
      /reports/orders?pool=Arena
      /reports/minutes?since_ms=0
      /access
      /restores
      /lost-periods
      /cluster
      /console
      /office
      /door
      /openapi
      /
      """;

  private HttpSurface() {}

  /** The names, types and labels of the metrics of each kind of node. */
  static Set<String> metrics(TestStore store) {
    Set<String> facts = new TreeSet<>();
    for (JsonNode node : store.status().at("/cluster/nodes")) {
      String role = node.get("group").asText() + " ";
      String text = store.get(observeUrl(node) + "/metrics").body();
      TYPE.matcher(text)
          .results()
          .forEach(type -> facts.add(role + type.group(1) + ": " + type.group(2)));
      for (Matcher sample = SAMPLE.matcher(text); sample.find(); ) {
        String series = role + sample.group(1);
        facts.add(series);
        for (Matcher label = LABEL.matcher(sample.group(2)); label.find(); ) {
          boolean withValue =
              FIXED_LABELS.contains(label.group(1)) && series.matches(".*_(total|count)");
          facts.add(series + " " + label.group(withValue ? 0 : 1));
        }
      }
    }
    return facts;
  }

  private static String observeUrl(JsonNode node) {
    return "http://127.0.0.1:"
        + (URI.create(node.get("url").asText()).getPort() + TestStore.OBSERVE_OFFSET);
  }

  /** The OpenAPI document without its prose. {@code ApiContractTest} holds the store to it. */
  static Set<String> document(TestStore store) throws IOException {
    JsonNode document = new YAMLMapper().readTree(store.get(store.frontEnd() + "/openapi").body());
    Set<String> facts = new TreeSet<>();
    for (String part : List.of("paths", "components")) {
      document.get(part).forEachEntry((name, value) -> describe(name, value, facts));
    }
    addOlderSpellings(facts);
    // A product can use more pools than in release 1.2.0.
    if (document.at("/components/schemas/Uses/maxItems").asInt() >= 8) {
      facts.add("schemas Uses maxItems = 8");
    }
    // The feed has a parameter of its own, because the other routes refuse view=all.
    if (facts.contains("parameters FeedView name = view")
        && facts.contains("parameters FeedView schema enum[] = full")) {
      for (String fact : List.copyOf(facts)) {
        facts.add(fact.replace(PARAMETERS + "FeedView", PARAMETERS + "View"));
      }
    }
    return facts;
  }

  /** Adds what the document says in other words than that of 1.2.0, for the sake of generators. */
  private static void addOlderSpellings(Set<String> facts) throws IOException {
    for (String fact : List.copyOf(facts)) {
      facts.add(fact.replace("x-money = true", "multipleOf = 0.01"));
    }
    for (var joined : JOINED.entrySet()) {
      String path = joined.getKey();
      if (joined
          .getValue()
          .range()
          .equals(valueOf(path + " minimum", facts) + ".." + valueOf(path + " maximum", facts))) {
        JsonNode alternatives =
            new YAMLMapper()
                .readTree(
                    joined
                        .getValue()
                        .alternatives()
                        .replace("QUANTITY", "{$ref: '#/components/schemas/Quantity'}"));
        describe(path + " anyOf", alternatives, facts);
        describe(path, alternatives.get(0), facts);
      }
    }
    // This default is in the prose, because a client that sent it could not send paid_by.
    facts.add(
        "/orders/{number}/cancellations post requestBody content application/json schema properties pay_back default = true");
  }

  private static String valueOf(String path, Set<String> facts) {
    String start = path + " = ";
    return facts.stream()
        .filter(fact -> fact.startsWith(start))
        .map(fact -> fact.substring(start.length()))
        .findFirst()
        .orElse("");
  }

  private static void describe(String path, JsonNode node, Set<String> facts) {
    if (WIDENED.contains(path) && node.has("anyOf")) {
      describe(path, node.at("/anyOf/0"), facts);
    }
    if (node.path("enum").size() == 1) {
      describe(path + " const", node.at("/enum/0"), facts);
    }
    if (node.isValueNode()) {
      facts.add(path + " = " + node.asText());
    } else if (node.isArray()) {
      node.forEach(item -> describe(path + "[" + item.path("name").asText() + "]", item, facts));
    }
    node.forEachEntry(
        (name, value) -> {
          if (!name.equals("example") && !(PROSE.contains(name) && value.isTextual())) {
            describe(path + " " + name, value, facts);
          }
        });
  }

  /** The statuses and fields of real responses, also of those that the document leaves open. */
  static Set<String> responses(TestStore store) throws IOException, InterruptedException {
    Set<String> facts = new TreeSet<>();
    String checkout = "";
    JsonNode ticket = MissingNode.getInstance();
    for (String request : REQUESTS.lines().toList()) {
      String[] parts = request.split(" ", 2);
      String code = ticket.path("code").asText();
      String path =
          parts[0]
              .replace("ID", checkout)
              .replace("ORDER", ticket.path("order_number").asText())
              .replace("CODE", code);
      boolean reads = parts.length == 1;
      TestStore.Answer answer =
          reads
              ? store.get(store.frontEnd() + path)
              : post(store, path, parts[1].replace("CODE", code));
      addResponse((reads ? "GET " : "POST ") + parts[0], answer, facts);
      if (path.equals("/checkouts")) {
        checkout = answer.json().at("/data/id").asText(checkout);
      } else if (path.endsWith("/exchanges")) {
        checkout = answer.json().at("/data/checkout/id").asText(checkout);
      } else if (path.endsWith("/tickets")) {
        ticket = answer.json().at("/data/0");
      }
    }
    for (JsonNode node : store.status().at("/cluster/nodes")) {
      String role = node.get("group").asText();
      addResponse(role + " /status", store.get(node.get("url").asText() + "/status"), facts);
      addResponse(role + " /health", store.get(observeUrl(node) + "/health"), facts);
    }
    addEvents(store, "/streams/orders?after=-1", Set.of("order"), facts);
    addEvents(store, FEED, Set.of("checkout.reserved", "order.placed", "order.cancelled"), facts);
    addEvents(store, FEED + "?view=full", Set.of("checkout.waiting", "pool.drawn"), facts);
    addEvents(
        store,
        FEED + "?view=all",
        Set.of("ticket.admitted", "ticket.undone", "ticket.replaced", "order.refunded"),
        facts);
    addEvents(store, "/streams/products", Set.of("products"), facts);
    addEvents(store, "/streams/cluster", Set.of("cluster"), facts);
    addEvents(
        store, "/streams", Set.of("products", "history", "cluster", "changes", "orders"), facts);
    return facts;
  }

  /** Repeats a call-off until it is done, because the later requests need its refunds. */
  private static TestStore.Answer post(TestStore store, String path, String body) {
    if (!path.endsWith("/call-off")) {
      return store.post(path, body);
    }
    return await(path)
        .until(() -> store.post(path, body), made -> made.json().at("/data/done").asBoolean(true));
  }

  private static void addResponse(String request, TestStore.Answer answer, Set<String> facts) {
    String response = request + " " + answer.status();
    String type = answer.header("Content-Type");
    facts.add(response + " " + type);
    if (type.contains("json")) {
      JsonFacts.fields(response + " $", answer.json(), facts);
    }
  }

  /** Reads a stream until it has sent an event of each wanted kind. */
  private static void addEvents(TestStore store, String path, Set<String> wanted, Set<String> facts)
      throws IOException, InterruptedException {
    Set<String> missing = new TreeSet<>(wanted);
    HttpRequest request = HttpRequest.newBuilder(URI.create(store.frontEnd() + path)).build();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        Stream<String> body = http.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
      String event = "";
      for (Iterator<String> lines = body.iterator(); !missing.isEmpty() && lines.hasNext(); ) {
        String[] field = lines.next().split(": ", 2);
        if (field[0].equals("event")) {
          event = field[1];
        } else if (field[0].equals("id")) {
          // The ids of the feed differ from store to store. StoredDataTest compares them.
          facts.add("GET " + path + (path.startsWith(FEED) ? " id" : " id = " + field[1]));
        } else if (field[0].equals("data") && missing.remove(event)) {
          JsonFacts.fields("event " + event + " $", Json.mapper().readTree(field[1]), facts);
        }
      }
    }
  }
}
