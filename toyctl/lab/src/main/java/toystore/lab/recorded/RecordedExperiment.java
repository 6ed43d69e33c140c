package toystore.lab.recorded;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import toystore.client.ToyStore;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Transport;
import toystore.internal.http.ShortOrder;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.lab.recorded.RecordedReport.CaseResult;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.protocol.api.Order;
import toystore.protocol.api.Product;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Role;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.StoreErrors.Topic;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.verify.Verifier;

/**
 * Repeats an experiment that was recorded with the reference system, an earlier toy store whose
 * answers this store must reproduce.
 *
 * <p>This class replays the recorded steps on a {@link ThrowawayStore}: it buys products, and kills
 * and restarts order replicas. It compares the results with the recording. Then it runs the
 * reference system's test cases ({@link RecordedCase}) on the same store.
 */
public final class RecordedExperiment {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(50);

  private final ThrowawayStore store;
  private final Consumer<String> listener;
  private final ApiHttpClient http;
  private final StoreCalls client;
  private final RecordedRun recorded = RecordedRun.load();
  private final List<String> findings = new ArrayList<>();
  private final List<String> missed = new ArrayList<>();
  private int bought;

  private RecordedExperiment(ThrowawayStore store, Consumer<String> listener, ApiHttpClient http) {
    this.store = store;
    this.listener = listener;
    this.http = http;
    this.client = new StoreCalls(new Transport(http, store.frontEnds(), 0), () -> null);
  }

  /** Returns the plan for a store that starts with the same products as the recorded experiment. */
  public static ThrowawayStorePlan plan() {
    return ThrowawayStorePlan.minimal(0).withCatalog(RecordedRun.load().startCatalog());
  }

  /**
   * Runs the experiment and the test cases.
   *
   * @param store a new store that was started with {@link #plan}
   * @param listener receives a line for each step and each case
   */
  public static RecordedReport run(ThrowawayStore store, Consumer<String> listener)
      throws IOException, InterruptedException {
    try (ApiHttpClient http = new ApiHttpClient()) {
      return new RecordedExperiment(store, listener, http).run();
    }
  }

  private RecordedReport run() throws IOException, InterruptedException {
    for (RecordedRun.Step step : recorded.steps()) {
      replay(step);
    }
    readAllOrders();
    compareStock();
    Map<String, List<ShortOrder>> logs = logs();
    logs.forEach((node, log) -> {
      if (!log.equals(recorded.finalOrders())) {
        findings.add("the log of " + node + " differs from the recorded log");
      }
    });
    List<CaseResult> cases = cases();
    Verifier verifier = new Verifier(store.config(), store.client(), TIMEOUT);
    var _ = verifier.verify();
    findings.addAll(verifier.findings());
    return new RecordedReport(recorded.finalOrders(), logs, cases, findings);
  }

  private void replay(RecordedRun.Step step) throws IOException, InterruptedException {
    switch (step) {
      case RecordedRun.Buy buy -> {
        long number =
            client
                .call(
                    "buy",
                    "run the experiment again",
                    TIMEOUT,
                    shop -> shop.buy(buy.name(), buy.quantity()))
                .orderNumber();
        bought++;
        listener.accept("order " + number + ": " + buy.quantity() + " " + buy.name());
        if (number != buy.number()) {
          findings.add("order " + number + " was recorded as order " + buy.number());
        }
      }
      case RecordedRun.Kill kill -> {
        // Waits until the replica has all orders so far. A purchase needs only two of the three
        // replicas, so this replica may lag. If it were killed while it lags, it would miss more
        // orders than in the recorded experiment.
        var _ = awaitOrders(store.config().node(kill.node()), bought);
        store.kill(List.of(kill.node()));
        listener.accept("killed " + kill.node() + ": " + kill.why());
      }
      case RecordedRun.Start start -> start(start);
    }
  }

  private void start(RecordedRun.Start start) throws InterruptedException {
    store.start(List.of(start.node()));
    Node node = store.config().node(start.node());
    String report = "no answer";
    if (store.client().probe(node, TIMEOUT) instanceof ProbeResult.Answered(NodeStatus status)) {
      report = String.valueOf(status.missed());
    }
    missed.add(report);
    listener.accept("started " + start.node() + ": " + report);
    // If the restarted replica has the highest id, waits until it is the leader again. The replica
    // with the highest id takes over the leadership after it has caught up.
    if (node.equals(store.config().nodes(Role.ORDER).getFirst())) {
      Deadline deadline = Deadline.in(TIMEOUT);
      while (!store.awaitLeader(null, TIMEOUT).equals(node.name())) {
        if (deadline.passed()) {
          findings.add(node.name() + " did not lead again within " + deadline.inWords());
          return;
        }
        deadline.pause(POLL);
      }
      listener.accept(node.name() + " leads again");
    }
  }

  /**
   * Reads each order through the front end and compares it with the recorded order. The client of
   * the reference system made the same check at the end of the experiment.
   */
  private void readAllOrders() throws InterruptedException {
    for (ShortOrder order : recorded.finalOrders()) {
      Order read = Lookups.orderAtOnce(client, order.number(), TIMEOUT);
      ShortOrder found = new ShortOrder(read.number(), read.name(), read.quantity());
      if (!found.equals(order)) {
        findings.add("a client reads " + found + " instead of " + order);
      }
    }
  }

  private void compareStock() throws InterruptedException {
    Map<String, Long> stock = new TreeMap<>();
    for (Product product : client.read(Topic.PRODUCT, "products", TIMEOUT, ToyStore::products)) {
      stock.put(product.name(), product.quantity());
    }
    if (!stock.equals(recorded.finalStock())) {
      findings.add("the stock is " + stock + " instead of " + new TreeMap<>(recorded.finalStock()));
    }
  }

  /**
   * Returns the orders of each order replica, by replica name, with the lowest replica id first.
   * Waits until each replica has all orders.
   */
  private Map<String, List<ShortOrder>> logs() throws IOException, InterruptedException {
    Map<String, List<ShortOrder>> logs = new TreeMap<>();
    int count = recorded.finalOrders().size();
    for (Node node : store.config().nodes(Role.ORDER)) {
      logs.put(node.name(), awaitOrders(node, count));
    }
    return logs;
  }

  /**
   * Waits until a replica has {@code count} orders or {@link #TIMEOUT} has passed, and returns the
   * replica's orders.
   */
  private List<ShortOrder> awaitOrders(Node node, int count)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(TIMEOUT);
    List<LoggedOrder> rows = List.of();
    do {
      try {
        rows = store.client().log(node, -1, count + 1, TIMEOUT);
      } catch (IOException e) {
        if (deadline.passed()) {
          throw e;
        }
      }
      deadline.pause(POLL);
    } while (rows.size() < count && !deadline.passed());
    return rows.stream()
        .map(row -> new ShortOrder(row.number(), row.name(), row.quantity()))
        .toList();
  }

  private List<CaseResult> cases() throws InterruptedException {
    List<CaseResult> results = new ArrayList<>();
    CaseClient caseClient = new CaseClient(http, store.config());
    for (RecordedCase each : RecordedCase.all()) {
      String problem = null;
      try {
        each.run(caseClient);
      } catch (CaseFailedException | ToyctlException e) {
        problem = e.getMessage();
      } catch (IOException e) {
        problem = ErrorText.reason(e);
      }
      results.add(new CaseResult(each.part(), each.name(), problem));
    }
    boolean fetched = missed.size() == 2 && missed.getFirst().startsWith("missed 5 orders");
    results.add(
        new CaseResult(
            "order replicas",
            "a restarted replica gets the orders that it missed",
            fetched ? null : "after their starts, the replicas reported: " + missed));
    results.forEach(result -> listener.accept(result.text()));
    return results;
  }
}
