package toystore.lab.store;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.LeaderFinder;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Waits for a group to have a leader, by polling the status of all its replicas. */
final class LeaderWait {
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final StoreConfig config;
  private final NodeClient client;

  LeaderWait(StoreConfig config, NodeClient client) {
    this.config = config;
    this.client = client;
  }

  private Optional<NodeStatus> current(Role role) throws InterruptedException {
    var probes =
        ParallelTasks.forEach(config.nodes(role), node -> client.probe(node, PROBE_TIMEOUT));
    return LeaderFinder.among(probes.values().stream(), role);
  }

  NodeStatus await(Role role, @Nullable String excluded, Duration timeout)
      throws InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    while (true) {
      Optional<NodeStatus> leader = current(role).filter(found -> !found.node().equals(excluded));
      if (leader.isPresent()) {
        return leader.get();
      }
      if (deadline.passed()) {
        throw new ToyctlException(
            ExitCode.TIMED_OUT,
            "throwaway store",
            "no "
                + role.name().toLowerCase(Locale.ROOT)
                + " replica is the leader after "
                + deadline.inWords(),
            null);
      }
      deadline.pause(POLL_INTERVAL);
    }
  }
}
