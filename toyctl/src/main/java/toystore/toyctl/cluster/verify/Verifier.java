package toystore.toyctl.cluster.verify;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.RowProgress;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Verifies on a running store, with or without load, that no order exists twice, that the stock
 * matches the orders, and that all replicas have the same rows (promises P2 to P4 in
 * docs/internals/correctness.md).
 *
 * <p>The verifier first reads the stock, and appends a <em>fence</em> (an entry that marks an
 * index) to the Raft log of the order replicas. It then compares all rows of all order replicas up
 * to the fence, compares the catalog nodes, and reads the stock again.
 */
public final class Verifier {
  private final StoreConfig config;
  private final NodeClient client;
  private final Duration timeout;
  private final List<String> findings = new ArrayList<>();
  private final RowProgress rows = new RowProgress();
  private boolean stoppedWaiting;

  /**
   * Creates a verifier for one run.
   *
   * @param timeout the time limit of each step, for example reading one page of orders, or waiting
   *     until the catalog has no open hold (units set aside for an undecided request)
   */
  public Verifier(StoreConfig config, NodeClient client, Duration timeout) {
    this.config = config;
    this.client = client;
    this.timeout = timeout;
  }

  /** Descriptions of all differences, and of the nodes that could not be compared. */
  public List<String> findings() {
    return List.copyOf(findings);
  }

  /**
   * Returns whether the verifier gave up waiting for the catalog's open holds to end, because the
   * time limit passed. This is not reported as a problem, because the stock can be correct while
   * holds are open.
   */
  public boolean stoppedWaiting() {
    return stoppedWaiting;
  }

  /** Returns the progress of the comparison as text. Any thread may call this method. */
  public String progress() {
    return rows.text();
  }

  public VerifyReport verify() throws InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    StockReader stock = new StockReader(config, client);
    Stock.Report before = reported(stock.read(deadline));
    OrderFence fence = OrderFence.append(config, client, timeout, deadline);
    Map<Node, OrderFence.Progress> progress =
        fence.awaitApplied(leaderFirst(fence.leader()), client, deadline);
    Map<Node, NodeStatus> comparable = comparable(progress, fence.index());

    rows.begin(fence.orders() + fence.records());
    OrderLogComparison logs =
        new OrderLogComparison(
            client, fence.orders(), timeout, config.nodes(Role.ORDER).size() == 1, rows);
    Map<String, VerifyReport.Replica> verdicts = new HashMap<>();
    if (!comparable.isEmpty()) {
      logs.compare(comparable).forEach(replica -> verdicts.put(replica.node(), replica));
    }
    findings.addAll(logs.findings());
    List<VerifyReport.Replica> replicas = allReplicas(verdicts, progress);
    boolean logRead = isComplete(firstName(comparable), replicas);

    CatalogComparison catalogs = new CatalogComparison(config, client, Deadline.in(timeout));
    List<VerifyReport.Catalog> catalogVerdicts = catalogs.compare();
    findings.addAll(catalogs.findings());

    Deadline settled = Deadline.in(timeout);
    Stock.Report after = reported(stock.readWithoutHolds(fence.records(), settled));
    stoppedWaiting = after != null && StockReader.held(after) > 0 && settled.passed();
    Node first = comparable.keySet().stream().findFirst().orElse(fence.leader());
    JournalComparison journals =
        new JournalComparison(client, timeout, first, fence.records(), rows);
    var atFirst = journals.upTo(before == null ? 0 : before.records(), comparable.keySet());
    var atFence = journals.upTo(fence.records(), comparable.keySet());
    if (after != null && after.records() > fence.records()) {
      // The catalog has applied journal records that come after the fence, so the comparison needs
      // these records too. The journal is read from the replica in the variable "first", normally
      // the leader that appended the fence. That replica may still lack these records if another
      // replica has become the leader since then. So append a second fence, and wait until "first"
      // has applied it.
      Deadline later = Deadline.in(timeout);
      logRead &=
          OrderFence.append(config, client, timeout, later)
              .awaitApplied(List.of(first), client, later)
              .values()
              .stream()
              .allMatch(OrderFence.Progress::reached);
    }
    var atLast = after == null || !logRead ? null : journals.upTo(after.records(), List.of());
    findings.addAll(journals.findings());
    logRead &= atLast != null;
    StockComparison products =
        new StockComparison(
            requireNonNullElse(atFirst, Map.of()),
            requireNonNullElse(atFence, Map.of()),
            requireNonNullElse(atLast, Map.of()));
    List<VerifyReport.Product> productVerdicts =
        after == null
            ? List.of()
            : products.compare(before, after, logRead ? logs.ordered() : null);
    List<VerifyReport.Product> poolVerdicts =
        after == null ? List.of() : products.comparePools(before, after, logRead);
    findings.addAll(products.findings());

    // The checksums are checked last, because a node halts when it finds damage.
    List<Node> checked = new ArrayList<>(comparable.keySet());
    checked.addAll(config.nodes(Role.CATALOG));
    ChecksumCheck checksums = new ChecksumCheck(client, checked, timeout);
    findings.addAll(checksums.findings());
    return VerifyReport.of(
        fence.index(),
        replicas.stream().map(journals::verdict).map(checksums::verdict).toList(),
        checksums.verdicts(catalogVerdicts),
        productVerdicts,
        poolVerdicts,
        before != null && after != null && logRead);
  }

  private Stock.@Nullable Report reported(Stock.@Nullable Report stock) {
    if (stock == null) {
      findings.add("the catalog did not report its stock");
    }
    return stock;
  }

  private List<Node> leaderFirst(Node leader) {
    List<Node> replicas = new ArrayList<>(config.nodes(Role.ORDER));
    replicas.remove(leader);
    replicas.addFirst(leader);
    return replicas;
  }

  /** The replicas that have applied the fence, in the same order as in {@code progress}. */
  private Map<Node, NodeStatus> comparable(Map<Node, OrderFence.Progress> progress, long index) {
    Map<Node, NodeStatus> comparable = new LinkedHashMap<>();
    progress.forEach((node, reached) -> {
      if (reached.reached() && reached.status() != null) {
        comparable.put(node, reached.status());
      } else {
        findings.add(node.name() + " has not reached index " + index + ": " + reached.describe());
      }
    });
    return comparable;
  }

  /** A result for each replica, lowest id first. */
  private List<VerifyReport.Replica> allReplicas(
      Map<String, VerifyReport.Replica> verdicts, Map<Node, OrderFence.Progress> progress) {
    List<VerifyReport.Replica> all = new ArrayList<>();
    for (Node node : config.nodes(Role.ORDER).reversed()) {
      VerifyReport.Replica verdict = verdicts.get(node.name());
      OrderFence.Progress reached = progress.get(node);
      all.add(
          verdict != null ? verdict : incomplete(node, reached == null ? null : reached.status()));
    }
    return all;
  }

  private static VerifyReport.Replica incomplete(Node node, @Nullable NodeStatus status) {
    return new VerifyReport.Replica(
        node.name(),
        status == null ? null : status.orders(),
        status == null ? null : status.hash(),
        VerifyReport.Result.INCOMPLETE);
  }

  private static @Nullable String firstName(Map<Node, NodeStatus> replicas) {
    return replicas.keySet().stream().findFirst().map(Node::name).orElse(null);
  }

  /** Returns whether the orders of this replica were read up to the fence. */
  private static boolean isComplete(@Nullable String node, List<VerifyReport.Replica> replicas) {
    return replicas.stream()
        .anyMatch(replica ->
            replica.result() != VerifyReport.Result.INCOMPLETE && replica.node().equals(node));
  }
}
