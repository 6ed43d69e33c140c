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

/**
 * Reads the record of added and removed nodes ({@link NodeChanges}) from the replicas of a running
 * store, and sends them new additions and removals.
 */
public final class NodeChangesClient {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  private final StoreConfig config;
  private final NodeClient client;

  public NodeChangesClient(StoreConfig config, NodeClient client) {
    this.config = config;
    this.client = client;
  }

  /**
   * Returns the settings, updated with all additions and removals of nodes that any reachable
   * replica has recorded.
   */
  public StoreConfig fetch() throws InterruptedException {
    return config.withChanges(
        readAll().values().stream().reduce(NodeChanges.NONE, NodeChanges::and));
  }

  /**
   * Sends the additions and removals of nodes that {@code config} contains to each replica that
   * answers, and then records them in this host's data directory. The remaining nodes fetch the
   * changes from these replicas.
   *
   * <p>All commands contact the replicas in the same order. So if two concurrent commands make
   * contradictory changes, both reach the same replica first, and that replica refuses the change
   * that arrives later.
   */
  void publish(Path data) throws IOException, InterruptedException {
    for (Node replica : readAll().keySet()) {
      var _ = ask(replica, NodeCalls.LEARN_NODE_CHANGES.with(config.topology().changes()));
    }
    Files.createDirectories(data);
    config.topology().changes().recordIn(data);
  }

  /**
   * Tells a replica at once that it was removed, so that it shuts down cleanly. Otherwise the
   * engine Ratis would soon close the removed member's Raft log. The node would then halt, together
   * with all nodes that run in the same process.
   */
  void notifyRemoved(Node removed) throws InterruptedException {
    try {
      var _ =
          client.ask(
              removed,
              NodeCalls.LEARN_NODE_CHANGES.with(config.topology().changes()),
              PROBE_TIMEOUT);
    } catch (IOException _) {
      // The replica has already stopped, or it will learn of its removal from the other replicas.
    }
  }

  /**
   * Returns the node changes that each answering replica has recorded, sorted by the name of the
   * replica.
   */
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
    // Skip a replica that knows no leader. Its data may belong to another history of the store,
    // such as the one before a restore, and its list of nodes would then be wrong. Skipping a
    // replica of the current history is harmless, because it later fetches the changes from the
    // other replicas.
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
