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
 * Reads a consistent state of a running store for a new restore point. It appends no entry to a
 * Raft log, so no sale has to wait for it.
 *
 * <p>The orders and the catalog have separate Raft logs, so no single request reads both. The
 * reader uses the catalog's <i>mark</i>, a counter that changes with each edit of a product but not
 * with a sale. It reads the mark, then the head (the end of the orders and the journal), and then
 * the edited products with the mark again. If the two marks are equal, no product was edited in
 * between, so the products and the head both belong to the instant at which the head was read.
 * Otherwise it tries again.
 *
 * <p>A constant stream of edits must not block the backup. So after some attempts, the reader
 * accepts products that are slightly newer than the head. This is safe, because the newer catalog
 * still has every product that the orders refer to, and its stocked quantities still include the
 * ordered units.
 */
final class RestorePointReader {
  /**
   * How long the reader keeps retrying while edits of the catalog overlap its reads of the head. It
   * makes at least {@link #TRIES} attempts, even if they take longer.
   */
  static final Duration PATIENCE = Duration.ofMillis(500);

  static final int TRIES = 3;

  /**
   * The time limit of the quick requests with which {@link #hasMoreThan} finds the leaders. A host
   * that does not answer delays the search only by this much.
   */
  private static final Duration GLANCE_TIME = Duration.ofSeconds(1);

  private static final Duration POLL = Duration.ofMillis(100);

  record Found(long timeMs, OrderHead head, CatalogEdits edits) {}

  private final NodeClient client;
  private final Duration timeout;
  private final Runnable onNoLeader;

  /**
   * The order replicas. In this list and in {@link #catalogs}, the last known leader comes first.
   */
  private final List<Node> orders;

  private final List<Node> catalogs;

  private final OrderMajority majority;

  RestorePointReader(StoreConfig config, NodeClient client, Duration timeout) {
    this(config, client, timeout, () -> {});
  }

  RestorePointReader(StoreConfig config, NodeClient client, Duration timeout, Runnable onNoLeader) {
    this.onNoLeader = onNoLeader;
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

  /**
   * Finds both leaders, and returns whether the store has changed since the restore point. Returns
   * true if the restore point is null.
   */
  boolean hasMoreThan(@Nullable RestorePoint restorePoint)
      throws IOException, InterruptedException {
    OrderHead head = ask(orders, OrderCalls.UNCONFIRMED_HEAD.with(NOTHING), GLANCE_TIME);
    CatalogEdits.Mark mark =
        ask(catalogs, CatalogCalls.UNCONFIRMED_EDIT_MARK.with(NOTHING), GLANCE_TIME);
    return restorePoint == null
        || !head.hasSameRows(restorePoint.head())
        || !mark.equals(restorePoint.mark());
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

  /**
   * Returns where the store's orders and journal end. A newly elected leader answers only after it
   * has applied all committed entries of the Raft log.
   */
  OrderHead head() throws IOException, InterruptedException {
    return ask(orders, OrderCalls.HEAD.with(NOTHING), timeout);
  }

  /**
   * Returns whether the store has all the data of a restore point, and can provide all later orders
   * and records. It cannot provide orders that it has archived.
   */
  boolean continues(RestorePoint restorePoint) throws IOException, InterruptedException {
    var _ = head();
    return new StoreHistory(client, timeout).continues(restorePoint.head(), orders.getFirst())
        && changes()
            .lastOf(restorePoint.state().changes())
            .equals(restorePoint.state().lastChange());
  }

  private <T> T ask(List<Node> group, CallRequest<?, T> request, Duration first)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    Map<String, String> reasons = new TreeMap<>();
    // From the second pass over the replicas on, the time limit is three times as long, so that an
    // overloaded machine can answer.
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
      onNoLeader.run();
      deadline.pause(POLL);
      if (deadline.passed()) {
        throw new IOException("no leader answers: " + String.join("; ", reasons.values()));
      }
    }
  }
}
