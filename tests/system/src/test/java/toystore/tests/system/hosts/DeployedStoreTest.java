package toystore.tests.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static toystore.tests.system.hosts.DeployedStore.BASKET;
import static toystore.tests.system.hosts.DeployedStore.PAUSE;
import static toystore.tests.system.hosts.DeployedStore.TUX;
import static toystore.tests.system.hosts.DeployedStore.shop;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.client.ToyStore;
import toystore.protocol.api.Checkout;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.Buyers;
import toystore.toyctl.cluster.ExitCode;

/**
 * Runs the store as operators deploy it: on three hosts, with certificates, tokens and three
 * catalog replicas. No client may see an error. The tests print how long the clients waited.
 *
 * <p>The hosts are network namespaces. Without root, or with {@code -Dhosts.loopback}, the test
 * uses loopback addresses, and pauses the processes of a silent host.
 */
@Isolated("nine nodes need both cores")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class DeployedStoreTest {

  @TempDir private Path temp = Path.of("");

  @Test
  @Tag("slow")
  @DisplayName("A store on three hosts sells through a silent loss, a revocation and a new host")
  void sellsDuringAReplacement() throws Exception {
    OwnNetwork.run(Tasks.class, "ratis", temp);
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @LongSuite.Hosts
  @DisplayName(
      "Clients see no error in silent losses of the leaders' host, nor while it is replaced")
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void survivesSilentLosses(String engine) throws Exception {
    OwnNetwork.run(SilentLosses.class, engine, temp);
  }

  @Test
  @LongSuite.Hosts
  @DisplayName("Hosts with one process each sell while the leaders' host is killed, and restarted")
  void sellsWithOneProcessForEachHost() throws Exception {
    OwnNetwork.run(SharedProcesses.class, "ratis", temp);
  }

  /** Starts a store of the present version, and returns the secret of a token. */
  private static String setUp(DeployedStore store) throws Exception {
    Path present = store.hosts.program();
    store.configure(present);
    store.on(1, "certs", "issue", "frontend-3", "--host=shop.example").succeeded();
    String secret = store.createToken(1, present, "shop");
    store.start(present);
    return secret;
  }

  static final class Tasks implements OwnNetwork.Scenario {
    @Override
    public void run(DeployedStore store) throws Exception {
      DeployedHosts hosts = store.hosts;
      String secret = setUp(store);
      String leaked = store.createToken(2, hosts.program(), "leaked");
      store.awaitLeadersOnThirdHost();
      try (ToyStore client = store.client(secret, 3, 1);
          ToyStore thief = store.client(leaked, 3);
          Buyers buyers = new Buyers(shop(client, true), TUX, 4, PAUSE)) {
        store.finishStep(buyers, "first purchases");
        assertThat(thief.product("Tux")).isPresent();
        long first = client.buy("Tux", 1, "before the loss").orderNumber();
        String reserved = client.sales().create(BASKET, "before the loss").id();

        hosts.setSilent(3, true);
        store.finishStep(buyers, "silent loss of the leaders' host");
        assertThat(client.buy("Tux", 1, "before the loss").orderNumber()).isEqualTo(first);
        assertThat(client.sales().confirm(reserved, false).state())
            .isEqualTo(Checkout.State.CONFIRMED);

        store.on(1, "token", "revoke", "leaked").succeeded();
        store.awaitRefusal(leaked, 1);
        store.awaitRefusal(leaked, 2);
        hosts.setSilent(3, false);
        store.awaitRefusal(leaked, 3);
        store.awaitLeadersOnThirdHost();
        store.finishStep(buyers, "revocation, and return of the host");

        store.install(4, "--replaces=" + hosts.address(3));
        store.assertReplaces(3, 4);
        store.finishStep(buyers, "replacement of the leaders' host");
        store.awaitRefusal(leaked, 4);
        try (ToyStore moved = store.client(secret, 4)) {
          assertThat(moved.buy("Tux", 1, "before the loss").orderNumber()).isEqualTo(first);
        }
        store.verify(4, buyers.finish().size() + 2);
      }
    }
  }

  static final class SharedProcesses implements OwnNetwork.Scenario {
    private static final List<String> THIRD = List.of("catalog-3", "order-3", "frontend-3");

    private static String[] onThird(String... command) {
      return Stream.concat(Stream.of(command), THIRD.stream()).toArray(String[]::new);
    }

    @Override
    public void run(DeployedStore store) throws Exception {
      Path present = store.hosts.program();
      store.configure(present);
      store.addSetting("jvm: {one-process: true}");
      String secret = store.createToken(1, present, "shop");
      store.start(present);
      store.awaitLeadersOnThirdHost();
      try (ToyStore client = store.client(secret, 3, 1);
          Buyers buyers = new Buyers(shop(client, true), TUX, 4, PAUSE)) {
        store.finishStep(buyers, "first purchases");
        Set<Long> killed = store.pids(3);
        assertThat(killed).hasSize(1);
        store.on(3, onThird("stop", "--kill")).succeeded();
        store.finishStep(buyers, "kill of the leaders' host");

        // These two processes become one again in the restart.
        store.on(3, "start", "order-3").succeeded();
        store.on(3, onThird("start", "--wait-timeout=300")).succeeded();
        store.awaitLeadersOnThirdHost();
        assertThat(store.pids(3)).hasSize(2).doesNotContainAnyElementsOf(killed);
        store.on(3, onThird("restart", "--rolling", "--wait-timeout=300")).succeeded();
        store.finishStep(buyers, "return and rolling restart of that host");
        store.awaitLeadersOnThirdHost();
        assertThat(store.pids(3)).hasSize(1);
        store.verify(3, buyers.finish().size());
      }
    }
  }

  /** A client's gap is its longest wait for a read and the following purchase. */
  static final class SilentLosses implements OwnNetwork.Scenario {
    private static final int LOSSES = LongSuite.repetitions(6);
    private static final Duration SHORT_PAUSE = Duration.ofMillis(20);

    @Override
    public void run(DeployedStore store) throws Exception {
      String secret = setUp(store);
      List<Long> atOtherHost = new ArrayList<>();
      List<Long> atLostHost = new ArrayList<>();
      int orders = 0;
      for (int loss = 0; loss < LOSSES; loss++) {
        store.awaitLeadersOnThirdHost();
        try (ToyStore staying = store.client(secret, 1, 3);
            ToyStore moving = store.client(secret, 3, 2);
            Buyers one = new Buyers(shop(staying, false), TUX, 1, SHORT_PAUSE);
            Buyers other = new Buyers(shop(moving, false), TUX, 1, SHORT_PAUSE)) {
          List<Buyers> both = List.of(one, other);
          both.forEach(buyers -> buyers.awaitMore(10, "before the loss"));
          both.forEach(Buyers::takeSlowest);
          store.hosts.setSilent(3, true);
          both.forEach(buyers -> buyers.awaitMore(5, "after the loss"));
          atOtherHost.add(one.takeSlowest().toMillis());
          atLostHost.add(other.takeSlowest().toMillis());
          orders += one.finish().size() + other.finish().size();
          store.hosts.setSilent(3, false);
          store.note("gaps: " + atOtherHost.getLast() + " and " + atLostHost.getLast() + " ms");
        }
      }
      store.note("gap at a front end of another host: " + summary(atOtherHost));
      store.note("gap at the front end of the lost host: " + summary(atLostHost));
      store.awaitLeadersOnThirdHost();
      store.verify(1, orders);
      orders += replaceHosts(store, secret);

      store.up(1, store.hosts.program());
      store.verify(2, orders);
      assertThat(store.certifiedHosts("frontend-5"))
          .containsExactly(store.hosts.address(5), "shop.example");
      assertThat(
              store
                  .on(2, "member", "list", "--catalog", "-o", "json")
                  .json()
                  .findValuesAsString("node"))
          .containsExactly("catalog", "catalog-2", "catalog-5");
      await("a healthy store")
          .atMost(DeployedStore.SOON)
          .untilAsserted(
              () -> assertThat(store.on(5, "status").succeeded().out()).doesNotContain("settings"));
    }

    /**
     * Replaces a lost and a running host, and stops the first. Returns the number of new orders.
     */
    private static int replaceHosts(DeployedStore store, String secret) throws Exception {
      DeployedHosts hosts = store.hosts;
      Set<Long> lost = store.pids(3);
      try (ToyStore client = store.client(secret, 1, 5);
          Buyers buyers = new Buyers(shop(client, false), TUX, 4, PAUSE)) {
        hosts.setSilent(3, true);
        store.finishStep(buyers, "lasting loss of the leaders' host");
        store.install(4, "--replaces=" + hosts.address(3));
        String certificate = "'" + hosts.directory().resolve("certificates/order-4.pem") + "'";
        store.shell(4, "mv %1$s %1$s.hidden".formatted(certificate));
        assertThat(store.replace(3, 4, 600).err())
            .contains("config pack " + hosts.address(4) + " --replaces " + hosts.address(3));
        store.shell(4, "mv %1$s.hidden %1$s".formatted(certificate));
        store.assertReplaces(3, 4);
        store.finishStep(buyers, "replacement of the lost host");

        hosts.setSilent(3, false);
        store.awaitEnd(3, lost);
        assertThat(store.on(3, "start", "order-3").err()).contains("no node 'order-3' any more");
        store.finishStep(buyers, "return of the lost host");

        await("a healthy store").until(() -> store.on(4, "status").exitCode() == 0);
        Set<Long> running = store.pids(4);
        store.install(5, "--replaces=" + hosts.address(4));
        assertThat(store.replace(4, 5, 1).exitCode())
            .as("an incomplete replacement")
            .isEqualTo(ExitCode.TIMED_OUT);
        store.assertReplaces(4, 5);
        store.awaitEnd(4, running);
        store.finishStep(buyers, "replacement of the leaders' running host");
        store.assertReplaces(4, 5);

        // The new host is now part of each majority, and has the clients' only front end.
        store.on(1, "down").succeeded();
        store.finishStep(buyers, "stop of another host");
        return buyers.finish().size();
      }
    }

    private static String summary(List<Long> gaps) {
      List<Long> sorted = gaps.stream().sorted().toList();
      return "median " + sorted.get(LOSSES / 2) + " ms, maximum " + sorted.getLast() + " ms";
    }
  }
}
