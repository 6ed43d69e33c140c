package toystore.deploy.change;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import toystore.internal.call.CallRequest;
import toystore.internal.call.RefusedCallException;
import toystore.runtime.cluster.NodeCalls;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.NodeChanges;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Reads the {@link NodeChanges} of a running store, and reports further ones to its replicas. */
public final class NodeChangesClient {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  private final StoreConfig config;
  private final NodeClient client;

  public NodeChangesClient(StoreConfig config, NodeClient client) {
    this.config = config;
    this.client = client;
  }

  /** Returns the settings with all changes that the replicas know. */
  public StoreConfig fetch() throws InterruptedException {
    return config.withChanges(
        readAll().values().stream().reduce(NodeChanges.NONE, NodeChanges::and));
  }

  /**
   * Reports the changes in the settings to each replica that answers, and then records them on this
   * host. Other nodes get them from these replicas. All commands tell the replicas in the same
   * order, so the first replica refuses the later one of two changes that contradict each other.
   */
  void publish(Path data) throws IOException, InterruptedException {
    for (Node replica : readAll().keySet()) {
      var _ = ask(replica, NodeCalls.LEARN_NODE_CHANGES.with(config.topology().changes()));
    }
    Files.createDirectories(data);
    config.topology().changes().recordIn(data);
  }

  /**
   * Tells a replica at once that it was removed, so that it stops in order. Ratis soon closes the
   * log of a removed member, at which the node would halt with all nodes that share its process.
   */
  void dismiss(Node removed) throws InterruptedException {
    try {
      var _ =
          client.ask(
              removed,
              NodeCalls.LEARN_NODE_CHANGES.with(config.topology().changes()),
              PROBE_TIMEOUT);
    } catch (IOException _) {
      // It has stopped, or learns of its removal from the others.
    }
  }

  /** The changes of each replica that answers, sorted by the name of the replica. */
  private Map<Node, NodeChanges> readAll() throws InterruptedException {
    Map<Node, NodeChanges> answers = new TreeMap<>(Comparator.comparing(Node::name));
    ParallelTasks.forEach(config.replicas(), this::read)
        .forEach((node, answer) -> answer.ifPresent(changes -> answers.put(node, changes)));
    if (answers.isEmpty()) {
      throw new ToyctlException(
          ExitCode.NOT_RUNNING, "store", "no replica is ready", "toyctl status");
    }
    return answers;
  }

  private Optional<NodeChanges> read(Node replica) throws IOException, InterruptedException {
    // A replica without a leader may have another history. If not, it asks the others later.
    if (!(client.probe(replica, PROBE_TIMEOUT) instanceof ProbeResult.Answered probe)
        || probe.status().leader() == null) {
      return Optional.empty();
    }
    return Optional.of(ask(replica, NodeCalls.NODE_CHANGES.with(NOTHING)));
  }

  private NodeChanges ask(Node replica, CallRequest<?, NodeChanges> request)
      throws IOException, InterruptedException {
    try {
      return client.ask(replica, request, REQUEST_TIMEOUT);
    } catch (RefusedCallException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          replica.name(),
          "the node refuses the change: " + e.getMessage(),
          "toyctl status");
    }
  }
}
