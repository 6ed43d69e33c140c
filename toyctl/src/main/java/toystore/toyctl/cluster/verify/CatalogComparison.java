package toystore.toyctl.cluster.verify;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CatalogCalls;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Compares the catalog nodes at one index of the catalog's Raft log, even while clients buy. A
 * <em>fence</em> (a log entry that marks an index and changes no data) makes each catalog node keep
 * a copy of its state at the index of the fence.
 */
public final class CatalogComparison {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  private final StoreConfig config;
  private final NodeClient client;
  private final Deadline deadline;
  private final List<String> findings = new ArrayList<>();

  /**
   * @param deadline the time by which all catalog nodes must have applied the fence
   */
  public CatalogComparison(StoreConfig config, NodeClient client, Deadline deadline) {
    this.config = config;
    this.client = client;
    this.deadline = deadline;
  }

  /** Descriptions of all differences, and of the nodes that could not be compared. */
  public List<String> findings() {
    return List.copyOf(findings);
  }

  /**
   * A fence in the catalog's Raft log.
   *
   * @param leader the catalog node that appended the fence
   */
  private record CatalogFence(Node leader, long index) {}

  /**
   * Returns a result for each catalog node, lowest id first, or no results if there is only one
   * node.
   */
  public List<VerifyReport.Catalog> compare() throws InterruptedException {
    List<Node> nodes = config.nodes(Role.CATALOG).reversed();
    if (nodes.size() == 1) {
      return List.of();
    }
    CatalogFence fence = appendFence();
    if (fence == null) {
      findings.add("no catalog leader answered, so the catalogs were not compared");
      return nodes.stream().map(VerifyReport.Catalog::incomplete).toList();
    }
    Map<Node, Optional<Stock.Fenced>> states =
        ParallelTasks.forEach(nodes, node -> Optional.ofNullable(stateAt(node, fence.index)));
    Stock.Fenced expected = states.getOrDefault(fence.leader, Optional.empty()).orElse(null);
    return states.entrySet().stream()
        .map(
            entry -> verdict(entry.getKey(), entry.getValue().orElse(null), fence.leader, expected))
        .toList();
  }

  /**
   * Asks the catalog nodes in turn to append a fence, until the leader appends one. The leader can
   * change while this method runs. Returns null if no catalog node runs or no leader answers before
   * the deadline.
   */
  private @Nullable CatalogFence appendFence() throws InterruptedException {
    while (true) {
      int refused = 0;
      for (Node node : config.nodes(Role.CATALOG)) {
        try {
          return new CatalogFence(
              node,
              client
                  .ask(node, CatalogCalls.FENCE.with(NOTHING), deadline.atMost(REQUEST_TIMEOUT))
                  .index());
        } catch (ConnectException _) {
          refused++;
        } catch (IOException _) {
          // The request is retried until the deadline. Another catalog node might be the leader.
        }
      }
      if (deadline.passed() || refused == config.nodes(Role.CATALOG).size()) {
        return null;
      }
      deadline.pause(POLL);
    }
  }

  /**
   * The state of a catalog node at the fence, or null if the node did not report its state in time.
   */
  private Stock.@Nullable Fenced stateAt(Node node, long index) throws InterruptedException {
    while (true) {
      try {
        return client.ask(
            node,
            CatalogCalls.FENCED_STOCK.with(new CatalogCalls.FenceIndex(index)),
            deadline.atMost(REQUEST_TIMEOUT));
      } catch (ConnectException _) {
        // A catalog node that is not running cannot apply the fence entry.
        return null;
      } catch (IOException _) {
        // The request is retried until the deadline.
      }
      if (deadline.passed()) {
        return null;
      }
      deadline.pause(POLL);
    }
  }

  private VerifyReport.Catalog verdict(
      Node node, Stock.@Nullable Fenced found, Node leader, Stock.@Nullable Fenced expected) {
    if (found == null || expected == null) {
      findings.add(node.name() + " did not report its state for the comparison");
      return VerifyReport.Catalog.incomplete(node);
    }
    boolean equal = found.equals(expected);
    if (!equal) {
      findings.add(
          node.name()
              + " has other stock than "
              + leader.name()
              + ": "
              + difference(found, expected));
    }
    return new VerifyReport.Catalog(
        node.name(),
        found.index(),
        found.hash(),
        equal ? VerifyReport.Result.EQUAL : VerifyReport.Result.DIVERGED);
  }

  private static String difference(Stock.Fenced found, Stock.Fenced expected) {
    for (int i = 0; i < Math.min(found.stock().size(), expected.stock().size()); i++) {
      if (!found.stock().get(i).equals(expected.stock().get(i))) {
        return found.stock().get(i) + " instead of " + expected.stock().get(i);
      }
    }
    return found.stock().size() == expected.stock().size()
        ? "the open holds differ"
        : found.stock().size() + " products instead of " + expected.stock().size();
  }
}
