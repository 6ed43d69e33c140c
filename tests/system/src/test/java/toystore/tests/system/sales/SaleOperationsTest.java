package toystore.tests.system.sales;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static toystore.tests.system.sales.RandomCheckoutsTest.expect;
import static toystore.tests.system.sales.RandomCheckoutsTest.feed;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import toystore.client.FollowedOrders;
import toystore.client.Sales;
import toystore.client.StoreAccess;
import toystore.client.Tickets;
import toystore.client.ToyStore;
import toystore.db.log.files.DurableFiles;
import toystore.internal.http.ReportParameters;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Pool;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.Restore;
import toystore.protocol.api.SaleState;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;
import toystore.protocol.api.Ticket;
import toystore.tests.support.http.EventReader;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.Concert;
import toystore.tests.system.PastEvents;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;
import toystore.toyctl.cluster.ParallelTasks;

/** Takes checkouts through the tasks of an operator. */
@LongSuite.Rescues
@Timeout(600)
@Order(3)
@ResourceLock(ToyctlInTest.CERTIFICATE)
class SaleOperationsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static Basket seats(String customer, int count) {
    return Basket.of(new Basket.Line("Seat", count)).forCustomer(customer);
  }

  private static String run(TestStore store, String command) {
    return store.toyctl().succeeds(command.split(" ", -1)).out().strip();
  }

  @Test
  @DisplayName(
      "Checkouts, tickets, keys and limits survive an archive, a heal, restores and another engine")
  void surviveEveryTask() throws Exception {
    try (TestStore store = TestStore.start();
        ToyStore client = new ToyStore(List.of(store.frontEnd()), PATIENCE)) {
      Sales sales = client.sales();
      assertThat(run(store, "product add Seat --price 10 --quantity 10 --restock never --limit 4"))
          .contains("never restocked", "at most 4");
      Checkout paid = sales.create(seats("=ann", 4).confirmedAtOnce(), "paid");
      assertThat(run(store, "order cancel 0 1 --restock --key refund")).endsWith("3 left");
      assertThat(run(store, "order export")).contains(paid.id(), "'=ann");
      assertThat(run(store, "order why 0")).contains(paid.id(), "back in stock");
      String open = run(store, "checkout create Seat 2 --customer bob -q");
      String lapsed = sales.create(seats("cy", 1).expiringIn(1), "lapsed").id();
      await().until(() -> client.product("Seat").orElseThrow().quantity() == 5);
      String early = sales.feed(null).poll(1).getFirst().id();
      store.buy("Tux", 1);
      Tickets tickets = sales.tickets();
      tickets.admit(tickets.ofOrder(1).getFirst().code(), "Tux", "door");
      Ticket kept = tickets.replace(1, null, 1, "in the backup");

      run(store, "archive create --keep=1");
      assertThat(feed(sales, 9))
          .map(FeedEvent::type)
          .containsExactly("order.placed", "ticket.admitted", "ticket.replaced");
      expect("410", () -> sales.feed(early).poll(1));
      expect("410", () -> sales.cancel(0, null, 1, true, null, "new"));
      assertRemembers(sales, paid);
      run(store, "backup create");
      String saved = sales.endOfFeed();

      // The backup lacks three of the seats that are sold now.
      run(store, "product adjust Seat 3 --reason found");
      run(store, "buy Seat 4 --customer di");
      run(store, "checkout create Seat 4 --customer ed --confirm");
      run(store, "checkout confirm " + open);
      String lostReplacement = tickets.replace(1, null, 1, "after the backup").code();
      tickets.undo(lostReplacement, "Tux", "exit");
      List<Ticket> lostOrder = tickets.ofOrder(2);
      run(store, "order cancel 1 1 --restock --even-if-used");
      String lost = sales.endOfFeed();
      store.kill("order-1");
      DurableFiles.deleteTree(store.data().resolve("order-1"));
      run(store, "heal order-1");
      for (String path : List.of("/orders/1/tickets", "/orders/2/tickets")) {
        assertThat(awaitData(store, store.orderReplica(1) + path))
            .as("the codes of the healed replica")
            .isEqualTo(awaitData(store, store.orderReplica(2) + path));
      }
      store.kill("catalog");
      DurableFiles.deleteTree(store.data().resolve("catalog"));
      run(store, "backup restore --catalog");
      store.startNode("catalog");
      expect("409 out_of_stock", () -> sales.create(seats("fay", 1), "none"));
      assertThat(store.quantities()).containsEntry("Tux", 100L);
      assertThat(store.verify().succeeded().json().findValuesAsString("shortfall"))
          .endsWith("0", "3");
      assertThat(run(store, "product adjust Seat 4")).contains(" 1 in stock");

      FollowedOrders read = client.follow(FollowedOrders.Position.START, 9);
      long version = client.product("Seat").orElseThrow().version();
      store.down();
      Files.move(store.data(), store.directory().resolve("lost"));
      run(store, "backup restore");
      run(store, "up");
      assertThat(client.product("Seat").orElseThrow().version()).isGreaterThan(version);
      assertReadersAreTold(store, client, read.next());
      assertRemembers(sales, paid);
      expect("409 expired", () -> sales.confirm(open, true));
      expect("409 expired", () -> sales.confirm(lapsed, true));
      expect("410", () -> sales.feed(lost).poll(1));
      assertThat(sales.feed(saved).poll(9))
          .map(FeedEvent::type)
          .containsExactly("checkout.expired");
      assertThat(run(store, "product get Seat -o wide"))
          .containsPattern("10.00 +7 +0 +3 +never +4");
      assertThat(tickets.ticket(kept.code())).isEqualTo(kept);
      expect("409 already_admitted", () -> tickets.admit(kept.code(), "Tux", "copy"));
      Ticket renewed = tickets.replace(1, null, 1, "after the backup");
      expect("404", () -> tickets.ticket(lostReplacement));

      String waiting = sales.create(seats("gil", 4).expiringIn(3), "waiting").id();
      store.down();
      run(store, "engine convert --to ratis");
      run(store, "up --skip-cache --wait-timeout=180");
      await().until(() -> client.product("Seat").orElseThrow().quantity() == 7);
      expect("confirmed", () -> sales.confirm(waiting, true).state());
      assertThat(tickets.ticket(renewed.code())).isEqualTo(renewed);
      assertThat(tickets.ofOrder(1))
          .extracting(Ticket::code, Ticket::value)
          .containsExactly(tuple(renewed.code(), new Price(1_599)));
      assertThat(tickets.ofOrder(2)).as("a new order with that number").hasSameSizeAs(lostOrder);
      for (Ticket ticket : lostOrder) {
        expect("404", () -> tickets.admit(ticket.code(), "Seat", "lost"));
      }
      assertRemembers(sales, paid);
      assertSellsTheLargestBasket(store, sales);
      store.assertExact();
    }
  }

  @Test
  @DisplayName(
      "Pools, limits and positions survive an archive, heals, a restart and another engine; a restore ends the queue")
  void eventSurvivesEveryTask() throws Exception {
    try (TestStore store = TestStore.startWithShippedProducts("catalog: {replicas: 3}");
        ToyStore client = new ToyStore(List.of(store.frontEnd()), PATIENCE)) {
      Sales sales = client.sales();
      Concert concert = new Concert(sales, command -> run(store, command));
      concert.addTicket();
      concert.addHall();
      concert.joinHall();
      List<String> fans = concert.draw(8);
      String archived = requireNonNull(concert.sell(fans.subList(0, 3)).getFirst().customer());
      fans.add(sales.create(Concert.tickets("late", 1), "late").id());

      assertThat(run(store, "archive create --keep=1")).contains("'Hall', which has no date");
      PastEvents.archive(store.toyctl()::run, "--keep=1");
      expect("409 limit_exceeded", () -> sales.create(Concert.tickets(archived, 2), "more"));
      run(store, "order cancel 2 1 --restock");
      assertThat(sales.awaitTurn(fans.get(3), PATIENCE).state()).isEqualTo(Checkout.State.RESERVED);
      List<String> waiting = fans.subList(4, 9);
      Concert.assertVerified(store.verify().succeeded().json(), 0, 2);

      for (String node : List.of("order-1", "catalog-2")) {
        store.kill(node);
        DurableFiles.deleteTree(store.data().resolve(node));
        run(store, "heal " + node);
        run(store, "leader transfer " + node);
      }
      concert.assertQueue(waiting);
      Concert.assertVerified(store.verify().succeeded().json(), 0, 2);

      run(store, "pool set Hall --pace=600 --closes-at=9000-01-01T00:00:00Z");
      String history = store.get(store.frontEnd() + "/product-changes?view=full").body();
      Product ticket = client.product("Ticket").orElseThrow();
      assertThat(run(store, "backup create"))
          .contains("3 orders and " + client.products().size() + " products");
      run(store, "backup check");

      store.down();
      run(store, "engine convert --to ratis");
      run(store, "up --skip-cache --wait-timeout=180");
      concert.assertQueue(waiting);
      var _ = concert.sell(waiting.subList(0, 1));

      store.down();
      Files.move(store.data(), store.directory().resolve("lost"));
      assertThat(store.toyctl().succeeds("backup", "restore").err())
          .contains("5 waiting checkouts have expired", "1 reservation is closed");
      run(store, "up --skip-cache --wait-timeout=180");

      concert.assertQueue(List.of());
      for (String id : fans.subList(3, 9)) {
        expect("409 expired", () -> sales.confirm(id, true));
      }
      assertThat(concert.draws()).hasSize(1);
      assertThat(store.get(store.frontEnd() + "/product-changes?view=full").body())
          .isEqualTo(history);
      assertThat(sales.pool("Hall"))
          .extracting(Pool::limit, Pool::closesAt, Pool::state, Pool::queue, Pool::pace)
          .containsExactly(2L, "9000-01-01T00:00:00Z", SaleState.OPEN, true, 600);
      assertThat(client.product("Ticket").orElseThrow().uses()).isEqualTo(ticket.uses());
      assertThat(client.product("Ticket").orElseThrow().version()).isGreaterThan(ticket.version());
      Concert.assertVerified(store.verify().succeeded().json(), 1, 2);
      expect("409 limit_exceeded", () -> sales.create(Concert.tickets(archived, 2), "more"));
      expect("reserved", () -> sales.create(Concert.tickets("late", 1), "again").state());
    }
  }

  private static JsonNode awaitData(TestStore store, String url) {
    return await(url)
        .until(() -> store.get(url), answer -> answer.status() != 503)
        .json()
        .required("data");
  }

  /** The backup had two orders, and the reader has more. */
  private static void assertReadersAreTold(
      TestStore store, ToyStore client, FollowedOrders.Position old) throws Exception {
    Restore restore = client.restores().getFirst();
    assertThat(restore.firstOrder()).isEqualTo(2);
    var kept = new FollowedOrders.Position(1, restore.timeMs());
    assertThat(client.follow(old, 9)).isEqualTo(new FollowedOrders(restore, List.of(), kept));
    assertThat(client.follow(kept, 9).restored()).isNull();
    assertThat(store.get(store.frontEnd() + "/orders?after=1").header("Restored")).isEmpty();
    assertThat(store.get(store.frontEnd() + "/orders?after=2").header("Restored"))
        .isEqualTo("first_order=2, time_ms=" + restore.timeMs());
    for (String command : List.of("list", "export")) {
      assertThat(store.toyctl().run("order", command, "--after=1").err())
          .doesNotContain("restored");
      assertThat(store.toyctl().run("order", command, "--after=2").err())
          .contains("restored at", "orders from 2 on");
    }
    try (HttpClient http = HttpClient.newHttpClient();
        EventReader stream = new EventReader(http, store.frontEnd() + "/streams/orders?after=2")) {
      assertThat(stream.next()).extracting(EventReader.Event::name).isEqualTo("restored");
    }
  }

  private static void assertRemembers(Sales sales, Checkout paid) throws Exception {
    assertThat(sales.create(seats("=ann", 4).confirmedAtOnce(), "paid")).isEqualTo(paid);
    expect("422", () -> sales.create(seats("=ann", 1), "paid"));
    expect("3", () -> sales.cancel(0, null, 1, true, null, "refund").remaining());
    expect("409 limit_exceeded", () -> sales.create(seats("=ann", 2), "more"));
    assertThat(sales.tickets().refunds(0)).hasSize(1);
    assertThat(sales.checkouts("=ann", null, null, null, 9).items()).containsExactly(paid);
  }

  private static void assertSellsTheLargestBasket(TestStore store, Sales sales) throws Exception {
    List<String> names =
        IntStream.range(1_000, 1_000 + Basket.MAX_LINES)
            .mapToObj(i -> "🧸".repeat(60) + i)
            .toList();
    Path file =
        Files.writeString(
            store.directory().resolve("many.csv"),
            names.stream()
                .map(name -> name + ",9999999.99,4000000,never\n")
                .collect(Collectors.joining("", "name,price,quantity,restock\n", "")));
    run(store, "product import " + file);
    Basket basket =
        Basket.of(
                names.stream()
                    .map(name -> new Basket.Line(name, 1_000_000))
                    .toArray(Basket.Line[]::new))
            .forCustomer("🧸".repeat(128));
    int before = feed(sales, 1_000).size();

    assertThat(
            ParallelTasks.forEach(
                    List.of("a", "b", "c"),
                    key -> sales.confirm(sales.create(basket, key).id(), false).total())
                .values())
        .containsOnly(new BigDecimal("19999999980000000.00"));
    assertThat(feed(sales, 1_000)).hasSize(before + 3 * (2 + Basket.MAX_LINES));
  }

  @Test
  @DisplayName("A key belongs to its token, and only the role sell learns who has bought")
  void rolesSeparateClients(@TempDir Path temp) throws Exception {
    int base = TestPorts.storeBase();
    Path settings =
        Files.writeString(
            temp.resolve("store.yaml"),
            "security: {anonymous: read, certificates: '" + temp.resolve("certificates") + "'}");
    ToyctlProcess toyctl =
        new ToyctlProcess(
            "--data=" + temp.resolve("data"),
            "--config=" + settings,
            "--port-base=" + base,
            "--timeout=60");
    toyctl.run("certs", "init").succeeded();
    try (ToyStore buyer = as(toyctl, temp, base, "buy");
        ToyStore seller = as(toyctl, temp, base, "sell");
        ToyStore nobody = as(toyctl, temp, base, "")) {
      toyctl.run("up", "--wait-timeout=180").succeeded();
      Basket basket = Basket.of(new Basket.Line("Tux", 1)).forCustomer("ann");
      String id = buyer.sales().create(basket, "same").id();
      assertThat(seller.sales().create(basket, "same").id()).isNotEqualTo(id);

      // A payment needs no catalog.
      toyctl.run("stop", "catalog", "--kill").succeeded();
      expect("confirmed", () -> buyer.sales().confirm(id, false).state());

      assertThat(seller.order(0).orElseThrow())
          .extracting("checkout", "customer")
          .containsExactly(id, "ann");
      assertThat(List.of(buyer.order(0).orElseThrow(), nobody.orders(null, 9).getFirst()))
          .flatExtracting("checkout", "customer")
          .containsOnlyNulls();
      expect("401", () -> nobody.sales().checkout(id));
      expect("403", () -> buyer.sales().feed(null).poll(1));
      SalesQuery all = ReportParameters.parse(_ -> null);
      expect("403", () -> buyer.sales().report(all));
      assertThat(seller.sales().report(all)).map(SalesRow::name).containsExactly("Tux");
      expect("403", () -> buyer.sales().checkouts("ann", null, null, null, 1));
      expect("403", () -> buyer.sales().cancel(0, null, 1, false, null, "same"));
      expect("0", () -> seller.sales().cancel(0, null, 1, false, null, "same").remaining());
    } finally {
      toyctl.run("down");
    }
  }

  private static ToyStore as(ToyctlProcess toyctl, Path temp, int base, String role)
      throws IOException {
    String token =
        role.isEmpty()
            ? null
            : toyctl.run("token", "create", role, "--role", role, "-q").succeeded().out().strip();
    return new ToyStore(
        List.of("https://127.0.0.1:" + (base + 3)),
        PATIENCE,
        new StoreAccess(temp.resolve("certificates/ca.pem"), token));
  }
}
