package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.system.hosts.DeployedStore.BASKET;
import static toystore.tests.system.hosts.DeployedStore.PAUSE;
import static toystore.tests.system.hosts.DeployedStore.TUX;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
import tools.jackson.databind.JsonNode;
import toystore.client.ToyStore;
import toystore.protocol.api.Checkout;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.Buyers;
import toystore.tests.system.hosts.DeployedStore;
import toystore.tests.system.hosts.OwnNetwork;
import toystore.tests.system.releases.HostFrontEnd.Call;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Upgrades a store on the three hosts of {@code DeployedStoreTest}. Clients buy and poll during the
 * upgrade from the last release, and none may see an error.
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
    private static final Call PURCHASE = Call.post("/orders", "{'name':'Tux','quantity':3}");

    private final List<UpgradeWorkload> rounds = new ArrayList<>();

    @Override
    public void run(DeployedStore store) throws Exception {
      Path previous = PreviousRelease.LAST.toyctl();
      store.configure(previous);
      String secret = createToken(store, previous, "shop", "sell");
      String operator = createToken(store, previous, "ops", "operate");
      String leaked = store.createToken(1, previous, "leaked");
      store.start(previous);
      try (ToyStore client = store.client(secret, 1, 2);
          HttpClient http = HostFrontEnd.trusting(store.authority());
          Buyers buyers = new Buyers(DeployedStore.shop(client, true), TUX, 4, PAUSE);
          CheckoutPollers pollers = new CheckoutPollers(frontEnds(store, http, operator))) {
        HostFrontEnd first = frontEnds(store, http, operator).getFirst();
        HostFrontEnd last = frontEnds(store, http, operator).getLast();
        store.finishStep(buyers, "first purchases");
        JsonNode order = first.data(PURCHASE).get("order_number");
        String[] oldRefund = refundBeforeTheUpgrade(store, previous);
        work(first, last);
        for (int host = 1; host <= 3; host++) {
          Call cart =
              Call.post(
                  "/checkouts",
                  "{'lines':[{'name':'Tux','quantity':1}],'customer':'buyer %d'}".formatted(host));
          String reserved = first.data(cart).get("id").asString();
          if (host < 3) {
            int upgraded = host;
            pollers.without(host, () -> store.on(upgraded, "restart", "--rolling").succeeded());
            work(first, last);
          } else {
            store.on(host, "restart", "--rolling", "order-3").succeeded();
            work(first, last);
            store.on(host, "restart", "--rolling", "catalog-3").succeeded();
            work(first, last);
            finishWork(first, last);
            upgradeLastFrontEndBesideADoor(store, pollers, first, last);
          }
          store.finishStep(buyers, "upgrade of host " + host);
          pollers.assertNoError();
          assertThat(first.data(PURCHASE).get("order_number")).isEqualTo(order);
          assertThat(first.data(cart).get("id").asString()).isEqualTo(reserved);
          JsonNode paid = last.data(Call.post("/checkouts/" + reserved + "/confirm", "{}"));
          assertThat(paid.get("state").asString()).isEqualTo("confirmed");
          if (host == 1) {
            store.on(1, "token", "revoke", "leaked").succeeded();
            store.awaitRefusal(leaked, 3);
          }
          store.awaitRefusal(leaked, host);
        }
        assertKeepsRefundsAndRefills(store, oldRefund);
        pollers.assertNoError();
        // The first purchase, the posters, three carts, two ends of the feed, and the door's
        // ticket.
        int orders = 8 + buyers.finish().size() + rounds.size() * UpgradeWorkload.ORDERS;
        assertThat(store.verify(3, orders + CheckoutPollers.ORDERS).get("pools"))
            .hasSize(rounds.size() * UpgradeWorkload.POOLS + CheckoutPollers.POOLS);
      }
    }

    private List<HostFrontEnd> frontEnds(DeployedStore store, HttpClient http, String token) {
      return Stream.of(1, 2, 3)
          .map(host -> new HostFrontEnd(http, store.frontEnd(host), Map.of()).withToken(token))
          .toList();
    }

    private String createToken(DeployedStore store, Path program, String name, String role) {
      return store
          .on(1, program, "token", "create", name, "--role=" + role)
          .succeeded()
          .out()
          .strip();
    }

    /** Refunds what the step before has sold, and sells again with each front end in each part. */
    private void work(HostFrontEnd first, HostFrontEnd last) throws IOException {
      refundLastRounds();
      rounds.add(new UpgradeWorkload(rounds.size(), first, last));
      rounds.add(new UpgradeWorkload(rounds.size(), last, first));
    }

    private void refundLastRounds() throws IOException {
      for (UpgradeWorkload round : rounds.subList(Math.max(0, rounds.size() - 2), rounds.size())) {
        round.refund();
      }
    }

    private void finishWork(HostFrontEnd first, HostFrontEnd last) throws IOException {
      refundLastRounds();
      List<JsonNode> feed = UpgradeWorkload.feed(last, first);
      rounds.forEach(round -> round.assertRefundsAreIn(feed));
    }

    /** Returns the command of a refund with a key, which has paid the value of one ticket. */
    private String[] refundBeforeTheUpgrade(DeployedStore store, Path previous) throws Exception {
      store.on(1, previous, "product", "add", "Poster", "--price=10", "--quantity=3").succeeded();
      store.on(1, previous, "product", "add", "Pin", "--price=1", "--restock=auto").succeeded();
      String order = store.on(1, previous, "-q", "buy", "Poster", "3").succeeded().out().strip();
      store.on(1, previous, "order", "cancel", order, "0", "--amount=6").succeeded();
      String[] refund = {"order", "cancel", order, "1", "--restock", "--units=1", "--key=old"};
      store.on(1, previous, refund).succeeded();
      return refund;
    }

    private void assertKeepsRefundsAndRefills(DeployedStore store, String[] oldRefund)
        throws Exception {
      String order = oldRefund[2];
      store.on(1, oldRefund).succeeded();
      store.on(1, "order", "cancel", order, "1", "--restock").succeeded();
      JsonNode refunds = store.on(1, "order", "get", order, "--cancellations", "-ojson").json();
      assertThat(refunds.findValues("amount")).map(JsonNode::asInt).containsExactly(6, 8, 8);

      assertThat(restockOf(store, "Poster")).isEqualTo("never");
      assertThat(restockOf(store, "Pin")).isEqualTo("auto");
      assertThat(restockOf(store, "Tux")).as("a seller's own Tux is no toy").isEqualTo("never");
    }

    private String restockOf(DeployedStore store, String name) throws Exception {
      return store
          .on(1, "product", "get", name, "--full", "-ojson")
          .json()
          .at("/restock")
          .asString();
    }

    private void upgradeLastFrontEndBesideADoor(
        DeployedStore store, CheckoutPollers pollers, HostFrontEnd first, HostFrontEnd last)
        throws Exception {
      String door = createToken(store, store.hosts.program(), "north", "door");
      String later = store.createToken(1, store.hosts.program(), "later");
      store.awaitAcceptance(later, 3);
      store.awaitAcceptance(door, 3);
      store.on(1, "token", "revoke", "later").succeeded();
      store.awaitRefusal(later, 3);

      store.awaitAcceptance(door, 1);
      String order = "/orders/" + last.data(PURCHASE.withNewKey()).get("order_number");
      String code = last.get(order + "/tickets").at("/0/code").asString();
      Call scan = Call.post("/admissions", "{'code':'" + code + "','at':'Tux'}");
      assertThat(first.withToken(door).data(scan).get("admissions").findValuesAsString("by"))
          .containsExactly("north");
      first.withToken(door).expect(403, Call.get(order));
      first.withToken(door).expect(403, PURCHASE.withNewKey());
      pollers.without(3, () -> store.on(3, "restart", "--rolling", "frontend-3").succeeded());
      store.awaitAcceptance(door, 3);
      assertThat(last.withToken(door).refusal(scan.withNewKey())).isEqualTo("already_admitted");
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
      long first;
      // The present client needs fields that this release lacks.
      try (HttpClient http = HostFrontEnd.trusting(store.authority())) {
        for (int host = 1; host <= 3; host++) {
          // That release can refuse a valid token while its first request reads the file.
          var frontEnd = new HostFrontEnd(http, store.frontEnd(host), Map.of()).withToken(secret);
          assertThat(frontEnd.get("/products/Tux").get("name").asString()).isEqualTo("Tux");
        }
        var frontEnd = new HostFrontEnd(http, store.frontEnd(1), Map.of()).withToken(secret);
        var purchase = new Call("/orders", "{'name':'Tux','quantity':1}", "before the upgrade");
        first = frontEnd.data(purchase).required("order_number").asLong();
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
