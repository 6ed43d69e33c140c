package toystore.backup;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.OrderCalls;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.OrderHead;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * Reads a moment of a running store, without an entry in its logs for which a sale could wait.
 *
 * <p>The orders and the catalog have separate logs. If the catalog has the same mark before and
 * after a read of the orders' head, both belong to the instant of that read. Edits that never pause
 * must not stop the backup, so the reader finally takes a catalog that is one request newer than
 * the orders. That catalog still has every product and every unit that these orders need.
 */
final class MomentReader {
  /** For how long, and at least how often, a reader seeks an instant between two edits. */
  static final Duration PATIENCE = Duration.ofMillis(500);

  static final int TRIES = 3;

  /** A glance finds the leader, so a silent host costs only this much. */
  private static final Duration GLANCE_TIME = Duration.ofSeconds(1);

  private static final Duration POLL = Duration.ofMillis(100);

  record Found(long timeMs, OrderHead head, CatalogEdits edits) {}

  private final NodeClient client;
  private final Duration timeout;
  private final Runnable onSilence;

  /** In both lists, the last known leader comes first. */
  private final List<Node> orders;

  private final List<Node> catalogs;

  private final OrderMajority majority;

  MomentReader(StoreConfig config, NodeClient client, Duration timeout) {
    this(config, client, timeout, () -> {});
  }

  MomentReader(StoreConfig config, NodeClient client, Duration timeout, Runnable onSilence) {
    this.onSilence = onSilence;
    this.client = client;
    this.timeout = timeout;
    this.orders = new ArrayList<>(config.nodes(Role.ORDER));
    this.catalogs = new ArrayList<>(config.nodes(Role.CATALOG));
    this.majority = new OrderMajority(config.nodes(Role.ORDER), client);
  }

  OrderMajority majority() {
    return majority;
  }

  List<Node> orderReplicas() {
    return List.copyOf(orders);
  }

  ProductHistory changes() {
    return new ProductHistory(new StockReader(List.copyOf(catalogs), client), timeout);
  }

  /** Finds both leaders, and tells whether they have anything that a moment lacks. */
  boolean hasMoreThan(@Nullable Moment moment) throws IOException, InterruptedException {
    OrderHead head = ask(orders, OrderCalls.GLANCE_AT_HEAD.with(NOTHING), GLANCE_TIME);
    CatalogEdits.Mark mark = ask(catalogs, CatalogCalls.GLANCE_AT_EDITS.with(NOTHING), GLANCE_TIME);
    return moment == null || !head.hasSameRows(moment.head()) || !mark.equals(moment.mark());
  }

  Found read(CatalogEdits.Mark known) throws IOException, InterruptedException {
    CatalogEdits edits = new CatalogEdits(known, 0, false, List.of());
    Deadline patience = Deadline.in(PATIENCE);
    for (int tries = 1; ; tries++) {
      CatalogEdits.Mark before = edits.mark();
      OrderHead head = head();
      edits =
          edits.then(
              ask(
                  catalogs,
                  CatalogCalls.EDITS.with(
                      new CatalogCalls.EditsAfter(before.process(), before.edits())),
                  timeout));
      if (edits.mark().equals(before) || (tries >= TRIES && patience.passed())) {
        return new Found(System.currentTimeMillis(), head, edits);
      }
    }
  }

  /** Where the store's rows end. A new leader has applied all entries once it has answered. */
  OrderHead head() throws IOException, InterruptedException {
    return ask(orders, OrderCalls.HEAD.with(NOTHING), timeout);
  }

  /** Whether the store has everything of a moment, and can give all later rows. */
  boolean continues(Moment moment) throws IOException, InterruptedException {
    var _ = head();
    return new StoreHistory(client, timeout).continues(moment.head(), orders.getFirst())
        && changes().lastOf(moment.state().changes()).equals(moment.state().lastChange());
  }

  private <T> T ask(List<Node> group, CallRequest<?, T> request, Duration first)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    Map<String, String> reasons = new TreeMap<>();
    // A crowded machine gets more time in the second round.
    for (Duration limit = first; ; limit = deadline.atMost(first.multipliedBy(3))) {
      for (int i = 0; i < group.size(); i++) {
        Node node = group.getFirst();
        try {
          return client.ask(node, request, limit);
        } catch (IOException e) {
          reasons.put(node.name(), node.name() + ": " + ErrorText.reason(e));
        }
        Collections.rotate(group, -1);
      }
      onSilence.run();
      deadline.pause(POLL);
      if (deadline.passed()) {
        throw new IOException("no leader answers: " + String.join("; ", reasons.values()));
      }
    }
  }
}
