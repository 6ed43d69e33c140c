package toystore.toyctl.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.ChecksumProgress;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.protocol.api.Checkout;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;
import toystore.toyctl.clock.TestClock;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.verify.Verifier;

/** Verifies fake replicas, each of which is a list of rows. Some lists contain errors. */
class VerifierTest {
  private static final int ORDERS = 12;

  @RegisterExtension private final TestClock clock = new TestClock();
  @TempDir private Path directory = Path.of("");

  private CliHarness cli = new CliHarness(directory, 1);
  private final Map<String, FakeServer> servers = new HashMap<>();
  private final Map<String, List<LoggedOrder>> logs = new HashMap<>();
  private final Map<String, Long> applied = new HashMap<>();
  private final AtomicInteger stockReads = new AtomicInteger();
  private UnaryOperator<Stock> stockChange = UnaryOperator.identity();
  private @Nullable String leader = "order-3";
  private final Map<String, ArchivedOrders> archived = new HashMap<>();
  private int pageSize = 5;
  private final Map<String, List<JournalRecord>> journals = new HashMap<>();

  /** This replica answers as release 1.5.0 does, with JSON and with shorter pages. */
  private static final String OLDER = "order-2";

  /** The replica whose stored records are garbled. */
  private String garbled = "none";

  /** The node whose rows do not match their checksums. */
  private String damaged = "none";

  private final Set<String> askedToDecode = ConcurrentHashMap.newKeySet();

  @BeforeEach
  void openStore() throws IOException {
    cli = CliHarness.onFreePorts(directory);
    StoreConfig config = cli.config();
    List<LoggedOrder> rows = new ArrayList<>();
    for (int number = 0; number < ORDERS; number++) {
      rows.add(row(number));
    }
    for (String node : List.of("order-1", "order-2", "order-3")) {
      logs.put(node, new ArrayList<>(rows));
      applied.put(node, 30L);
    }
    for (Topology.Node node : config.nodes()) {
      servers.put(
          node.name(),
          new FakeServer(config.httpPort(node), request -> answer(node.name(), request)));
    }
  }

  @AfterEach
  void closeStore() {
    servers.values().forEach(FakeServer::close);
  }

  @Test
  @DisplayName("Replicas with the same rows and exact stock are equal")
  void equalReplicasWithExactStockAreEqual() {
    CliHarness.Result result = verify();

    assertThat(result.err()).isEmpty();
    assertThat(result.exitCode()).isZero();
    JsonNode json = result.json();
    assertThat(json.get("result").asString()).isEqualTo("equal");
    assertThat(json.get("index").asLong()).isEqualTo(30);
    assertThat(json.get("replicas")).hasSize(3);
    assertThat(json.at("/replicas/0/node").asString()).isEqualTo("order-1");
    assertThat(json.at("/replicas/0/orders").asLong()).isEqualTo(ORDERS);
    assertThat(json.at("/replicas/0/hash").asString()).isEqualTo("hash-11");
    assertThat(json.at("/stock/0").toString())
        .isEqualTo(
            "{\"name\":\"Tux\",\"stocked\":100,\"on_hand\":76,\"held\":0,\"sold\":24,"
                + "\"ordered\":24,\"exact\":true,\"reserved\":0,\"returned\":0,\"shortfall\":0}");
  }

  @Test
  @DisplayName("Archived orders count for the stock, and replicas must keep the same of them")
  void archivedOrdersAreCompared() {
    for (String node : logs.keySet()) {
      logs(node).subList(0, 4).clear();
      archived.put(node, new ArchivedOrders(4, "hash-3", 1, Map.of("Tux", 8L)));
    }
    assertThat(verify().exitCode()).isZero();

    archived.put("order-1", new ArchivedOrders(4, "hash-3", 2, Map.of("Tux", 8L)));
    archived.put("order-2", new ArchivedOrders(5, "hash-4", 3, Map.of("Tux", 10L)));
    CliHarness.Result result = verify();

    assertThat(verdict(result, "order-1")).isEqualTo("diverged");
    assertThat(verdict(result, "order-2")).isEqualTo("incomplete");
  }

  @Test
  @DisplayName("Rows after the fence are ignored")
  void rowsAfterTheFenceAreIgnored() {
    logs("order-1").add(row(ORDERS));

    assertThat(verify().exitCode()).isZero();
  }

  @Test
  @DisplayName("The replicas of a store without orders are equal")
  void storeWithoutOrdersIsEqual() {
    logs.values().forEach(List::clear);
    stockChange = stock -> TestStock.plain("Tux", 1599, 100, 100, 0, 0, 0);

    assertThat(verify().exitCode()).isZero();
  }

  @Test
  @DisplayName("The first row that differs in any field is reported")
  void rowWithADifferentFieldIsReported() {
    LoggedOrder row = row(7);
    logs("order-1")
        .set(
            7,
            new LoggedOrder(
                7,
                row.orderId(),
                row.holdId(),
                "Tux",
                2,
                1599,
                8,
                row.placedAtMs() + 1,
                8,
                "hash-7"));

    CliHarness.Result result = verify().exitedWith(ExitCode.VERIFICATION_FAILED);

    assertThat(result.json().get("result").asString()).isEqualTo("diverged");
    assertThat(verdict(result, "order-1")).isEqualTo("diverged");
    assertThat(verdict(result, "order-2")).isEqualTo("equal");
    assertThat(verdict(result, "order-3")).isEqualTo("equal");
    assertThat(result.err()).contains("order 7 is the first that differs");
  }

  @Test
  @DisplayName("A missing row is reported with its number")
  void missingRowIsReported() {
    assertThat(logs("order-2").remove(5)).isNotNull();

    assertThat(verify().exitedWith(ExitCode.VERIFICATION_FAILED).err())
        .contains("order 5 is the first that differs");
  }

  @Test
  @DisplayName("A missing last row is a divergence")
  void missingLastRowIsADivergence() {
    assertThat(logs("order-2").removeLast()).isNotNull();

    CliHarness.Result result = verify();

    assertThat(verdict(result, "order-2")).isEqualTo("diverged");
    assertThat(result.err()).contains("order 11").contains("order-2 has none");
  }

  @Test
  @DisplayName("verify reports an order number that is missing on all replicas")
  void gapInAllReplicasIsFound() {
    logs.values().forEach(rows -> assertThat(rows.remove(5)).isNotNull());

    CliHarness.Result result = verify().exitedWith(ExitCode.VERIFICATION_FAILED);

    assertThat(verdict(result, "order-3")).isEqualTo("diverged");
    assertThat(result.err()).contains("order numbers have a gap").contains("order 5");
  }

  @Test
  @DisplayName("verify reports an order id that occurs twice on all replicas")
  void duplicateOrderIdInAllReplicasIsFound() {
    LoggedOrder first = row(2);
    LoggedOrder row = row(9);
    LoggedOrder twice =
        new LoggedOrder(9, first.orderId(), row.holdId(), "Tux", 2, 1599, 10, 9, 10, "hash-9");
    logs.values().forEach(rows -> rows.set(9, twice));

    assertThat(verify().exitedWith(ExitCode.VERIFICATION_FAILED).err())
        .contains("occurs twice, the second time in order 9");
  }

  @Test
  @DisplayName("verify reports a hold id that two orders have")
  void duplicateHoldIdIsFound() {
    LoggedOrder row = row(9);
    LoggedOrder twice =
        new LoggedOrder(9, row.orderId(), row(2).holdId(), "Tux", 2, 1599, 10, 9, 10, "hash-9");
    logs.values().forEach(rows -> rows.set(9, twice));

    assertThat(verify().err()).contains("hold id").contains("the second time in order 9");
  }

  @Test
  @DisplayName("If a replica is down, the result is incomplete")
  void stoppedReplicaMakesTheResultIncomplete() {
    server("order-1").close();

    CliHarness.Result result = verify().exitedWith(ExitCode.STATE_UNKNOWN);

    assertThat(result.json().get("result").asString()).isEqualTo("incomplete");
    assertThat(verdict(result, "order-1")).isEqualTo("incomplete");
    assertThat(verdict(result, "order-2")).isEqualTo("equal");
    assertThat(result.json().at("/stock/0/exact").asBoolean()).isTrue();
    assertThat(result.err()).contains("order-1");
  }

  @Test
  @DisplayName("If a replica does not reach the fence, the result is incomplete")
  void replicaBehindTheFenceIsIncomplete() {
    applied.put("order-2", 29L);

    assertThat(verify("--timeout", "1").exitedWith(ExitCode.STATE_UNKNOWN).err())
        .contains("order-2 has not reached index 30: the replica is at index 29");
  }

  @Test
  @DisplayName("If replicas differ, the result is 'diverged' even if the comparison is incomplete")
  void divergenceOutweighsIncompleteness() {
    server("order-1").close();
    assertThat(logs("order-2").removeLast()).isNotNull();

    assertThat(verify().exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED);
  }

  @Test
  @DisplayName("verify finds the leader, no matter which replica leads")
  void anyReplicaCanBeLeader() {
    leader = "order-1";

    assertThat(verify().exitCode()).isZero();
  }

  @Test
  @DisplayName("Without a leader the state is unknown")
  void noLeaderMeansUnknownState() {
    leader = null;

    assertThat(verify("--timeout", "1").exitedWith(ExitCode.STATE_UNKNOWN).err())
        .contains("no order leader");
  }

  @Test
  @DisplayName("If no replica is running, the command ends at once with an unknown state")
  void noReplicaMeansUnknownStateAtOnce() {
    List.of("order-1", "order-2", "order-3").forEach(node -> server(node).close());

    assertThat(verify("--timeout", "600").exitedWith(ExitCode.STATE_UNKNOWN).err())
        .contains("no order replica is running");
  }

  @Test
  @DisplayName("Without the catalog the result is incomplete")
  void noCatalogMeansIncomplete() {
    server("catalog").close();

    CliHarness.Result result = verify().exitedWith(ExitCode.STATE_UNKNOWN);

    assertThat(result.json().get("stock")).isEmpty();
    assertThat(verdict(result, "order-1")).isEqualTo("equal");
  }

  @Test
  @DisplayName("The stock is not exact if a unit was sold without an order")
  void stockSoldWithoutOrderIsNotExact() {
    stockChange = stock -> TestStock.plain("Tux", 1599, 100, 75, 0, 25, 26);

    CliHarness.Result result = verify().exitedWith(ExitCode.VERIFICATION_FAILED);

    assertThat(result.json().at("/stock/0/exact").asBoolean()).isFalse();
    assertThat(result.err()).contains("the stock of Tux");
  }

  @Test
  @DisplayName("Stock is not exact if the quantities of a product do not add up")
  void stockThatDoesNotAddUpIsNotExact() {
    stockChange = stock -> TestStock.plain("Tux", 1599, 101, 76, 0, 24, 26);

    assertThat(verify().exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED);
  }

  @Test
  @DisplayName("Stock is not exact if an order refers to a product that the catalog does not have")
  void orderForUnknownProductIsNotExact() {
    stockChange = stock -> TestStock.plain("Whale", 1599, 100, 100, 0, 0, 0);

    assertThat(verify().exitedWith(ExitCode.VERIFICATION_FAILED).err()).contains("Tux was ordered");
  }

  @Test
  @DisplayName("The command waits until open holds are settled")
  void openHoldsAreAwaited() {
    stockChange =
        stock -> stockReads.get() < 4 ? TestStock.plain("Tux", 1599, 100, 76, 4, 20, 26) : stock;

    CliHarness.Result result = verify().succeeded();

    assertThat(result.json().at("/stock/0/held").asLong()).isZero();
    assertThat(result.json().at("/stock/0/sold").asLong()).isEqualTo(24);
  }

  @Test
  @DisplayName("A hold that outlasts the time limit is shown, even if the last read comes too late")
  void holdThatStaysOpenIsShown() {
    stockChange =
        _ -> {
          if (stockReads.get() > 2) {
            clock.staySilent();
          }
          return TestStock.plain("Tux", 1599, 100, 76, 4, 20, 26);
        };

    CliHarness.Result result = verify("--timeout", "10");

    assertThat(result.err()).doesNotContain("did not report").contains("stock was still held");
    assertThat(result.exitCode()).isZero();
    assertThat(result.json().at("/stock/0/held").asLong()).isEqualTo(4);
  }

  @Test
  @DisplayName("Under load the command does not wait for open holds")
  void openHoldsUnderLoadAreNotAwaited() {
    stockChange =
        _ -> {
          int read = stockReads.get();
          return TestStock.plain("Tux", 1599, 100, 76 - read, 2 + read, 22, 26);
        };

    CliHarness.Result result = verify("--timeout", "600");

    assertThat(result.err()).doesNotContain("still held");
    assertThat(result.exitCode()).isZero();
    assertThat(result.json().at("/stock/0/held").asLong()).isPositive();
  }

  @Test
  @DisplayName("The text output consists of tables and the result")
  void textOutputHasTables() {
    CliHarness.Result result = cli.run("verify");

    assertThat(result.out())
        .contains("REPLICA")
        .contains("PRODUCT")
        .contains("equal at index 30 of the Raft log");
  }

  private CliHarness.Result verify(String... options) {
    List<String> line = new ArrayList<>(List.of("verify", "-o", "json"));
    line.addAll(List.of(options));
    return cli.run(line.toArray(String[]::new));
  }

  private Reply answer(String node, Request request) {
    return switch (request.path()) {
      case ApiPaths.STATUS -> Reply.ok(status(node));
      case "/fence" ->
          node.equals(leader)
              ? Reply.ok(
                  new LoggedOrder.Fence(30, logs.isEmpty() ? 0 : expectedOrders(), records()))
              : Reply.problem(421, "this replica does not lead");
      case "/log" -> Reply.orders(page(node, request.parameter("after", -1)));
      case "/journal" -> records(node, request);
      case "/archive" -> Reply.ok(archived.getOrDefault(node, ArchivedOrders.NONE));
      case "/stock" -> {
        Stock exact = TestStock.plain("Tux", 1599, 100, 76, 0, 24, 25);
        Reply reply = Reply.ok(new Stock.Report(12, List.of(stockChange.apply(exact)), records()));
        stockReads.incrementAndGet();
        yield reply;
      }
      case "/checksums" ->
          node.equals(OLDER) ? Reply.problem(404, "no such path") : checked(node, request);
      default -> Reply.problem(404, "no such path");
    };
  }

  /** Each node needs two requests, and finds any damage in the second one. */
  private Reply checked(String node, Request request) {
    return Reply.ok(
        request.parameter("block", 0) == 0
            ? new ChecksumProgress("JOURNAL", 64, null)
            : new ChecksumProgress(null, 0, node.equals(damaged) ? "a row was changed" : null));
  }

  @Test
  @DisplayName("A replica or the only catalog has diverged if a row does not match its checksum")
  void damagedRowsAreReported() {
    damaged = "order-3";
    CliHarness.Result result = verify().exitedWith(ExitCode.VERIFICATION_FAILED);
    assertThat(verdict(result, "order-3")).isEqualTo("diverged");
    assertThat(verdict(result, OLDER)).isEqualTo("equal");
    assertThat(result.err()).contains("order-3: a row was changed");

    damaged = "catalog";
    result = verify().exitedWith(ExitCode.VERIFICATION_FAILED);
    assertThat(result.json().at("/catalogs/0/result").asString()).isEqualTo("diverged");
    assertThat(result.err()).contains("catalog: a row was changed");
  }

  @Test
  @DisplayName("A checkout that differs on one replica, or that the stock lacks, is reported")
  void checkoutsAreCompared() {
    logs.keySet().forEach(node -> journals.put(node, List.of(reservation("ann"))));
    assertThat(verify().err()).contains("the stock of Tux does not match");

    stockChange =
        _ -> new Stock("Tux", 1599, 100, 73, 0, 24, 25, false, 3L, null, null, null, null);
    assertThat(verify().exitCode()).isZero();

    journals.put("order-1", List.of(reservation("bob")));
    CliHarness.Result result = verify();
    assertThat(verdict(result, "order-1")).isEqualTo("diverged");
    assertThat(result.err()).contains("record 0 of the journal is the first that differs");
  }

  @Test
  @DisplayName("Journals are compared record by record, wherever their pages end")
  void journalsAreComparedAcrossPages() {
    logs.keySet().forEach(node -> journals.put(node, journal(-1)));
    assertThat(verify().exitCode()).isZero();

    journals.put("order-1", journal(7));
    journals.put(OLDER, journal(-1).subList(0, 9));
    assertThat(verify().exitedWith(ExitCode.VERIFICATION_FAILED).err())
        .contains("order-1: record 7 of the journal is the first that differs")
        .contains(OLDER + ": record 9 of the journal is missing");
  }

  @Test
  @DisplayName("A replica with a garbled record is made to decode it, so that it finds its damage")
  void garbledRecordIsDecodedByItsReplica() {
    logs.keySet().forEach(node -> journals.put(node, journal(-1)));
    garbled = "order-1";

    CliHarness.Result result = verify();

    assertThat(verdict(result, "order-1")).isEqualTo("incomplete");
    assertThat(result.err()).contains("the file is damaged");
    assertThat(askedToDecode).containsExactly("order-1");
  }

  @Test
  @DisplayName("The progress counts the orders and the records")
  void progressCountsAllRows() throws InterruptedException {
    logs.keySet().forEach(node -> journals.put(node, journal(-1)));
    try (ApiHttpClient http = new ApiHttpClient()) {
      var verifier =
          new Verifier(cli.config(), new NodeClient(http, cli.config()), Duration.ofMinutes(1));
      List<String> shown = new CopyOnWriteArrayList<>();
      stockChange =
          stock -> {
            shown.add(verifier.progress());
            return stock;
          };
      var _ = verifier.verify();

      assertThat(shown).containsExactly("0 % done", "50 % done");
      assertThat(verifier.progress()).isEqualTo("100 % done");
    }
  }

  /** As many records as there are orders. One of them may have another time. */
  private static List<JournalRecord> journal(int odd) {
    List<JournalRecord> records = new ArrayList<>();
    for (int number = 0; number < ORDERS; number++) {
      var stamp = new JournalRecord.Stamp(1, number == odd ? 1 : 0, 0);
      records.add(
          new JournalRecord(number, stamp, 0, new JournalEntry.Begun(), "")
              .after(
                  new RunningHash(), number == 0 ? RunningHash.START : records.getLast().hash()));
    }
    return records;
  }

  private @Nullable Long records() {
    return journals.isEmpty() ? null : (long) requireNonNull(journals.get("order-3")).size();
  }

  private Reply records(String node, Request request) {
    if (!request.query().contains("view=stored")) {
      askedToDecode.add(node);
      return Reply.problem(500, "the file is damaged");
    }
    List<JournalRecord> page =
        requireNonNull(journals.get(node)).stream()
            .skip(request.parameter("from", 0))
            .limit(node.equals(OLDER) ? 2 : pageSize)
            .toList();
    return Reply.ok(
        node.equals(garbled) ? new byte[] {1} : MessageCodec.toCbor(new JournalRecord.Page(page)));
  }

  private static JournalRecord reservation(String customer) {
    var checkout =
        new CheckoutRow(
            new UUID(0, 0),
            new UUID(3, 0),
            Checkout.State.RESERVED,
            false,
            customer,
            null,
            0,
            9,
            -1,
            List.of(new CheckoutRow.Line("Tux", 3, 1599, 1)));
    return new JournalRecord(
            0,
            new JournalRecord.Stamp(1, 0, 0),
            0,
            new CheckoutEntry.Reserved(new RequestKey(checkout.id(), checkout.id()), checkout),
            "")
        .after(new RunningHash(), RunningHash.START);
  }

  private long expectedOrders() {
    return logs("order-3").isEmpty() ? 0 : ORDERS;
  }

  private List<LoggedOrder> page(String node, long after) {
    return logs(node).stream().filter(row -> row.number() > after).limit(pageSize).toList();
  }

  private NodeStatus status(String node) {
    List<LoggedOrder> rows = logs.getOrDefault(node, List.of());
    return cli.status(
        leader,
        node,
        30,
        applied.getOrDefault(node, 0L),
        rows.size(),
        rows.isEmpty() ? "hash" : rows.getLast().hash(),
        1.0);
  }

  private static LoggedOrder row(long number) {
    return new LoggedOrder(
        number,
        new UUID(1, number),
        new UUID(2, number),
        "Tux",
        2,
        1599,
        number + 1,
        number,
        number + 1,
        "hash-" + number);
  }

  private List<LoggedOrder> logs(String node) {
    return logs.getOrDefault(node, new ArrayList<>());
  }

  private FakeServer server(String node) {
    FakeServer server = servers.get(node);
    if (server == null) {
      throw new AssertionError("no " + node);
    }
    return server;
  }

  private static String verdict(CliHarness.Result result, String node) {
    for (JsonNode replica : result.json().get("replicas")) {
      if (replica.get("node").asString().equals(node)) {
        return replica.get("result").asString();
      }
    }
    return "missing";
  }
}
