package toystore.tests.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.client.StoreAccess;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.tests.ports.TestPorts;

/**
 * Changes a store in every way that needs no stop, while clients buy through the Java client. The
 * store has certificates, three catalog replicas and two front ends. The test prints the slowest
 * request of each change.
 */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Isolated("eight nodes with certificates need both cores")
class ChangeWithoutStopTest {
  private static final Basket BASKET = Basket.of(new Basket.Line("Tux", 1));

  @TempDir private Path temp = Path.of("");

  @BeforeAll
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  static void buildThePreviousVersion() throws IOException, InterruptedException {
    PreviousRelease.WITHOUT_JOURNAL.build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @DisplayName("No client sees an error while the version, certificates and members change")
  void clientsSeeNoError(String engine) throws IOException, InterruptedException {
    Path certificates = temp.resolve("certificates");
    Path settings =
        Files.writeString(
            temp.resolve("store.yaml"),
            TestStore.engineSetting(engine)
                + "frontends: 2\ncatalog: {replicas: 3}\n"
                + "security: {anonymous: buy, certificates: '"
                + certificates
                + "'}\n");
    Path products =
        Files.writeString(temp.resolve("products.csv"), "name,price,quantity\nTux,1,1000000000\n");
    int base = TestPorts.storeBase();
    String[] options = {
      "--data=" + temp.resolve("data"),
      "--config=" + settings,
      "--port-base=" + base,
      "--timeout=30"
    };
    ToyctlProcess previous =
        new ToyctlProcess(options).ofCheckout(PreviousRelease.WITHOUT_JOURNAL.home());
    ToyctlProcess present = new ToyctlProcess(options).ofCheckout(SourceTree.HOME);
    previous.run("certs", "init").succeeded();
    try (ToyStore client =
        new ToyStore(
            List.of("https://127.0.0.1:" + (base + 3), "https://127.0.0.1:" + (base + 12)),
            Duration.ofSeconds(15),
            new StoreAccess(certificates.resolve("ca.pem"), null))) {
      previous.run("up", "--catalog=" + products, "--wait-timeout=300").succeeded();
      // All nodes already run, so this command only creates the start-up caches of the engine.
      present.run("up").succeeded();
      assertThat(present.run("token", "create", "shop", "--role=sell").err())
          .contains("runs an older version");
      Map<Long, String> orders = changeUnderLoad(client, present);

      JsonNode verified = present.run("verify", "-o", "json").succeeded().json();
      assertThat(verified.get("result").asText()).isEqualTo("equal");
      assertThat(verified.at("/stock/0/exact").asBoolean()).isTrue();
      assertThat(verified.at("/replicas/0/orders").asInt()).isEqualTo(orders.size());
    } finally {
      present.run("down");
    }
  }

  private static Map<Long, String> changeUnderLoad(ToyStore client, ToyctlProcess present)
      throws InterruptedException {
    Buyers.Shop shop =
        new Buyers.Shop() {
          @Override
          public void prepare(String name) throws InterruptedException {
            // After a read, the next purchase has to invalidate the cache.
            assertThat(client.product(name)).isPresent();
          }

          @Override
          public long buy(String name, int quantity) throws InterruptedException {
            return client.buy(name, quantity).orderNumber();
          }
        };
    try (Buyers buyers = new Buyers(shop, List.of("Tux"), 4, Duration.ofMillis(50))) {
      buyers.awaitMore(100, "before the changes");
      var _ = buyers.takeSlowest();
      for (String node : List.of("frontend", "frontend-2", "order-1", "order-2", "order-3")) {
        change(buyers, "upgrade of " + node, present, "restart", node);
        if (node.equals("frontend-2") || node.equals("order-3")) {
          assertThatThrownBy(() -> client.sales().create(BASKET, "early"))
              .hasMessageContaining("runs an older version");
        }
      }
      change(buyers, "upgrade", present, "restart", "--rolling");
      assertThat(client.sales().create(BASKET, "early").state()).isEqualTo(Checkout.State.RESERVED);
      assertAllNodesRun(present, SourceTree.HOME.resolve("toyctl/target/dist"));
      change(buyers, "new certificates", present, "certs", "renew");
      present.run("certs", "issue", "order-4").succeeded();
      change(buyers, "added member", present, "member", "add", "order-4");
      change(buyers, "removed member", present, "member", "remove", "order-4");
      change(buyers, "rolling restart", present, "restart", "--rolling");
      return buyers.finish();
    }
  }

  private static void change(Buyers buyers, String name, ToyctlProcess toyctl, String... command) {
    toyctl.run(command).succeeded();
    buyers.awaitMore(100, "after: " + name);
    System.out.println(
        name + ": the slowest request took " + buyers.takeSlowest().toMillis() + " ms");
  }

  private static void assertAllNodesRun(ToyctlProcess toyctl, Path distribution) {
    assertThat(toyctl.run("status", "-o", "json").json().get("nodes"))
        .hasSize(8)
        .allSatisfy(
            node ->
                assertThat(Path.of("/proc", node.get("pid").asText(), "cmdline"))
                    .content(UTF_8)
                    .contains(distribution.toRealPath().toString()));
  }
}
