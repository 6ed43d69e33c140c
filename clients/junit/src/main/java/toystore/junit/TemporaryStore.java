package toystore.junit;

import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import toystore.client.ToyStore;
import toystore.junit.ToyctlGuard.Answer;

/** A running store without products, on free ports, whose nodes a test can kill. */
final class TemporaryStore implements AutoCloseable {
  private static final Map<String, String> SETTINGS =
      Map.of(
          // Without the second compiler, the nodes start sooner and leave the cores to the tests.
          "TOYSTORE_JVM_COMMON", "-XX:TieredStopAtLevel=1",
          // A rehearsal would keep the cores busy before each sale that a test opens.
          "TOYSTORE_CATALOG_REHEARSE_BEFORE", "0s",
          // Otherwise a replica that returns could take over just before the test kills the leader.
          "TOYSTORE_RAFT_CAUGHT_UP_FOR", "1d");

  /** The exit code of toyctl if a port is in use. */
  private static final int IN_USE = 6;

  private static final int PORT_ATTEMPTS = 10;

  private final ToyctlGuard toyctl;
  private final String url;
  private ToyStore client;
  private boolean hasKilledNodes;

  /** Returns when the store accepts purchases. */
  static TemporaryStore start() {
    for (int attempt = 1; ; attempt++) {
      // A directory remembers its ports, so each attempt has a new one.
      ToyctlGuard toyctl = ToyctlGuard.unpack(SETTINGS);
      try {
        // Operating systems take higher ports for outgoing connections.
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

  /** A test that closes its client does not break the tests that follow. */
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

  /** Returns when all nodes are ready and have caught up. */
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
