package toystore.tests.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import toystore.client.StoreAccess;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.db.log.tls.CertificateFiles;
import toystore.protocol.api.Basket;
import toystore.runtime.authority.CertificateAuthority;
import toystore.tests.system.Buyers;
import toystore.tests.system.ToyctlProcess;
import toystore.toyctl.cluster.ParallelTasks;

/** A store with the settings of {@code config init --hosts}, and an operator's commands for it. */
public final class DeployedStore {
  public static final Basket BASKET = Basket.of(new Basket.Line("Tux", 1));
  public static final List<String> TUX = List.of("Tux");
  public static final Duration PAUSE = Duration.ofMillis(400);
  static final Duration SOON = Duration.ofSeconds(90);

  public final DeployedHosts hosts;
  private final String engine;
  private final Path temp;
  private final Path settings;
  private final long begunNanos = System.nanoTime();

  /**
   * @param temp a directory that all hosts share
   */
  DeployedStore(DeployedHosts hosts, String engine, Path temp) {
    this.hosts = hosts;
    this.engine = engine;
    this.temp = temp;
    this.settings = hosts.directory().resolve("store.yaml");
  }

  /** Runs the present version of {@code toyctl} on a host. */
  public ToyctlProcess.Outcome on(int host, String... command) {
    return on(host, hosts.program(), command);
  }

  public ToyctlProcess.Outcome on(int host, Path program, String... command) {
    List<String> options = new ArrayList<>(hosts.options(host));
    options.addAll(List.of("--config=" + settings, "--timeout=60"));
    return toyctl(host, program, options).run(command);
  }

  private ToyctlProcess toyctl(int host, Path program, List<String> options) {
    return new ToyctlProcess(options.toArray(String[]::new)).through(hosts.entry(host), program);
  }

  /** Writes the settings and the certificates on the first host. */
  public void configure(Path program) throws IOException, InterruptedException {
    toyctl(1, program, hosts.options(1))
        .run(
            "config",
            "init",
            settings.toString(),
            "--hosts=" + String.join(",", hosts.address(1), hosts.address(2), hosts.address(3)),
            "--engine=" + engine)
        .succeeded();
    addSetting("port-base: " + hosts.portBase());
    on(1, program, "certs", "init").succeeded();
    shell(1, "cp '%s' '%s'".formatted(hosts.directory().resolve("certificates/ca.pem"), temp));
  }

  /** Adds a line to the settings of the first host, from which the others get theirs. */
  void addSetting(String line) throws IOException, InterruptedException {
    shell(1, "echo '%s' >>'%s'".formatted(line, settings));
  }

  /** The processes of a host's nodes. */
  Set<Long> pids(int host) {
    return on(host, "status", "-o", "json")
        .succeeded()
        .json()
        .get("nodes")
        .valueStream()
        .filter(node -> nodesOf(host).contains(node.get("node").asString()))
        .map(node -> node.get("pid").asLong())
        .collect(Collectors.toSet());
  }

  /** Runs a script on a host. It must succeed. */
  void shell(int host, String script) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder(new ArrayList<>(hosts.entry(host)));
    shell.command().addAll(List.of("sh", "-c", script));
    assertThat(shell.start().waitFor()).as(script).isZero();
  }

  /** Returns the secret of a new token. */
  public String createToken(int host, Path program, String name) {
    return on(host, program, "token", "create", name, "--role=buy", "-o", "json")
        .succeeded()
        .json()
        .get("secret")
        .asString();
  }

  /** Gives another host its programs, settings and keys. */
  public void install(int host, String... options) throws IOException {
    List<String> pack = List.of("config", "pack", hosts.address(host), "--directory=" + temp);
    on(1, Stream.concat(pack.stream(), Stream.of(options)).toArray(String[]::new)).succeeded();
    hosts.unpack(temp.resolve("toystore-" + hosts.address(host) + ".tar"), host);
  }

  /** Installs the other hosts, and starts all three. The store sells only Tux. */
  public void start(Path program) throws IOException, InterruptedException {
    Files.writeString(temp.resolve("products.csv"), "name,price,quantity\nTux,1,1000000000\n");
    install(2);
    install(3);
    var _ = ParallelTasks.forEach(List.of(1, 2, 3), host -> up(host, program));
    note("the store runs");
  }

  /** Starts the nodes of a host. */
  public ToyctlProcess.Outcome up(int host, Path program) {
    List<String> up = new ArrayList<>(List.of("up", "--catalog=" + temp.resolve("products.csv")));
    up.addAll(List.of("--skip-cache", "--wait-timeout=300"));
    up.addAll(hosts.upOptions(host));
    return on(host, program, up.toArray(String[]::new)).succeeded();
  }

  /** Lets an installed host take the place of another, and waits at most so many seconds. */
  ToyctlProcess.Outcome replace(int old, int host, int seconds) {
    return on(
        host,
        "member",
        "replace",
        hosts.address(old),
        hosts.address(host),
        "--wait-timeout=" + seconds);
  }

  public void assertReplaces(int old, int host) {
    assertThat(replace(old, host, 600).succeeded().out())
        .contains(String.join(", ", nodesOf(host)));
  }

  /** The names and addresses in a certificate that the first host has issued. */
  List<String> certifiedHosts(String node) throws IOException, InterruptedException {
    shell(1, "cp '%s/certificates/%s.pem' '%s'".formatted(hosts.directory(), node, temp));
    return new CertificateAuthority(new CertificateFiles(temp), "toy-store").hostsOf(node);
  }

  /** A client of the front ends on these hosts, which begins with the first. */
  public ToyStore client(String secret, int... frontEnds) throws IOException {
    return client(Duration.ofSeconds(30), secret, frontEnds);
  }

  public ToyStore client(Duration limit, String secret, int... frontEnds) throws IOException {
    return new ToyStore(
        Arrays.stream(frontEnds).mapToObj(this::frontEnd).toList(),
        limit,
        new StoreAccess(authority(), secret));
  }

  /** The certificate that clients must trust. */
  public Path authority() {
    return temp.resolve("ca.pem");
  }

  public String frontEnd(int host) {
    return "https://" + hosts.address(host) + ":" + (hosts.portBase() + 3);
  }

  /** Waits until all nodes are ready, and both leaders are on the third host. */
  void awaitLeadersOnThirdHost() {
    await("both leaders on the third host")
        .atMost(SOON)
        .untilAsserted(() -> {
          JsonNode status = on(1, "status", "-o", "json").succeeded().json();
          assertThat(status.path("leader").asString()).isEqualTo("order-3");
          assertThat(status.path("catalog_leader").asString()).isEqualTo("catalog-3");
        });
  }

  /** Requires three equal replicas with this number of orders, and exact stock. */
  public JsonNode verify(int host, int orders) {
    JsonNode verified = on(host, "verify", "-o", "json").succeeded().json();
    assertThat(verified.get("result").asString()).isEqualTo("equal");
    assertThat(verified.findValues("exact")).isNotEmpty().allMatch(JsonNode::asBoolean);
    assertThat(verified.get("replicas"))
        .hasSize(3)
        .allSatisfy(replica -> assertThat(replica.get("orders").asInt()).isEqualTo(orders));
    note("verified " + orders + " orders");
    return verified;
  }

  /** Waits for further purchases, and prints the longest wait of a client since the last step. */
  public void finishStep(Buyers buyers, String step) {
    buyers.awaitMore(20, "after: " + step);
    note(step + ": the longest wait was " + buyers.takeSlowest().toMillis() + " ms");
  }

  void note(String text) {
    System.out.println(
        Duration.ofNanos(System.nanoTime() - begunNanos).toSeconds() + " s: " + text);
  }

  /** Reads the product, so that it is cached, and buys it. Two units go through a checkout. */
  public static Buyers.Shop shop(ToyStore client, boolean checkouts) {
    return (name, quantity) -> {
      assertThat(client.product(name)).isPresent();
      if (!checkouts || quantity != 2) {
        return client.buy(name, quantity, UUID.randomUUID().toString()).orderNumber();
      }
      Basket basket = Basket.of(new Basket.Line(name, quantity));
      String id = client.sales().create(basket, UUID.randomUUID().toString()).id();
      Long number = client.sales().confirm(id, false).lines().getFirst().orderNumber();
      assertThat(number).isNotNull();
      return number;
    };
  }

  public void awaitRefusal(String secret, int host) throws Exception {
    try (ToyStore client = client(secret, host)) {
      await("host " + host + " refuses the token")
          .atMost(SOON)
          .untilAsserted(() ->
              assertThatThrownBy(() -> client.product("Tux"))
                  .isInstanceOfSatisfying(
                      StoreException.class, e -> assertThat(e.status()).isEqualTo(401)));
      assertThatThrownBy(() -> client.buy("Tux", 1)).isInstanceOf(StoreException.class);
    }
  }

  public void awaitAcceptance(String secret, int host) throws Exception {
    try (ToyStore client = client(secret, host)) {
      await("host " + host + " accepts the token")
          .atMost(SOON)
          .ignoreExceptionsInstanceOf(StoreException.class)
          .until(() -> client.product("Tux").isPresent());
    }
  }

  /** The first host's catalog and front end have no number in their names. */
  private static List<String> nodesOf(int host) {
    String number = host == 1 ? "" : "-" + host;
    return List.of("order-" + host, "catalog" + number, "frontend" + number);
  }

  /** Reads the command lines of the nodes. {@code PreviousRelease.home} would appear in them. */
  public void assertAllNodesRunThePresentVersion() throws IOException, InterruptedException {
    awaitLeadersOnThirdHost();
    for (int host = 1; host <= 3; host++) {
      Set<Long> pids = pids(host);
      assertThat(pids).hasSize(3);
      for (long pid : pids) {
        shell(
            host,
            "grep -q toystore /proc/%1$d/cmdline && ! grep -q /previous- /proc/%1$d/cmdline"
                .formatted(pid));
      }
    }
  }

  /** Waits until these processes of a host have ended by themselves. */
  void awaitEnd(int host, Set<Long> pids) {
    assertThat(pids).isNotEmpty();
    for (long pid : pids) {
      await("the nodes of host " + host + " end")
          .atMost(SOON)
          .untilAsserted(() -> shell(host, "! grep -qs java /proc/" + pid + "/cmdline"));
    }
  }
}
