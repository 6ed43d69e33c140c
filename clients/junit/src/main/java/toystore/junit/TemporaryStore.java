package toystore.junit;

import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import toystore.client.ToyStore;
import toystore.junit.ToyctlGuard.Answer;

/**
 * A running store for tests. It uses free ports and starts without products. A test can kill its
 * nodes.
 */
final class TemporaryStore implements AutoCloseable {
  private static final Map<String, String> SETTINGS =
      Map.of(
          // Turn off the optimizing JIT compiler (C2), so that the nodes start sooner and leave
          // more CPU time to the tests.
          "TOYSTORE_JVM_COMMON", "-XX:TieredStopAtLevel=1",
          // Turn off rehearsals, in which the store warms up with simulated purchases before a sale
          // opens. They would keep the cores busy before each sale that a test opens.
          "TOYSTORE_CATALOG_REHEARSE_BEFORE", "0s",
          // Keep a restarted replica from taking leadership back. Otherwise the leader could change
          // between the time when a test looks up the leader and the time when it kills that node.
          "TOYSTORE_RAFT_CAUGHT_UP_FOR", "1d");

  /** The exit code of toyctl if a port is in use. */
  private static final int IN_USE = 6;

  private static final int PORT_ATTEMPTS = 10;

  private final ToyctlGuard toyctl;
  private final String url;
  private ToyStore client;
  private boolean hasKilledNodes;

  /**
   * Starts a store, and returns when it accepts purchases. Retries with other ports if a port is in
   * use.
   */
  static TemporaryStore start() {
    for (int attempt = 1; ; attempt++) {
      // A data directory records the ports of its first start, so each attempt uses a new
      // directory.
      ToyctlGuard toyctl = ToyctlGuard.unpack(SETTINGS);
      try {
        // Stay below the ephemeral ports that operating systems use for outgoing connections.
        int base = ThreadLocalRandom.current().nextInt(24_000, 32_000);
        Answer up = toyctl.run("--port-base " + base + " up --empty");
        if (up.exitCode() != IN_USE || attempt == PORT_ATTEMPTS) {
          return new TemporaryStore(toyctl, up.text("url"));
        }
      } catch (RuntimeException e) {
        toyctl.close();
        throw e;
      }
      toyctl.close();
    }
  }

  private TemporaryStore(ToyctlGuard toyctl, String url) {
    this.toyctl = toyctl;
    this.url = url;
    this.client = ToyStore.connect(url);
  }

  String url() {
    return url;
  }

  /**
   * Returns the client of the store. If a test has closed it, creates a new client, so that later
   * tests still work.
   */
  synchronized ToyStore client() {
    if (client.isClosed()) {
      client = ToyStore.connect(url);
    }
    return client;
  }

  synchronized String killOrderLeader() {
    startKilledNodes();
    String leader = toyctl.run("status").text("leader");
    kill(leader);
    return leader;
  }

  synchronized void kill(String node) {
    hasKilledNodes = true;
    toyctl.run("stop --kill " + node).requireSuccess();
  }

  /** Restarts the killed nodes, and returns when all nodes are ready and have caught up. */
  synchronized void startKilledNodes() {
    if (hasKilledNodes) {
      toyctl.run("start").requireSuccess();
      hasKilledNodes = false;
    }
  }

  @Override
  public synchronized void close() {
    client.close();
    toyctl.close();
  }
}
