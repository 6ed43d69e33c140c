package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static toystore.tests.system.hosts.DeployedStore.BASKET;
import static toystore.tests.system.hosts.DeployedStore.PAUSE;
import static toystore.tests.system.hosts.DeployedStore.TUX;
import static toystore.tests.system.sales.RandomCheckoutsTest.expect;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Ticket;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.Buyers;
import toystore.tests.system.hosts.DeployedStore;
import toystore.tests.system.hosts.OwnNetwork;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Upgrades a store on the three hosts of {@code DeployedStoreTest}. Clients buy during the upgrade
 * from the last release, and none may see an error.
 */
@Isolated("nine nodes need both cores")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RollingUpgradeTest {
  @TempDir private Path temp = Path.of("");

  @Test
  @Tag("slow")
  @DisplayName("A store of the last release on three hosts sells baskets during its upgrade")
  void sellsDuringTheUpgrade() throws Exception {
    PreviousRelease.LAST.build();
    OwnNetwork.run(Upgrade.class, "builtin", temp);
  }

  @Test
  @LongSuite.Upgrades
  @DisplayName("A store of the last release on Ratis sells baskets during its upgrade too")
  void sellsDuringTheUpgradeOnRatis() throws Exception {
    PreviousRelease.LAST.build();
    OwnNetwork.run(Upgrade.class, "ratis", temp);
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @LongSuite.Members
  @DisplayName("A store without a journal keeps its tokens and keys if it stops for its upgrade")
  void stopsForTheUpgradeToTheJournal(String engine) throws Exception {
    PreviousRelease.WITHOUT_JOURNAL.build();
    OwnNetwork.run(UpgradeToTheJournal.class, engine, temp);
  }

  /**
   * The leaders are on the third host, so they first serve new nodes, and then become new. Its
   * front end is the last old node.
   */
  static final class Upgrade implements OwnNetwork.Scenario {
    @Override
    public void run(DeployedStore store) throws Exception {
      Path previous = PreviousRelease.LAST.toyctl();
      store.configure(previous);
      String secret =
          store.on(1, previous, "token", "create", "shop", "--role=sell").succeeded().out().strip();
      String operator =
          store
              .on(1, previous, "token", "create", "ops", "--role=operate")
              .succeeded()
              .out()
              .strip();
      String leaked = store.createToken(1, previous, "leaked");
      store.start(previous);
      try (ToyStore client = store.client(secret, 1, 2);
          ToyStore atThirdHost = store.client(secret, 3);
          PoolUpgrade pools = store.poolUpgrade(operator);
          Buyers buyers = new Buyers(DeployedStore.shop(client, true), TUX, 4, PAUSE)) {
        store.finishStep(buyers, "first purchases");
        long first = client.buy("Tux", 3, "before the upgrade").orderNumber();
        String[] oldRefund = useOldDefaults(store, previous);
        TicketUpgrade tickets = pools.tickets();
        SeasonUpgrade season = pools.season();
        for (int host = 1; host <= 3; host++) {
          Basket basket = BASKET.forCustomer("buyer " + host);
          String reserved = client.sales().create(basket, "cart " + host).id();
          if (host < 3) {
            store.on(host, "restart", "--rolling").succeeded();
            pools.assertMixedReplicasWork();
            tickets.assertMixedReplicasWork();
            season.assertMixedReplicasWork();
          } else {
            store.on(host, "restart", "--rolling", "order-3").succeeded();
            season.assertMixedReplicasWork();
            store.on(host, "restart", "--rolling", "catalog-3").succeeded();
            pools.assertOldFrontEndObeys();
            String code = tickets.assertOldFrontEndCopes();
            season.assertOldFrontEndCopes();
            pools.assertReleasedClientWorks();
            upgradeLastFrontEndBesideADoor(store, code);
          }
          store.finishStep(buyers, "upgrade of host " + host);
          assertThat(client.buy("Tux", 3, "before the upgrade").orderNumber()).isEqualTo(first);
          assertThat(client.sales().create(basket, "cart " + host).id()).isEqualTo(reserved);
          assertThat(atThirdHost.sales().confirm(reserved, false).state())
              .isEqualTo(Checkout.State.CONFIRMED);
          // Without its amount, a refund would wait until all replicas are upgraded.
          var refund = RefundRequest.ofQuantity(1, true).withAmount(BigDecimal.ONE);
          for (ToyStore stranger : List.of(client, atThirdHost)) {
            expect(
                "409 wrong_order",
                () -> stranger.sales().tickets().refund(first, "0".repeat(16), refund, "stranger"));
          }
          assertThat(client.sales().tickets().refund(first, refund, "refund " + host).remaining())
              .isEqualTo(3 - host);
          if (host == 1) {
            store.on(1, "token", "revoke", "leaked").succeeded();
            store.awaitRefusal(leaked, 3);
          }
          store.awaitRefusal(leaked, host);
        }
        assertNewDefaults(store, oldRefund);
        int orders = buyers.finish().size() + 5 + pools.orders() + tickets.orders();
        orders += season.orders();
        assertThat(store.verify(3, orders).get("pools")).hasSize(pools.pools() + season.pools());
      }
    }

    /** Returns the command of a refund that has paid the price of a ticket, and not its value. */
    private String[] useOldDefaults(DeployedStore store, Path previous) throws Exception {
      store.on(1, previous, "product", "add", "Poster", "--price=10", "--quantity=3").succeeded();
      store.on(1, previous, "product", "add", "Pin", "--price=1", "--restock=auto").succeeded();
      String order = store.on(1, previous, "-q", "buy", "Poster", "3").succeeded().out().strip();
      store.on(1, previous, "order", "cancel", order, "0", "--amount=6").succeeded();
      String[] refund = {"order", "cancel", order, "1", "--restock", "--units=1", "--key=old"};
      store.on(1, previous, refund).succeeded();
      return refund;
    }

    private void assertNewDefaults(DeployedStore store, String[] oldRefund) throws Exception {
      String order = oldRefund[2];
      store.on(1, oldRefund).succeeded();
      store.on(1, "order", "cancel", order, "1", "--restock").succeeded();
      JsonNode refunds = store.on(1, "order", "get", order, "--cancellations", "-ojson").json();
      assertThat(refunds.findValues("amount")).map(JsonNode::asInt).containsExactly(6, 10, 7);

      await().until(() -> restockOf(store, "Poster"), "never"::equals);
      assertThat(restockOf(store, "Pin")).isEqualTo("auto");
      assertThat(restockOf(store, "Tux")).as("a seller's own Tux is no toy").isEqualTo("never");
    }

    private String restockOf(DeployedStore store, String name) throws Exception {
      return store.on(1, "product", "get", name, "--full", "-ojson").json().at("/restock").asText();
    }

    private void upgradeLastFrontEndBesideADoor(DeployedStore store, String code) throws Exception {
      String door =
          store.on(1, "token", "create", "north", "--role=door").succeeded().out().strip();
      String later = store.createToken(1, store.hosts.program(), "later");
      store.awaitAcceptance(later, 3);
      store.awaitAcceptance(door, 3);
      store.on(1, "token", "revoke", "later").succeeded();
      store.awaitRefusal(later, 3);

      store.awaitAcceptance(door, 1);
      try (ToyStore first = store.client(door, 1);
          ToyStore last = store.client(door, 3)) {
        assertThat(first.sales().tickets().admit(code, TicketUpgrade.PRODUCT, "in").admissions())
            .map(Ticket.Admission::by)
            .containsExactly("north");
        expect("403", () -> first.order(0));
        expect("403", () -> first.buy("Tux", 1));
        store.on(3, "restart", "--rolling", "frontend-3").succeeded();
        store.awaitAcceptance(door, 3);
        expect(
            "409 already_admitted",
            () -> last.sales().tickets().admit(code, TicketUpgrade.PRODUCT, "copy"));
      }
    }
  }

  static final class UpgradeToTheJournal implements OwnNetwork.Scenario {
    @Override
    public void run(DeployedStore store) throws Exception {
      Path previous = PreviousRelease.WITHOUT_JOURNAL.toyctl();
      store.configure(previous);
      String secret = store.createToken(1, previous, "shop");
      String leaked = store.createToken(1, previous, "leaked");
      store.start(previous);
      for (int host = 1; host <= 3; host++) {
        // That release can refuse a valid token while its first request reads the file.
        try (ToyStore first = store.client(secret, host)) {
          assertThat(first.product("Tux")).isPresent();
        }
      }
      long first;
      try (ToyStore client = store.client(secret, 1)) {
        first = client.buy("Tux", 1, "before the upgrade").orderNumber();
      }
      List<Integer> hosts = List.of(1, 2, 3);
      hosts.forEach(host -> store.on(host, previous, "down").succeeded());
      var _ = ParallelTasks.forEach(hosts, host -> store.up(host, store.hosts.program()));

      try (ToyStore client = store.client(secret, 1, 2);
          Buyers buyers = new Buyers(DeployedStore.shop(client, false), TUX, 4, PAUSE)) {
        store.finishStep(buyers, "first purchases");
        assertThat(client.buy("Tux", 1, "before the upgrade").orderNumber()).isEqualTo(first);
        store.assertAllNodesRunThePresentVersion();
        assertThat(client.sales().create(BASKET.confirmedAtOnce(), "early").state())
            .isEqualTo(Checkout.State.CONFIRMED);

        store.on(2, "token", "revoke", "leaked").succeeded();
        for (int host = 1; host <= 3; host++) {
          store.awaitRefusal(leaked, host);
        }
        store.on(1, "certs", "renew").succeeded();
        store.install(2, "--certificates-only");
        store.install(3, "--certificates-only");
        store.finishStep(buyers, "new certificates");
        store.install(4, "--replaces=" + store.hosts.address(3));
        store.assertReplaces(3, 4);
        store.finishStep(buyers, "replacement of the leaders' host");
        assertThat(client.buy("Tux", 1, "before the upgrade").orderNumber()).isEqualTo(first);
        store.verify(4, buyers.finish().size() + 2);
      }
    }
  }
}
