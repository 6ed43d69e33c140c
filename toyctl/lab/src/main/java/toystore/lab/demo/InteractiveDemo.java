package toystore.lab.demo;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import toystore.lab.faults.FaultyNetwork;
import toystore.lab.faults.LinkConditions;
import toystore.lab.faults.NetworkFault;
import toystore.lab.recorded.RecordedRun;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.settings.Role;

/**
 * A throwaway store under load, whose nodes a person can kill, pause, cut off and restart in a web
 * console.
 *
 * <p>The console needs a front end for its live data. The store therefore has a second front end,
 * for which the console offers no faults. The console keeps working through it when the user kills
 * the other front end.
 */
public final class InteractiveDemo implements AutoCloseable {
  private static final List<String> PRODUCTS =
      RecordedRun.load().finalStock().keySet().stream().sorted().toList();

  private final ThrowawayStore store;
  private final NodeFaults faults;
  private final DemoLoad load;
  private final DemoActions actions;
  private final DemoServer server;

  /**
   * Starts the load and the console.
   *
   * @param store a store that was started with {@link #plan}
   * @param port the port of the console, or 0 for any free port
   * @param purchasesPerSecond the rate of purchases, or 0 to start without load
   * @param kept whether the data are kept when the demo ends, unless the user decides otherwise
   * @throws IOException if the port is in use
   */
  public InteractiveDemo(ThrowawayStore store, int port, double purchasesPerSecond, boolean kept)
      throws IOException {
    this.store = store;
    FaultyNetwork network = store.network().orElseThrow();
    String ofConsole = store.names(Role.FRONTEND).getFirst();
    List<String> frontEnds = new ArrayList<>(store.frontEnds().reversed());
    this.faults =
        new NodeFaults(
            store,
            node -> NetworkFault.bothWays(network, node, store.names(), LinkConditions.CUT),
            store.names(),
            Set.of(ofConsole));
    this.load = new DemoLoad(frontEnds, PRODUCTS, Math.max(1, purchasesPerSecond));
    this.actions = new DemoActions(faults, load, kept);
    this.server = new DemoServer(port, actions, frontEnds);
    if (purchasesPerSecond > 0) {
      load.start();
    }
  }

  /**
   * Returns the plan for the store of a demo: the sample products, two front ends, and a network
   * into which faults can be injected.
   */
  public static ThrowawayStorePlan plan() {
    return ThrowawayStorePlan.minimal(0)
        .withCatalog(RecordedRun.load().startCatalog())
        .withFrontEnds(2)
        .withNetworkFaults();
  }

  /** Returns the address of the store's page. */
  public String url() {
    return server.url();
  }

  /** Returns the address of the console. Whoever knows this address can kill nodes. */
  public String consoleUrl() {
    return server.consoleUrl();
  }

  /** Stops the console and the load, and removes all faults. The store continues to run. */
  @Override
  public void close() throws IOException {
    server.close();
    load.close();
    store.keepFiles(actions.kept());
    try {
      faults.end();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether the user wants to keep the data of the store. */
  public boolean kept() {
    return actions.kept();
  }
}
