package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import toystore.client.StoreAccess;
import toystore.client.ToyStore;
import toystore.toyctl.cluster.ParallelTasks;

/** A store with the settings of {@code config init --hosts}, and an operator's commands for it. */
final class DeployedStore {
  static final Duration SOON = Duration.ofSeconds(90);

  final DeployedHosts hosts;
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
  ToyctlProcess.Outcome on(int host, String... command) {
    return on(host, hosts.program(), command);
  }

  ToyctlProcess.Outcome on(int host, Path program, String... command) {
    List<String> options = new ArrayList<>(hosts.options(host));
    options.addAll(List.of("--config=" + settings, "--timeout=60"));
    return toyctl(host, program, options).run(command);
  }

  private ToyctlProcess toyctl(int host, Path program, List<String> options) {
    return new ToyctlProcess(options.toArray(String[]::new)).through(hosts.entry(host), program);
  }

  /** Writes the settings and the certificates on the first host. */
  void configure(Path program) throws IOException, InterruptedException {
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

  /** The processes of these nodes. */
  Set<Long> pids(int host, List<String> nodes) {
    return on(host, "status", "-o", "json")
        .succeeded()
        .json()
        .get("nodes")
        .valueStream()
        .filter(node -> nodes.contains(node.get("node").asText()))
        .map(node -> node.get("pid").asLong())
        .collect(Collectors.toSet());
  }

  private void shell(int host, String script) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder(new ArrayList<>(hosts.entry(host)));
    shell.command().addAll(List.of("sh", "-c", script));
    assertThat(shell.start().waitFor()).as(script).isZero();
  }

  /** Returns the secret of a new token. */
  String createToken(int host, Path program, String name) {
    return on(host, program, "token", "create", name, "--role=buy", "-o", "json")
        .succeeded()
        .json()
        .get("secret")
        .asText();
  }

  /** Gives another host its programs, settings and keys. */
  void install(int host, String... options) throws IOException {
    List<String> pack = List.of("config", "pack", hosts.address(host), "--directory=" + temp);
    on(1, Stream.concat(pack.stream(), Stream.of(options)).toArray(String[]::new)).succeeded();
    hosts.unpack(temp.resolve("toystore-" + hosts.address(host) + ".tar"), host);
  }

  /** Installs the other hosts, and starts all three. The store sells only Tux. */
  void start(Path program) throws IOException, InterruptedException {
    Path products =
        Files.writeString(temp.resolve("products.csv"), "name,price,quantity\nTux,1,1000000000\n");
    install(2);
    install(3);
    var _ =
        ParallelTasks.forEach(
            List.of(1, 2, 3),
            host -> {
              List<String> up = new ArrayList<>(List.of("up", "--catalog=" + products));
              up.addAll(List.of("--skip-cache", "--wait-timeout=300"));
              up.addAll(hosts.upOptions(host));
              return on(host, program, up.toArray(String[]::new)).succeeded();
            });
    note("the store runs");
  }

  /** A client of the front ends on these hosts, which begins with the first. */
  ToyStore client(String secret, int... frontEnds) throws IOException {
    return new ToyStore(
        Arrays.stream(frontEnds).mapToObj(this::frontEnd).toList(),
        Duration.ofSeconds(30),
        new StoreAccess(temp.resolve("ca.pem"), secret));
  }

  /** The checks of pools, for an upgrade that begins on the first host and ends on the third. */
  PoolUpgrade poolUpgrade(PreviousRelease release, String secret) throws IOException {
    return new PoolUpgrade(release, temp.resolve("ca.pem"), secret, frontEnd(1), frontEnd(3));
  }

  private String frontEnd(int host) {
    return "https://" + hosts.address(host) + ":" + (hosts.portBase() + 3);
  }

  /** Waits until all nodes are ready, and both leaders are on the third host. */
  void awaitLeadersOnThirdHost() {
    Awaitility.await("both leaders on the third host")
        .atMost(SOON)
        .untilAsserted(
            () -> {
              JsonNode status = on(1, "status", "-o", "json").succeeded().json();
              assertThat(status.path("leader").asText()).isEqualTo("order-3");
              assertThat(status.path("catalog_leader").asText()).isEqualTo("catalog-3");
            });
  }

  /** Requires three equal replicas with this number of orders, and exact stock. */
  void verify(int host, int orders) {
    JsonNode verified = on(host, "verify", "-o", "json").succeeded().json();
    assertThat(verified.get("result").asText()).isEqualTo("equal");
    assertThat(verified.findValues("exact")).isNotEmpty().allMatch(JsonNode::asBoolean);
    assertThat(verified.get("replicas"))
        .hasSize(3)
        .allSatisfy(replica -> assertThat(replica.get("orders").asInt()).isEqualTo(orders));
    note("verified " + orders + " orders");
  }

  /** Waits for further purchases, and prints the longest wait of a client since the last step. */
  void finishStep(Buyers buyers, String step) {
    buyers.awaitMore(20, "after: " + step);
    note(step + ": the longest wait was " + buyers.takeSlowest().toMillis() + " ms");
  }

  void note(String text) {
    System.out.println(
        Duration.ofNanos(System.nanoTime() - begunNanos).toSeconds() + " s: " + text);
  }
}
