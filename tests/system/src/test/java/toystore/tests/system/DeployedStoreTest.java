package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.tests.system.RandomCheckoutsTest.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
  private static final Basket BASKET = Basket.of(new Basket.Line("Tux", 1));
  private static final List<String> TUX = List.of("Tux");
  private static final Duration PAUSE = Duration.ofMillis(400);

  @TempDir private Path temp = Path.of("");

  @Test
  @Tag("slow")
  @DisplayName("A store on three hosts sells through a silent loss, a revocation and a new host")
  void sellsDuringAReplacement() throws Exception {
    OwnNetwork.run(Tasks.class, "ratis", temp);
  }

  @Test
  @Tag("slow")
  @DisplayName("A store of the last release on three hosts sells baskets during its upgrade")
  void sellsDuringTheUpgrade() throws Exception {
    PreviousRelease.LAST.build();
    OwnNetwork.run(Upgrade.class, "builtin", temp);
  }

  @Test
  @Tag("slow")
  @DisplayName("A store of the last release on Ratis sells baskets during its upgrade too")
  void sellsDuringTheUpgradeOnRatis() throws Exception {
    PreviousRelease.LAST.build();
    OwnNetwork.run(Upgrade.class, "ratis", temp);
  }

  @Test
  @Tag("long")
  @DisplayName("A store without tickets sells during its upgrade, and has tickets after it")
  void sellsDuringTheUpgradeToTickets() throws Exception {
    PreviousRelease.WITHOUT_TICKETS.build();
    OwnNetwork.run(UpgradeToTickets.class, "ratis", temp);
  }

  @Test
  @Tag("long")
  @DisplayName("A store without pools sells during its upgrade, and has pools after it")
  void sellsDuringTheUpgradeToPools() throws Exception {
    PreviousRelease.WITHOUT_POOLS.build();
    OwnNetwork.run(UpgradeToPools.class, "builtin", temp);
  }

  @Test
  @Tag("long")
  @DisplayName("A store without a journal sells during its upgrade, and keeps its tokens and keys")
  void sellsDuringTheUpgradeToTheJournal() throws Exception {
    PreviousRelease.WITHOUT_JOURNAL.build();
    OwnNetwork.run(UpgradeToTheJournal.class, "ratis", temp);
  }

  @ParameterizedTest
  @ValueSource(strings = {"builtin", "ratis"})
  @Tag("long")
  @DisplayName("Clients with two addresses see no error in 30 silent losses of the leaders' host")
  void survivesSilentLosses(String engine) throws Exception {
    OwnNetwork.run(SilentLosses.class, engine, temp);
  }

  @Test
  @Tag("long")
  @DisplayName("Hosts with one process each sell while the leaders' host is killed, and restarted")
  void sellsWithOneProcessForEachHost() throws Exception {
    OwnNetwork.run(SharedProcesses.class, "ratis", temp);
  }

  /** Reads the product, so that it is cached, and buys it. Two units go through a checkout. */
  private static Buyers.Shop shop(ToyStore client, boolean checkouts) {
    return (name, quantity) -> {
      assertThat(client.product(name)).isPresent();
      if (!checkouts || quantity != 2) {
        return client.buy(name, quantity).orderNumber();
      }
      Basket basket = Basket.of(new Basket.Line(name, quantity));
      String id = client.sales().create(basket, UUID.randomUUID().toString()).id();
      Long number = client.sales().confirm(id, false).lines().getFirst().orderNumber();
      assertThat(number).isNotNull();
      return number;
    };
  }

  private static void awaitRefusal(DeployedStore store, String secret, int host) throws Exception {
    try (ToyStore client = store.client(secret, host)) {
      Awaitility.await("host " + host + " refuses the token")
          .atMost(DeployedStore.SOON)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> client.product("Tux"))
                      .isInstanceOfSatisfying(
                          StoreException.class, e -> assertThat(e.status()).isEqualTo(401)));
      assertThatThrownBy(() -> client.buy("Tux", 1)).isInstanceOf(StoreException.class);
    }
  }

  private static void awaitAcceptance(DeployedStore store, String secret, int host)
      throws Exception {
    try (ToyStore client = store.client(secret, host)) {
      Awaitility.await("host " + host + " accepts the token")
          .atMost(DeployedStore.SOON)
          .ignoreExceptionsInstanceOf(StoreException.class)
          .until(() -> client.product("Tux").isPresent());
    }
  }

  /** Starts a store of the present version, and returns the secret of a token. */
  private static String setUp(DeployedStore store) throws Exception {
    Path present = store.hosts.program();
    store.configure(present);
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
        awaitRefusal(store, leaked, 1);
        awaitRefusal(store, leaked, 2);
        hosts.setSilent(3, false);
        awaitRefusal(store, leaked, 3);
        store.awaitLeadersOnThirdHost();
        store.finishStep(buyers, "revocation, and return of the host");

        store.install(4, "--replaces=" + hosts.address(3));
        store.on(4, "member", "replace", hosts.address(3), hosts.address(4)).succeeded();
        store.finishStep(buyers, "replacement of the leaders' host");
        awaitRefusal(store, leaked, 4);
        try (ToyStore moved = store.client(secret, 4)) {
          assertThat(moved.buy("Tux", 1, "before the loss").orderNumber()).isEqualTo(first);
        }
        store.verify(4, buyers.finish().size() + 2);
      }
    }
  }

  /**
   * The leaders are on the third host, so they first serve new nodes, and then become new. Its
   * front end is the last old node.
   */
  static class Upgrade implements OwnNetwork.Scenario {
    PreviousRelease release() {
      return PreviousRelease.LAST;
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
          Buyers buyers = new Buyers(shop(client, true), TUX, 4, PAUSE)) {
        store.finishStep(buyers, "first purchases");
        long first = client.buy("Tux", 3, "before the upgrade").orderNumber();
        TicketUpgrade tickets = pools.tickets();
        for (int host = 1; host <= 3; host++) {
          Basket basket = BASKET.forCustomer("buyer " + host);
          String reserved = client.sales().create(basket, "cart " + host).id();
          if (host < 3) {
            store.on(host, "restart", "--rolling").succeeded();
            pools.assertMixedReplicasWork();
            tickets.assertMixedReplicasWork();
          } else {
            store.on(host, "restart", "--rolling", "order-3", "catalog-3").succeeded();
            pools.assertOldFrontEndObeys();
            String code = tickets.assertOldFrontEndCopes();
            pools.assertReleasedClientWorks();
            upgradeLastFrontEndBesideADoor(store, code);
          }
          store.finishStep(buyers, "upgrade of host " + host);
          assertThat(client.buy("Tux", 3, "before the upgrade").orderNumber()).isEqualTo(first);
          assertThat(client.sales().create(basket, "cart " + host).id()).isEqualTo(reserved);
          assertThat(atThirdHost.sales().confirm(reserved, false).state())
              .isEqualTo(Checkout.State.CONFIRMED);
          assertThat(client.sales().cancel(first, 1, true, null, "refund " + host).remaining())
              .isEqualTo(3 - host);
          if (host == 1) {
            store.on(1, "token", "revoke", "leaked").succeeded();
            awaitRefusal(store, leaked, 3);
          }
          awaitRefusal(store, leaked, host);
        }
        store.verify(3, buyers.finish().size() + 4 + pools.orders() + tickets.orders());
      }
    }

    /** A front end without tickets would fail on the role door, and then refuse all tokens. */
    private void upgradeLastFrontEndBesideADoor(DeployedStore store, String code) throws Exception {
      String door =
          store.on(1, "token", "create", "north", "--role=door").succeeded().out().strip();
      String later = store.createToken(1, store.hosts.program(), "later");
      awaitAcceptance(store, later, 3);
      if (release().hasTickets()) {
        awaitAcceptance(store, door, 3);
      } else {
        awaitRefusal(store, door, 3);
      }
      store.on(1, "token", "revoke", "later").succeeded();
      awaitRefusal(store, later, 3);

      awaitAcceptance(store, door, 1);
      try (ToyStore first = store.client(door, 1);
          ToyStore last = store.client(door, 3)) {
        assertThat(first.sales().tickets().admit(code, TicketUpgrade.PRODUCT, "in").admissions())
            .map(Ticket.Admission::by)
            .containsExactly("north");
        expect("403", () -> first.order(0));
        expect("403", () -> first.buy("Tux", 1));
        store.on(3, "restart", "--rolling", "frontend-3").succeeded();
        awaitAcceptance(store, door, 3);
        expect(
            "409 already_admitted",
            () -> last.sales().tickets().admit(code, TicketUpgrade.PRODUCT, "copy"));
      }
    }
  }

  static final class UpgradeToTickets extends Upgrade {
    @Override
    PreviousRelease release() {
      return PreviousRelease.WITHOUT_TICKETS;
    }
  }

  static final class UpgradeToPools extends Upgrade {
    @Override
    PreviousRelease release() {
      return PreviousRelease.WITHOUT_POOLS;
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
      try (ToyStore client = store.client(secret, 1, 2);
          Buyers buyers = new Buyers(shop(client, false), TUX, 4, PAUSE)) {
        store.finishStep(buyers, "first purchases");
        long first = client.buy("Tux", 1, "before the upgrade").orderNumber();
        for (int host = 1; host <= 3; host++) {
          if (host == 3) {
            assertThatThrownBy(() -> client.sales().create(BASKET, "early"))
                .hasMessageContaining("runs an older version");
          }
          store.on(host, "restart", "--rolling").succeeded();
          store.finishStep(buyers, "upgrade of host " + host);
          assertThat(client.buy("Tux", 1, "before the upgrade").orderNumber()).isEqualTo(first);
        }
        assertThat(client.sales().create(BASKET.confirmedAtOnce(), "early").state())
            .isEqualTo(Checkout.State.CONFIRMED);

        store.on(2, "token", "revoke", "leaked").succeeded();
        for (int host = 1; host <= 3; host++) {
          awaitRefusal(store, leaked, host);
        }
        assertThat(client.buy("Tux", 1, "before the upgrade").orderNumber()).isEqualTo(first);
        store.verify(3, buyers.finish().size() + 2);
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
        Set<Long> killed = store.pids(3, THIRD);
        assertThat(killed).hasSize(1);
        store.on(3, onThird("stop", "--kill")).succeeded();
        store.finishStep(buyers, "kill of the leaders' host");

        // These two processes become one again in the restart.
        store.on(3, "start", "order-3").succeeded();
        store.on(3, onThird("start", "--wait-timeout=300")).succeeded();
        store.awaitLeadersOnThirdHost();
        assertThat(store.pids(3, THIRD)).hasSize(2).doesNotContainAnyElementsOf(killed);
        store.on(3, onThird("restart", "--rolling", "--wait-timeout=300")).succeeded();
        store.finishStep(buyers, "return and rolling restart of that host");
        store.awaitLeadersOnThirdHost();
        assertThat(store.pids(3, THIRD)).hasSize(1);
        store.verify(3, buyers.finish().size());
      }
    }
  }

  /** A client's gap is its longest wait for a read and the following purchase. */
  static final class SilentLosses implements OwnNetwork.Scenario {
    private static final int LOSSES = 30;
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
    }

    private static String summary(List<Long> gaps) {
      List<Long> sorted = gaps.stream().sorted().toList();
      return "median " + sorted.get(LOSSES / 2) + " ms, maximum " + sorted.getLast() + " ms";
    }
  }
}
