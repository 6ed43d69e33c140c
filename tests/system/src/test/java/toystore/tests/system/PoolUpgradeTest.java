package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.ports.TestPorts;

/** Upgrades one group after the other, which an upgrade host by host never does. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PoolUpgradeTest {
  @ParameterizedTest
  @ValueSource(strings = {"catalog,order-1 order-2 order-3", "order-1 order-2 order-3,catalog"})
  @DisplayName(
      "Pools and tickets wait for the last replica, and then work beside an old front end and client")
  void poolsWaitForAllReplicas(String sequence, @TempDir Path temp) throws Exception {
    PreviousRelease.WITHOUT_POOLS.build();
    Path certificates = temp.resolve("certificates");
    Path settings =
        Files.writeString(
            temp.resolve("store.yaml"),
            "frontends: 2\nsecurity: {certificates: '" + certificates + "'}\n");
    Path products =
        Files.writeString(temp.resolve("products.csv"), "name,price,quantity\nTux,1,1000000\n");
    int base = TestPorts.storeBase();
    String[] options = {
      "--data=" + temp.resolve("data"),
      "--config=" + settings,
      "--port-base=" + base,
      "--timeout=60"
    };
    ToyctlProcess previous =
        new ToyctlProcess(options).ofCheckout(PreviousRelease.WITHOUT_POOLS.home());
    ToyctlProcess present = new ToyctlProcess(options).ofCheckout(SourceTree.HOME);
    previous.run("certs", "init").succeeded();
    String secret =
        previous.run("token", "create", "operator", "--role=operate").succeeded().out().strip();
    try (PoolUpgrade pools =
        new PoolUpgrade(
            PreviousRelease.WITHOUT_POOLS,
            certificates.resolve("ca.pem"),
            secret,
            "https://127.0.0.1:" + (base + 3),
            "https://127.0.0.1:" + (base + 12))) {
      previous.run("up", "--catalog=" + products, "--skip-cache", "--wait-timeout=300").succeeded();
      present.run("restart", "frontend").succeeded();
      TicketUpgrade tickets = pools.tickets();
      for (String group : sequence.split(",", -1)) {
        pools.assertMixedReplicasWork();
        tickets.assertMixedReplicasWork();
        present.run(("restart " + group).split(" ", -1)).succeeded();
      }
      pools.assertOldFrontEndObeys();
      var _ = tickets.assertOldFrontEndCopes();
      pools.assertReleasedClientWorks();

      JsonNode verified = present.run("verify", "-o", "json").succeeded().json();
      assertThat(verified.at("/replicas/0/orders").asInt())
          .isEqualTo(pools.orders() + tickets.orders());
      assertThat(verified.get("pools")).hasSize(2).allMatch(pool -> pool.get("exact").asBoolean());
    } finally {
      present.run("down");
    }
  }
}
