package toystore.toyctl.cluster.verify;

import static java.util.Objects.requireNonNullElse;
import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.OrderCalls;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * A fence in the Raft log of the order replicas: an entry that changes no data and marks an index.
 * All replicas that have applied the fence can be compared up to this index, even while clients add
 * further orders.
 *
 * @param leader the replica that appended the fence
 */
public record OrderFence(Node leader, LoggedOrder.Fence fence) {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /** Returns the index of the fence in the Raft log. */
  public long index() {
    return fence.index();
  }

  /** The number of records of the journal before the fence. */
  public long records() {
    return requireNonNullElse(fence.journal(), 0L);
  }

  /** The number of orders before the fence. */
  public long orders() {
    return fence.orders();
  }

  /**
   * Asks the order replicas in turn to append a fence, until the leader appends one. The leader can
   * change while this method runs.
   *
   * @param timeout the limit for a single request
   * @throws ToyctlException if no replica runs, or if no leader answered before the deadline
   */
  public static OrderFence append(
      StoreConfig config, NodeClient client, Duration timeout, Deadline deadline)
      throws InterruptedException {
    List<Node> replicas = config.nodes(Role.ORDER);
    while (true) {
      int refused = 0;
      for (Node node : replicas) {
        try {
          return new OrderFence(
              node, client.ask(node, OrderCalls.FENCE.with(NOTHING), deadline.atMost(timeout)));
        } catch (ConnectException _) {
          refused++;
        } catch (IOException _) {
          // The request is retried until the deadline. Another replica might be the leader.
        }
        if (deadline.passed()) {
          break;
        }
      }
      if (refused == replicas.size()) {
        throw noReplicaRuns(config, client);
      }
      if (deadline.passed()) {
        throw new ToyctlException(
            ExitCode.STATE_UNKNOWN,
            "the order log",
            "no order leader answered within " + deadline.inWords(),
            "toyctl status");
      }
      deadline.pause(POLL);
    }
  }

  private static ToyctlException noReplicaRuns(StoreConfig config, NodeClient client)
      throws InterruptedException {
    boolean nothingRuns =
        client.probeAll(config.nodes(), PROBE_TIMEOUT).values().stream()
            .allMatch(probe -> probe instanceof ProbeResult.Refused);
    return nothingRuns
        ? new ToyctlException(
            ExitCode.NOT_RUNNING, "the store", "no node of the store is running", "toyctl up")
        : new ToyctlException(
            ExitCode.STATE_UNKNOWN,
            "the order log",
            "no order replica is running",
            "toyctl status");
  }

  /**
   * How far a replica has applied the Raft log.
   *
   * @param reached whether the replica has applied the fence
   * @param status the last status that the replica reported, or null if the replica never answered
   */
  public record Progress(boolean reached, @Nullable NodeStatus status) {
    String describe() {
      return status == null
          ? "the replica does not answer"
          : "the replica is at index " + status.appliedIndex();
    }
  }

  /** Waits until the replicas have applied the fence, or until the deadline. */
  public Map<Node, Progress> awaitApplied(List<Node> replicas, NodeClient client, Deadline deadline)
      throws InterruptedException {
    return ParallelTasks.forEach(replicas, node -> awaitApplied(node, client, deadline));
  }

  private Progress awaitApplied(Node node, NodeClient client, Deadline deadline)
      throws InterruptedException {
    NodeStatus last = null;
    while (true) {
      ProbeResult probe = client.probe(node, deadline.atMost(PROBE_TIMEOUT));
      if (probe instanceof ProbeResult.Answered answer) {
        last = answer.status();
        Long applied = last.appliedIndex();
        if (applied != null && applied >= index()) {
          return new Progress(true, last);
        }
      }
      // A replica that is not running cannot apply the fence entry, so waiting is useless.
      if (deadline.passed() || probe instanceof ProbeResult.Refused) {
        return new Progress(false, last);
      }
      deadline.pause(POLL);
    }
  }
}
