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

/** Asks the order leader whether the store has stopped its sales, and tells it of a loss. */
public record SalesStop(StoreConfig config, NodeClient client, Duration timeout) {
  public WentBack.State state() throws IOException, InterruptedException {
    return client.ask(leader(), OrderCalls.LOSS_STATE.with(NOTHING), timeout);
  }

  List<Restore> restores() throws IOException, InterruptedException {
    return List.of(client.ask(leader(), OrderCalls.RESTORES.with(NOTHING), timeout));
  }

  /** Lets the store sell again. From this order number on, a write needs its proof. */
  public void accept(long firstOrder) throws IOException, InterruptedException {
    report(new WentBack.Report("", new WentBack(firstOrder, true)));
  }

  void report(WentBack.Report report) throws IOException, InterruptedException {
    var _ = client.ask(leader(), OrderCalls.REPORT_LOSS.with(report), timeout);
  }

  private Node leader() throws IOException, InterruptedException {
    MomentReader store = new MomentReader(config, client, timeout);
    var _ = store.head();
    return store.orderReplicas().getFirst();
  }
}
