package toystore.tests.system.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Credentials;
import toystore.internal.codec.Json;
import toystore.runtime.authority.AccessToken;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.ToyctlProcess;
import toystore.toyctl.cluster.ParallelTasks;

/** Takes tokens through the life of a store with two front ends. */
@Timeout(600)
class AccessTokensTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int FIRST = 3;
  private static final int SECOND = 12;

  @TempDir private Path temp = Path.of("");
  private final int base = TestPorts.storeBase();
  private ToyctlProcess toyctl = new ToyctlProcess();

  @BeforeEach
  void createCertificates() throws IOException {
    Path settings =
        Files.writeString(
            temp.resolve("store.yaml"),
            "frontends: 2\nsecurity: {certificates: '" + temp.resolve("certificates") + "'}");
    toyctl =
        new ToyctlProcess(
            "--data=" + temp.resolve("data"),
            "--config=" + settings,
            "--port-base=" + base,
            "--timeout=60");
    run("certs init");
  }

  @AfterEach
  void stop() {
    toyctl.run("down");
  }

  private String run(String command) {
    return toyctl.run(command.split(" ", -1)).succeeded().out().strip();
  }

  private ApiHttpClient client(String secret) throws IOException {
    return new ApiHttpClient(new Credentials(temp.resolve("certificates/ca.pem"), secret));
  }

  private String url(int frontEnd, String path) {
    return "https://127.0.0.1:" + (base + frontEnd) + path;
  }

  /** How the two front ends answer a secret. */
  private List<Integer> statuses(String secret) throws Exception {
    try (ApiHttpClient http = client(secret)) {
      return List.of(
          http.get(url(FIRST, "/openapi"), PATIENCE).status(),
          http.get(url(SECOND, "/openapi"), PATIENCE).status());
    }
  }

  private void awaitStatus(String secret, int status) {
    await().until(() -> statuses(secret), List.of(status, status)::equals);
  }

  /**
   * Uses the body as its own key. Returns the body of the answer, after a {@code *} if it repeats
   * an earlier one.
   */
  private String post(String secret, int frontEnd, String path, String body) throws Exception {
    try (ApiHttpClient http = client(secret)) {
      var answer =
          http.post(url(frontEnd, path), body.replace('\'', '"').getBytes(UTF_8), body, PATIENCE);
      return (answer.header("Idempotent-Replayed") == null ? "" : "*")
          + new String(answer.body(), UTF_8);
    }
  }

  @Test
  @LongSuite.Rescues
  @DisplayName("All front ends follow the log's tokens and roles, whatever the files say")
  void frontEndsFollowTheLog() throws Exception {
    Path file = temp.resolve("certificates/tokens");
    String released = "old buy 2026-12-24 " + AccessToken.hash("old secret") + "\n";
    Files.writeString(file, released);
    String early = run("token create early --role=operate");
    run("up --wait-timeout=200");
    String shop = run("token create shop --role=operate");
    for (String secret : List.of("old secret", early, shop)) {
      awaitStatus(secret, 200);
    }
    assertThat(toyctl.run("token", "create", "shop", "--role=buy").exitCode()).isEqualTo(2);
    assertThat(toyctl.run("token", "revoke", "nobody").exitCode()).isEqualTo(2);

    String next = run("token replace shop --overlap=1h");
    awaitStatus(next, 200);
    assertThat(statuses(shop)).as("during the overlap").containsOnly(200);

    run("stop catalog --kill");
    run("token revoke old");
    assertThat(statuses("old secret")).as("as soon as the command ends").containsOnly(401);
    Files.writeString(file, released + "older buy 2026-01-01 " + AccessToken.hash("older") + "\n");
    String last = run("token replace shop");
    for (String secret : List.of(shop, next, "old secret", "older")) {
      assertThat(statuses(secret)).containsOnly(401);
    }
    assertThat(statuses(last)).containsOnly(200);

    run("start catalog");
    keysBelongToNames(early, last);
    doorsOnlyAdmit(early);
  }

  private void keysBelongToNames(String other, String shop) throws Exception {
    Map<String, String> requests = new LinkedHashMap<>();
    requests.put("{'name':'Tux','quantity':1}", "/orders");
    requests.put("{'name':'Tux','quantity':1,'customer':'ann'}", "/orders");
    requests.put("{'lines':[{'name':'Tux','quantity':1}]}", "/checkouts");
    requests.put("{'quantity':1,'restock':false}", "/orders/0/cancellations");
    requests.put(
        "{'changes':[{'action':'restock','name':'Tux','quantity':1}]}", "/product-changes");
    Map<String, String> answers = new HashMap<>();
    for (String body : requests.keySet()) {
      String path = requireNonNull(requests.get(body));
      String first = post(other, FIRST, path, body);
      assertThat(first).startsWith("{\"data\"");
      answers.put(body, post(shop, FIRST, path, body));
      assertThat(answers.get(body)).as(path).doesNotStartWith("*").isNotEqualTo(first);
    }
    String replaced = run("token replace shop");
    awaitStatus(replaced, 200);
    String order = "{'name':'Tux','quantity':1,'customer':'ann'}";
    String change = requests.keySet().stream().toList().getLast();
    assertThat(post(replaced, SECOND, "/orders", order)).isEqualTo("*" + answers.get(order));
    assertThat(post(replaced, SECOND, "/product-changes", change)).isEqualTo(answers.get(change));
  }

  private void doorsOnlyAdmit(String operator) throws Exception {
    String door = run("token create north --role=door");
    String seller = run("token create office --role=sell");
    String buyer = run("token create buyer --role=buy");
    String reader = run("token create reader --role=read");
    // The front ends learn the tokens in the order of their creation.
    awaitStatus(reader, 200);
    Set<String> routes = routes(operator);

    assertThat(permitted(door, routes))
        .containsExactlyInAnyOrder(
            "POST /admissions",
            "GET /admissions",
            "GET /tickets/{code}",
            "GET /access",
            "GET /seller",
            "GET /lost-periods",
            "GET /door",
            "GET /page/summary.js",
            "GET /products",
            "GET /products/{name}",
            "GET /pools",
            "GET /pools/{name}");
    routes.removeIf(
        route -> !route.matches(".*/(tickets|admissions|door|exchanges|takings|payouts|qr).*"));
    assertThat(permitted(reader, routes)).isEmpty();
    assertThat(permitted(buyer, routes)).containsExactly("GET /checkouts/{id}/tickets");
    assertThat(permitted(seller, routes)).isEqualTo(routes);
    assertThat(permitted(operator, routes)).isEqualTo(routes);
    assertThat(get(door, "/access")).isEqualTo("{\"data\":{\"name\":\"north\",\"role\":\"door\"}}");

    String order =
        "/orders/"
            + data(post(buyer, FIRST, "/orders", "{'name':'Fox','quantity':1}"))
                .get("order_number");
    String scan = "{'code':" + data(get(seller, order + "/tickets")).at("/0/code") + ",'at':'Fox'}";
    Map<String, String> answers =
        ParallelTasks.forEach(
            List.of(door, seller),
            secret -> post(secret, secret.equals(door) ? FIRST : SECOND, "/admissions", scan));
    // Both have sent the same key, which belongs to each of them.
    String winner = requireNonNull(answers.get(door)).startsWith("{\"data") ? "north" : "office";
    assertThat(answers.values())
        .allMatch(answer -> answer.contains("\"by\":\"" + winner + "\""))
        .filteredOn(answer -> answer.contains("already_admitted"))
        .hasSize(1);
    post(
        seller,
        SECOND,
        order + "/cancellations",
        "{'quantity':1,'restock':false,'if_unused':false}");
    assertThat(data(get(seller, order + "/cancellations?view=all")).findValuesAsString("by"))
        .containsExactly("office");
    assertThat(post(seller, FIRST, "/pools/Hall/call-off", "{}")).contains("\"code\":403");
    String paid = "{'lines':[{'name':'Fox','quantity':1}],'paid_by':'cash'}";
    assertThat(post(buyer, FIRST, "/checkouts", paid)).contains("needs the role sell");
    assertThat(post(seller, FIRST, "/checkouts", paid)).contains("\"paid_by\":\"cash\"");
  }

  /** The pages, and each route of the API. */
  private Set<String> routes(String secret) throws Exception {
    Set<String> routes =
        new TreeSet<>(
            List.of(
                "GET /",
                "GET /console",
                "GET /office",
                "GET /office/qr",
                "GET /door",
                "GET /page/summary.js"));
    for (var path : new YAMLMapper().readTree(get(secret, "/openapi")).get("paths").properties()) {
      for (String method : List.of("GET", "POST")) {
        if (path.getValue().has(method.toLowerCase(Locale.ROOT))) {
          routes.add(method + " " + path.getKey());
        }
      }
    }
    return routes;
  }

  /**
   * The routes that do not answer with status 403. Each POST has a wrong body, and so no effect.
   */
  private Set<String> permitted(String secret, Set<String> routes) throws Exception {
    Set<String> permitted = new TreeSet<>();
    try (ApiHttpClient http = client(secret)) {
      for (String route : routes) {
        String target = url(FIRST, route.replaceFirst("\\w+ ", "").replaceAll("\\{\\w+}", "1"));
        var answer =
            route.startsWith("GET")
                ? http.get(target, PATIENCE)
                : http.post(target, "[]".getBytes(UTF_8), null, PATIENCE);
        assertThat(answer.status()).as(route).isIn(200, 400, 403, 404);
        if (answer.status() != 403) {
          permitted.add(route);
        }
      }
    }
    return permitted;
  }

  private String get(String secret, String path) throws Exception {
    try (ApiHttpClient http = client(secret)) {
      return new String(http.get(url(FIRST, path), PATIENCE).body(), UTF_8);
    }
  }

  private static JsonNode data(String body) throws IOException {
    return Json.mapper().readTree(body).required("data");
  }

  @Test
  @LongSuite.Rescues
  @DisplayName("Tokens survive a cut, a stop, a heal, another engine and a restore")
  void surviveEveryTask() throws Exception {
    String early = run("token create early --role=buy");
    run("up --wait-timeout=200");
    String shop = run("token create shop --role=buy");
    String stolen = run("token create stolen --role=buy");
    String backups = " --dir=" + temp.resolve("backups");
    String moment =
        Json.mapper().readTree(run("backup create -o json" + backups)).get("name").asString();
    run("token revoke stolen");
    String replaced = shop;
    shop = run("token replace shop");
    assertThat(toyctl.run("token", "create", "stolen", "--role=buy").exitCode()).isEqualTo(2);
    run("backup create" + backups);

    run("stop order-2 order-3 --kill");
    awaitStatus(shop, 503);
    run("down");
    String late = run("token create late --role=buy");
    run("token revoke early");
    assertThat(toyctl.run("token", "revoke", "shop").exitCode()).isEqualTo(3);
    run("engine convert --to=ratis");

    run("up --skip-cache --wait-timeout=200");
    run("stop order-3");
    run("heal order-3");
    awaitStatus(shop, 200);
    awaitStatus(late, 200);
    awaitStatus(early, 401);
    awaitStatus(stolen, 401);
    run("verify");

    run("down --wipe --yes");
    assertThat(toyctl.run(("backup restore " + moment + backups).split(" ", -1)).succeeded().err())
        .contains("tokens are valid: late, shop");
    run("up --wait-timeout=200");
    awaitStatus(shop, 200);
    assertThat(statuses(stolen)).containsOnly(401);
    assertThat(statuses(replaced)).containsOnly(401);
    awaitStatus(late, 200);
    awaitStatus(early, 401);
  }
}
