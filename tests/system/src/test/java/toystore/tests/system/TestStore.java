package toystore.tests.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import toystore.client.ToyStore;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.internal.codec.JacksonCalls;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.ReplicaHashes;
import toystore.protocol.api.Product;
import toystore.tests.support.files.KeptAfterFailure;
import toystore.tests.support.ports.TestPorts;
import toystore.toyctl.cluster.datadir.NodeLog;

/**
 * A complete store of real processes, in a temporary directory and on free ports. Tests use the
 * store through {@code toyctl} and the public API. Closing the store stops all nodes. The directory
 * stays if the test fails.
 */
public final class TestStore implements AutoCloseable {
  public static final String LEADER = "order-3";
  public static final List<String> ORDER_NODES = List.of("order-1", "order-2", "order-3");

  /** The settings of the cheapest store: one node of each role, and all in one process. */
  public static final String ONE_SERVER =
      """
      jvm: {one-process: true}
      nodes:
        - {name: catalog, role: catalog, id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1, role: order, id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
      """;

  /** The difference between the observe port of a node and its API port. */
  public static final int OBSERVE_OFFSET = 200;

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

  private final Path directory;
  private final int portBase;
  private final Map<String, String> environment;
  private final ToyctlInTest toyctl;
  private final ApiHttpClient http = new ApiHttpClient();

  /**
   * A test that runs no command in this JVM need not hold {@link ToyctlInTest#CERTIFICATE}. So its
   * store must not be closed by such a command either.
   */
  private volatile boolean usesThisJvm;

  private volatile boolean mayDiverge;

  private TestStore(Path directory, int portBase, String... options) {
    this(Map.of(), directory, portBase, options);
  }

  private TestStore(
      Map<String, String> environment, Path directory, int portBase, String... options) {
    this.directory = directory;
    this.portBase = portBase;
    this.environment = environment;
    this.toyctl =
        new ToyctlInTest(
            Stream.concat(
                    Stream.of(
                        "--data",
                        data().toString(),
                        "--port-base",
                        Integer.toString(portBase),
                        "--timeout",
                        "30"),
                    Stream.of(options))
                .toList());
  }

  /** Starts a store with the shipped products. */
  public static TestStore start() {
    return prepare().upWith();
  }

  /**
   * Starts a store with the shipped products.
   *
   * @param engine the value of the setting {@code replication.engine}
   */
  public static TestStore startOnEngine(String engine) {
    return startWithShippedProducts(engineSetting(engine));
  }

  /** Starts a store with the given settings, as YAML. */
  public static TestStore startWithShippedProducts(String settings) {
    try {
      Path directory = Files.createTempDirectory("toystore-test");
      Path file = directory.resolve("settings.yaml");
      Files.writeString(file, settings, UTF_8);
      return new TestStore(directory, TestPorts.storeBase(), "--config", file.toString())
          .upWith("--skip-cache");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The setting {@code replication.engine} as a line of YAML. */
  public static String engineSetting(String engine) {
    return "replication: {engine: " + engine + "}\n";
  }

  /**
   * Starts a store with the given products. Each product has more stock than a test can buy.
   *
   * @param settings the settings that differ from the shipped settings, as YAML
   */
  public static TestStore startWithSettings(String settings, String... names) {
    return startWithEnvironment(Map.of(), settings, names);
  }

  /**
   * Does the same as {@link #startWithSettings}, with additional environment variables.
   *
   * @param environment the additional variables of all nodes
   */
  public static TestStore startWithEnvironment(
      Map<String, String> environment, String settings, String... names) {
    try {
      Path directory = Files.createTempDirectory("toystore-test");
      Path file = Files.writeString(directory.resolve("settings.yaml"), settings, UTF_8);
      return startWithUnlimitedStock(
          new TestStore(environment, directory, TestPorts.storeBase(), "--config", file.toString()),
          names);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static TestStore startWithUnlimitedStock(TestStore store, String... names) {
    if (names.length == 0) {
      return store.upWith("--empty", "--skip-cache");
    }
    StringBuilder csv = new StringBuilder("name,price,quantity\n");
    for (String name : names) {
      csv.append('"').append(name.replace("\"", "\"\"")).append("\",9.99,1000000000\n");
    }
    Path catalog = store.directory.resolve("catalog.csv");
    try {
      Files.writeString(catalog, csv, UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return store.upWith("--catalog", catalog.toString(), "--skip-cache");
  }

  /** Creates a directory and chooses ports for a store, but does not start the store. */
  public static TestStore prepare() {
    try {
      return new TestStore(Files.createTempDirectory("toystore-test"), TestPorts.storeBase());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs {@code toyctl up} with these options. */
  private TestStore upWith(String... options) {
    String[] command = Stream.concat(Stream.of("up"), Stream.of(options)).toArray(String[]::new);
    try {
      startNodes(command).succeeded();
      return this;
    } catch (AssertionError e) {
      close();
      throw e;
    }
  }

  /** Runs a command that starts nodes. The nodes inherit the environment of the command. */
  private ToyctlProcess.Outcome startNodes(String... command) {
    return environment.isEmpty()
        ? toyctl().run(command)
        : process().run(ToyctlInTest.withTimeToStart(command));
  }

  private ToyctlProcess process() {
    return new ToyctlProcess(environment, toyctl.globalOptions().toArray(String[]::new));
  }

  /** The directory that contains the data directory, the backups and the archive. */
  public Path directory() {
    return directory;
  }

  /** The data directory of the store. */
  public Path data() {
    return directory.resolve("data");
  }

  public int portBase() {
    return portBase;
  }

  /** Runs commands on this store. */
  public ToyctlInTest toyctl() {
    usesThisJvm = true;
    return toyctl;
  }

  /** Creates a backup, and returns its name. */
  public String backUp() {
    return toyctl().succeeds("backup", "create", "-o", "json").json().get("name").asString();
  }

  /** The URL of the first front end. */
  public String frontEnd() {
    return "http://127.0.0.1:" + (portBase + 3);
  }

  /** The URL of the front end with this id. */
  public String frontEnd(int id) {
    return "http://127.0.0.1:" + (portBase + (id == 1 ? 3 : 10 + id));
  }

  public String catalog() {
    return "http://127.0.0.1:" + (portBase + 1);
  }

  /** The URL of an order replica. */
  public String orderReplica(int id) {
    return "http://127.0.0.1:" + (portBase + List.of(2, 4, 5).get(id - 1));
  }

  /** A response of any node. */
  public record Answer(int status, String body, Map<String, List<String>> headers) {
    public JsonNode json() {
      try {
        return JacksonCalls.get(() -> Json.mapper().readTree(body));
      } catch (IOException e) {
        throw new UncheckedIOException("the body is not JSON: " + body, e);
      }
    }

    public String header(String name) {
      return headers.entrySet().stream()
          .filter(e -> e.getKey().equalsIgnoreCase(name))
          .map(e -> e.getValue().getFirst())
          .findFirst()
          .orElse("");
    }
  }

  public Answer get(String url) {
    return send(HttpRequest.newBuilder(URI.create(url)).GET());
  }

  /** Whether a write to this path can need an {@code Idempotency-Key}. */
  public static boolean needsKey(String path) {
    return path.startsWith("/orders/") || path.equals("/product-changes");
  }

  /**
   * Sends a JSON body to the first front end. Headers are alternating names and values. A write
   * that needs a key and has none gets a new one.
   */
  public Answer post(String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(frontEnd() + path))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    request.header("Content-Type", "application/json");
    if (headers.length > 0) {
      request.headers(headers);
    }
    if (needsKey(path) && !List.of(headers).contains("Idempotency-Key")) {
      request.header("Idempotency-Key", UUID.randomUUID().toString());
    }
    return send(request);
  }

  public Answer send(HttpRequest.Builder request) {
    try {
      ApiHttpClient.Response response = http.send(request, REQUEST_TIMEOUT);
      return new Answer(
          response.status(), new String(response.body(), UTF_8), response.headers().map());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static IllegalStateException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new IllegalStateException("interrupted during a request", e);
  }

  /** The body of a purchase request. */
  public static String purchase(String name, int quantity) {
    return "{\"name\":\"" + name + "\",\"quantity\":" + quantity + "}";
  }

  private Transport client(int frontEnd) {
    return new Transport(http, List.of(frontEnd(frontEnd)), 0);
  }

  /** Buys a product and returns the order number. Fails if the purchase does not succeed. */
  public long buy(String name, int quantity) {
    return buyAt(1, name, quantity);
  }

  /** Does the same as {@link #buy} at the front end with this id. */
  public long buyAt(int frontEnd, String name, int quantity) {
    try {
      return succeeded(client(frontEnd).buy(name, quantity, null, REQUEST_TIMEOUT)).orderNumber();
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static <T> T succeeded(StoreResult<T> result) {
    return switch (result) {
      case StoreResult.Answered<T>(T value) -> value;
      case StoreResult.Failed<T> failed ->
          throw new AssertionError("a client saw an error: " + failed);
    };
  }

  public Answer product(String name) {
    return get(frontEnd() + ApiPaths.product(name));
  }

  /** The stock of every product, as clients see it. */
  public Map<String, Long> quantities() {
    try {
      Map<String, Long> quantities = new TreeMap<>();
      for (Product product : new ToyStore(client(1), REQUEST_TIMEOUT, false).products()) {
        quantities.put(product.name(), product.quantity());
      }
      return quantities;
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Kills a node with SIGKILL. */
  public void kill(String node) {
    toyctl.run("stop", node, "--kill").succeeded();
  }

  /**
   * Sends a signal to a process.
   *
   * @param signal STOP, which pauses the process, or CONT, which resumes it
   */
  public static void signal(long pid, String signal) {
    try {
      int code = new ProcessBuilder("kill", "-" + signal, Long.toString(pid)).start().waitFor();
      if (code != 0) {
        throw new IllegalStateException("cannot send " + signal + " to process " + pid);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  public ToyctlProcess.Outcome startNode(String node) {
    return startNodes("start", node).succeeded();
  }

  /** Stops all nodes. */
  public void down() {
    toyctl.run("down").succeeded();
  }

  public JsonNode status() {
    return toyctl.run("status", "-o", "json").json();
  }

  /** The outcome of {@code toyctl verify} with JSON output. */
  public ToyctlProcess.Outcome verify() {
    return toyctl.run("verify", "-o", "json");
  }

  /** Waits until an order replica is the leader, and returns its name. */
  public String awaitLeader() {
    // A transfer of leadership to the replica with the highest id might be in progress.
    return await("a leader")
        .atMost(Duration.ofSeconds(90))
        .until(() -> status().get("leader"), JsonNode::isString)
        .asString();
  }

  /**
   * Waits until the store is healthy and has its preferred leader, and returns the status. On a
   * busy machine, an election or a slow answer can change the status for some seconds.
   */
  public JsonNode awaitHealthy() {
    return await("a healthy store with the leader " + LEADER)
        .atMost(Duration.ofMinutes(2))
        .until(
            this::status,
            status ->
                status.get("health").asString().equals("healthy")
                    && status.get("leader").asString().equals(LEADER));
  }

  /** The status and the last minute of the logs, for the message of a failed test. */
  public String describe() {
    return toyctl.run("status").out()
        + toyctl
            .run("logs", "--since", "1m", "catalog", "order-1", "order-2", "order-3", "frontend")
            .out();
  }

  /** Fails unless all replicas have the same data, and the stock matches the order log exactly. */
  public void assertExact() {
    JsonNode verified = verify().succeeded().json();
    assertThat(verified.get("result").asString()).isEqualTo("equal");
    verified.get("stock").forEach(stock -> assertThat(stock.get("exact").asBoolean()).isTrue());
  }

  /**
   * The status of one node. Asks again while its process runs but misses the short time limit of a
   * probe, because such a status lacks most fields.
   */
  public JsonNode status(String node) {
    return await("an answer of " + node)
        .pollDelay(Duration.ZERO)
        .until(
            () ->
                status()
                    .get("nodes")
                    .valueStream()
                    .filter(each -> each.get("node").asString().equals(node))
                    .findFirst()
                    .orElseThrow(),
            status -> !status.hasNonNull("pid") || status.hasNonNull("uptime_s"));
  }

  /** Without this call, {@link #close} fails if a replica has found that it differs. */
  public void allowDivergence() {
    mayDiverge = true;
  }

  /** Fails if a log in this directory says that its replica differs from the majority. */
  public static void assertNoDivergence(Path logs) {
    try {
      assertThat(NodeLog.containing(logs, ReplicaHashes.ALARM))
          .as("the logs that say that a node " + ReplicaHashes.ALARM)
          .isEmpty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    var _ = usesThisJvm ? toyctl.run("down") : process().run("down");
    http.close();
    if (!mayDiverge) {
      // After a failure, the files stay for an investigation.
      assertNoDivergence(NodeLog.directory(data()));
    }
    KeptAfterFailure.delete(directory);
  }

  /**
   * The option with which toyctl changes the order that has this number now, also after a restore.
   */
  public String proofOption(long order) {
    JsonNode account = toyctl().succeeds("order", "payout", "" + order, "-o", "json").json();
    return "--proof=" + account.get("proof").asString();
  }
}
