package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.tests.system.DeployedStore.BASKET;
import static toystore.tests.system.DeployedStore.PAUSE;
import static toystore.tests.system.DeployedStore.TUX;
import static toystore.tests.system.RandomCheckoutsTest.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Ticket;
import toystore.tests.suites.LongSuite;

/**
 * Upgrades each release on the three hosts of {@link DeployedStoreTest}, while clients buy. No
 * client may see an error, except the one that {@link UpgradeShop} describes.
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
  @LongSuite.Upgrades
  @DisplayName("A store without exchanges sells during its upgrade, and has exchanges after it")
  void sellsDuringTheUpgradeToSeasons(String engine) throws Exception {
    PreviousRelease.WITHOUT_SEASONS.build();
    OwnNetwork.run(UpgradeToSeasons.class, engine, temp);
  }

  @Test
  @LongSuite.Upgrades
  @DisplayName("A store without tickets sells during its upgrade, and has tickets after it")
  void sellsDuringTheUpgradeToTickets() throws Exception {
    PreviousRelease.WITHOUT_TICKETS.build();
    OwnNetwork.run(UpgradeToTickets.class, "ratis", temp);
  }

  @ParameterizedTest
  @ValueSource(classes = {UpgradeToPools.class, UpgradeToPoolsWithOrdersLast.class})
  @LongSuite.Upgrades
  @DisplayName("A store without pools sells during its upgrade, and has pools after it")
  void sellsDuringTheUpgradeToPools(Class<? extends Upgrade> upgrade) throws Exception {
    PreviousRelease.WITHOUT_POOLS.build();
    OwnNetwork.run(upgrade, "builtin", temp);
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @LongSuite.Members
  @DisplayName("A store without a journal sells during its upgrade, and keeps its tokens and keys")
  void sellsDuringTheUpgradeToTheJournal(String engine) throws Exception {
    PreviousRelease.WITHOUT_JOURNAL.build();
    OwnNetwork.run(UpgradeToTheJournal.class, engine, temp);
  }

  private static void upgrade(DeployedStore store, int host, String nodes) {
    store.on(host, ("restart --rolling " + nodes).split(" ", -1)).succeeded();
  }

  /**
   * The leaders are on the third host, so they first serve new nodes, and then become new. Its
   * front end is the last old node.
   */
  static class Upgrade implements OwnNetwork.Scenario {
    PreviousRelease release() {
      return PreviousRelease.LAST;
    }

    /** The last old replica. Until its upgrade, new features wait although one group is new. */
    String lastReplica() {
      return "catalog-3";
    }

    @Override
    public void run(DeployedStore store) throws Exception {
      Path previous = release().toyctl();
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
          PoolUpgrade pools = store.poolUpgrade(release(), operator);
          UpgradeShop shop = new UpgradeShop(store, release(), client, true);
          Buyers buyers = new Buyers(shop, TUX, 4, PAUSE)) {
        store.finishStep(buyers, "first purchases");
        long first = client.buy("Tux", 3, "before the upgrade").orderNumber();
        TicketUpgrade tickets = pools.tickets();
        SeasonUpgrade season = pools.season();
        boolean gainsFeatures = !release().hasTickets();
        if (gainsFeatures) {
          upgrade(store, 1, "frontend");
          pools.assertMixedReplicasWork();
          tickets.assertMixedReplicasWork();
        }
        for (int host = 1; host <= 3; host++) {
          Basket basket = BASKET.forCustomer("buyer " + host);
          String reserved = client.sales().create(basket, "cart " + host).id();
          if (host < 3) {
            store.on(host, "restart", "--rolling").succeeded();
            pools.assertMixedReplicasWork();
            tickets.assertMixedReplicasWork();
            if (season != null) {
              season.assertMixedReplicasWork();
            }
          } else {
            List<String> replicas = new ArrayList<>(List.of("order-3", "catalog-3"));
            if (gainsFeatures) {
              replicas.remove(lastReplica());
              upgrade(store, host, replicas.removeFirst());
              pools.assertMixedReplicasWork();
              tickets.assertMixedReplicasWork();
              replicas.add(lastReplica());
            } else if (season != null) {
              upgrade(store, host, replicas.removeFirst());
              season.assertMixedReplicasWork();
            }
            upgrade(store, host, String.join(" ", replicas));
            pools.assertOldFrontEndObeys();
            String code = tickets.assertOldFrontEndCopes();
            if (season != null) {
              season.assertOldFrontEndCopes();
            }
            pools.assertReleasedClientWorks();
            upgradeLastFrontEndBesideADoor(store, code);
          }
          store.finishStep(buyers, "upgrade of host " + host);
          assertThat(client.buy("Tux", 3, "before the upgrade").orderNumber()).isEqualTo(first);
          assertThat(client.sales().create(basket, "cart " + host).id()).isEqualTo(reserved);
          assertThat(atThirdHost.sales().confirm(reserved, false).state())
              .isEqualTo(Checkout.State.CONFIRMED);
          assertWrongProofFails(store, secret, first);
          assertThat(client.sales().cancel(first, 1, true, null, "refund " + host).remaining())
              .isEqualTo(3 - host);
          if (host == 1) {
            store.on(1, "token", "revoke", "leaked").succeeded();
            store.awaitRefusal(leaked, 3);
          }
          store.awaitRefusal(leaked, host);
        }
        int orders = buyers.finish().size() + 4 + pools.orders() + tickets.orders();
        orders += season == null ? 0 : season.orders();
        assertThat(store.verify(3, orders).get("pools"))
            .hasSize(pools.pools() + (season == null ? 0 : season.pools()));
      }
    }

    /** An old leader cannot check a proof, so the new front end must not let it refund. */
    private void assertWrongProofFails(DeployedStore store, String secret, long order)
        throws Exception {
      try (ToyStore stranger = store.client(Duration.ofSeconds(1), secret, 1)) {
        assertThatThrownBy(
                () -> stranger.sales().cancel(order, "0".repeat(16), 1, true, null, "stranger"))
            .isInstanceOf(StoreException.class);
      }
    }

    /** A front end without tickets would fail on the role door, and then refuse all tokens. */
    private void upgradeLastFrontEndBesideADoor(DeployedStore store, String code) throws Exception {
      String door =
          store.on(1, "token", "create", "north", "--role=door").succeeded().out().strip();
      String later = store.createToken(1, store.hosts.program(), "later");
      store.awaitAcceptance(later, 3);
      if (release().hasTickets()) {
        store.awaitAcceptance(door, 3);
      } else {
        store.awaitRefusal(door, 3);
      }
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

  static final class UpgradeToSeasons extends Upgrade {
    @Override
    PreviousRelease release() {
      return PreviousRelease.WITHOUT_SEASONS;
    }
  }

  static final class UpgradeToTickets extends Upgrade {
    @Override
    PreviousRelease release() {
      return PreviousRelease.WITHOUT_TICKETS;
    }
  }

  static class UpgradeToPools extends Upgrade {
    @Override
    PreviousRelease release() {
      return PreviousRelease.WITHOUT_POOLS;
    }
  }

  static final class UpgradeToPoolsWithOrdersLast extends UpgradeToPools {
    @Override
    String lastReplica() {
      return "order-3";
    }
  }

  static final class UpgradeToTheJournal implements OwnNetwork.Scenario {
    private record Step(int host, String nodes) {}

    private static final List<Step> STEPS =
        List.of(
            new Step(1, "frontend"),
            new Step(1, "order-1 catalog"),
            new Step(2, "frontend-2 order-2 catalog-2"),
            new Step(3, "frontend-3 order-3"),
            new Step(3, "catalog-3"));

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
      try (ToyStore client = store.client(Duration.ofSeconds(15), secret, 1, 2);
          UpgradeShop shop =
              new UpgradeShop(store, PreviousRelease.WITHOUT_JOURNAL, client, false);
          Buyers buyers = new Buyers(shop, TUX, 4, PAUSE)) {
        store.finishStep(buyers, "first purchases");
        long first = client.buy("Tux", 1, "before the upgrade").orderNumber();
        store.up(1, store.hosts.program());
        assertThat(store.on(1, "token", "create", "till", "--role=sell").err())
            .contains("runs an older version");
        // Checkouts wait while all replicas are old, while some are, and while one catalog is.
        for (Step step : STEPS) {
          upgrade(store, step.host(), step.nodes());
          store.finishStep(buyers, "upgrade of " + step.nodes());
          assertThat(client.buy("Tux", 1, "before the upgrade").orderNumber()).isEqualTo(first);
          if (!step.equals(STEPS.getLast())) {
            // A client repeats a request after status 503 until its time is over.
            try (ToyStore hasty = store.client(Duration.ofSeconds(2), secret, 1)) {
              Awaitility.await()
                  .untilAsserted(
                      () ->
                          assertThatThrownBy(() -> hasty.sales().create(BASKET, "early"))
                              .hasMessageContaining("runs an older version"));
            }
          }
        }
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
