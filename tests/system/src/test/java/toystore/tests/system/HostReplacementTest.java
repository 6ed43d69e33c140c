package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.client.StoreAccess;
import toystore.client.ToyStore;
import toystore.tests.ports.TestPorts;
import toystore.tls.CertificateAuthority;
import toystore.tls.CertificateFiles;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.datadir.RunFiles;

/**
 * Replaces hosts of a store with the settings of {@code config init --hosts}, while clients buy.
 * Each host is a loopback address with a data directory of its own. The settings file never
 * changes. The test prints the longest wait of a client.
 */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@ResourceLock(ToyctlInTest.CERTIFICATE)
class HostReplacementTest {
  private static final Duration SOON = Duration.ofSeconds(90);

  @TempDir private Path temp = Path.of("");
  private final int portBase = TestPorts.storeBase();

  private static String address(int host) {
    return "127.0.0." + host;
  }

  private Path data(int host) {
    return temp.resolve("data-" + host);
  }

  private ToyctlProcess.Outcome on(int host, String... command) {
    return new ToyctlInTest(
            List.of(
                "--data=" + data(host),
                "--config=" + temp.resolve("store.yaml"),
                "--port-base=" + portBase,
                "--timeout=60"))
        .run(command);
  }

  private List<ProcessHandle> processes(int host) throws IOException {
    RunFiles runs = new RunFiles(data(host));
    return runs.nodes().stream().flatMap(node -> runs.process(node).stream()).toList();
  }

  private void signal(int host, String signal) throws IOException {
    processes(host).forEach(process -> TestStore.signal(process.pid(), signal));
  }

  @AfterEach
  void endAllHosts() throws IOException {
    for (int host = 1; host <= 5; host++) {
      processes(host).forEach(ProcessHandle::destroyForcibly);
      awaitEnd(host);
    }
  }

  private void awaitEnd(int host) {
    Awaitility.await("the nodes of host " + host + " end")
        .atMost(SOON)
        .until(() -> processes(host).isEmpty());
  }

  @Test
  @DisplayName("With Apache Ratis, a silent and a running host are replaced without a client error")
  void ratisHostsAreReplaced() throws IOException, InterruptedException {
    replaceHosts("ratis");
  }

  @Test
  @DisplayName("With the built-in engine, hosts are replaced without a client error too")
  void builtinHostsAreReplaced() throws IOException, InterruptedException {
    replaceHosts("builtin");
  }

  private void replaceHosts(String engine) throws IOException, InterruptedException {
    Map<Long, String> orders;
    try (ToyStore client = startStore(engine);
        Buyers buyers =
            new Buyers(
                (name, quantity) -> client.buy(name, quantity).orderNumber(),
                List.of("Tux"),
                4,
                Duration.ofMillis(200))) {
      report(buyers, "start");

      signal(3, "STOP");
      report(buyers, "loss of the leaders' host");
      assertThat(on(4, "member", "replace", address(3), address(4)).err())
          .contains("config pack 127.0.0.4 --replaces 127.0.0.3");
      issueCertificates(3, 4);
      assertThat(replace(3, 4)).contains("order-4, catalog-4, frontend-4");
      report(buyers, "replacement of the lost host");

      signal(3, "CONT");
      awaitEnd(3);
      assertThat(on(3, "start", "order-3").err()).contains("no node 'order-3' any more");
      report(buyers, "return of the lost host");

      issueCertificates(4, 5);

      assertThat(on(5, "member", "replace", address(4), address(5), "--wait-timeout=1").exitCode())
          .as("an incomplete replacement")
          .isEqualTo(ExitCode.TIMED_OUT);
      assertThat(replace(4, 5)).contains("order-5, catalog-5, frontend-5");
      awaitEnd(4);
      report(buyers, "replacement of the leaders' running host");
      assertThat(replace(4, 5)).as("a repetition").contains("order-5, catalog-5, frontend-5");

      // The new host is now part of each majority, and has the clients' only front end.
      on(1, "down").succeeded();
      report(buyers, "stop of another host");
      orders = buyers.finish();
    }
    assertThat(
            new CertificateAuthority(
                    new CertificateFiles(temp.resolve("certificates")), "toy-store")
                .hostsOf("frontend-5"))
        .containsExactly(address(5), "shop.example");
    up(1).succeeded();
    JsonNode verified = on(2, "verify", "-o", "json").succeeded().json();
    assertThat(verified.get("result").asText()).isEqualTo("equal");
    assertThat(verified.at("/stock/0/exact").asBoolean()).isTrue();
    assertThat(verified.get("replicas"))
        .hasSize(3)
        .allSatisfy(replica -> assertThat(replica.get("orders").asInt()).isEqualTo(orders.size()));
    assertThat(on(2, "member", "list", "--catalog", "-o", "json").json().findValuesAsText("node"))
        .containsExactly("catalog", "catalog-2", "catalog-5");
    Awaitility.await("a healthy store")
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(on(5, "status").succeeded().out()).doesNotContain("settings"));
  }

  /** The hosts share their files, so nobody unpacks the archive. */
  private void issueCertificates(int oldHost, int newHost) {
    on(
            1,
            "config",
            "pack",
            address(newHost),
            "--replaces=" + address(oldHost),
            "--certificates-only",
            "--directory=" + temp)
        .succeeded();
  }

  private String replace(int oldHost, int newHost) {
    return on(newHost, "member", "replace", address(oldHost), address(newHost)).succeeded().out();
  }

  private ToyStore startStore(String engine) throws IOException, InterruptedException {
    new ToyctlInTest(List.of("--data=" + data(1)))
        .run(
            "config",
            "init",
            temp.resolve("store.yaml").toString(),
            "--hosts=127.0.0.1,127.0.0.2,127.0.0.3",
            "--engine=" + engine)
        .succeeded();
    on(1, "certs", "init").succeeded();
    on(1, "certs", "issue", "frontend-3", "--host=shop.example").succeeded();
    Files.writeString(temp.resolve("products.csv"), "name,price,quantity\nTux,1,1000000000\n");
    String secret =
        on(1, "token", "create", "shop", "--role=buy", "-o", "json")
            .succeeded()
            .json()
            .get("secret")
            .asText();
    var _ = ParallelTasks.forEach(List.of(1, 2, 3), host -> up(host).succeeded());
    return new ToyStore(
        Stream.of(1, 5).map(host -> "https://" + address(host) + ":" + (portBase + 3)).toList(),
        Duration.ofSeconds(30),
        new StoreAccess(temp.resolve("certificates/ca.pem"), secret));
  }

  private ToyctlProcess.Outcome up(int host) {
    return on(
        host,
        "up",
        "--host=" + address(host),
        "--catalog=" + temp.resolve("products.csv"),
        "--skip-cache",
        "--wait-timeout=300");
  }

  private static void report(Buyers buyers, String step) {
    buyers.awaitMore(40, "after the " + step);
    System.out.println(step + ": the longest wait was " + buyers.takeSlowest().toMillis() + " ms");
  }
}
