package toystore.backup;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import toystore.internal.call.OrderCalls;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.Restore;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Stops and resumes the sales of a store through its order leader. Sales are stopped when the
 * backups prove that the store has lost sales. This client asks whether sales are stopped, reports
 * a loss to stop them, and accepts a loss to resume them.
 */
public record SalesStop(StoreConfig config, NodeClient client, Duration timeout) {
  public WentBack.State state() throws IOException, InterruptedException {
    return client.ask(leader(), OrderCalls.LOSS_STATE.with(NOTHING), timeout);
  }

  List<Restore> restores() throws IOException, InterruptedException {
    return List.of(client.ask(leader(), OrderCalls.RESTORES.with(NOTHING), timeout));
  }

  /**
   * Accepts the loss, so that the store sells again. The store then reuses the order numbers from
   * {@code firstOrder} on, so one number can refer to both a lost order and a new order. To tell
   * the two apart, each request that changes an order with such a number must include the order's
   * proof.
   */
  public void accept(long firstOrder) throws IOException, InterruptedException {
    report(new WentBack.Report("", new WentBack(firstOrder, true)));
  }

  void report(WentBack.Report report) throws IOException, InterruptedException {
    var _ = client.ask(leader(), OrderCalls.REPORT_LOSS.with(report), timeout);
  }

  private Node leader() throws IOException, InterruptedException {
    RestorePointReader store = new RestorePointReader(config, client, timeout);
    var _ = store.head();
    return store.orderReplicas().getFirst();
  }
}
