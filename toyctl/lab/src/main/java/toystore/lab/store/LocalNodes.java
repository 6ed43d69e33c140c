package toystore.lab.store;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;
import toystore.client.Deadline;
import toystore.lab.faults.StoreProcesses;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.process.Cluster;

/** Kills and starts the processes of a throwaway store. */
final class LocalNodes implements StoreProcesses {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

  private final StoreConfig config;
  private final Cluster cluster;

  LocalNodes(StoreConfig config, Cluster cluster) {
    this.config = config;
    this.cluster = cluster;
  }

  @Override
  public ProcessHandle process(String node) throws IOException {
    return cluster
        .process(config.node(node))
        .orElseThrow(() -> new IOException(node + " is not running"));
  }

  @Override
  public boolean isRunning(String node) {
    return cluster.process(config.node(node)).isPresent();
  }

  @Override
  public boolean listens(String name) throws IOException {
    Node node = config.node(name);
    for (int port : List.of(config.httpPort(node), config.observePort(node))) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(node.host(), port), 10_000);
      } catch (ConnectException _) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void kill(Iterable<String> nodes) throws IOException, InterruptedException {
    cluster.stop(list(nodes), true, Deadline.in(STOP_TIMEOUT)).requireGone(true);
  }

  @Override
  public void start(Iterable<String> nodes) throws InterruptedException {
    List<Node> wanted = list(nodes).stream().map(config::node).toList();
    List<String> running = list(nodes).stream().filter(this::isRunning).toList();
    Deadline deadline = Deadline.in(START_TIMEOUT);
    try {
      var _ = cluster.start(wanted, deadline);
    } catch (ToyctlException e) {
      if (running.stream().allMatch(this::isRunning)) {
        throw e;
      }
      // A node was still running when this method began, and has since halted because of the fault.
      var _ = cluster.start(wanted, deadline);
    }
  }

  private static List<String> list(Iterable<String> names) {
    return StreamSupport.stream(names.spliterator(), false).toList();
  }
}
