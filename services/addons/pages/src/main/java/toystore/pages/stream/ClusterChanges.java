package toystore.pages.stream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.runtime.cluster.ClusterState;
import toystore.runtime.cluster.ClusterState.Condition;
import toystore.runtime.cluster.LastAnswer;
import toystore.settings.Role;

/**
 * Compares each state of the cluster with the previous state, and reports the differences as {@link
 * ClusterChange}s. The first state yields changes too, so that a client learns when the current
 * leaders took office. Nodes that have never answered are not reported, because most of them are
 * about to start.
 */
final class ClusterChanges {
  /**
   * The last observation of a node.
   *
   * @param answered whether the node answered the last status request
   * @param ready whether the process has been ready at any time since it began to answer. It stays
   *     true while a replica is briefly not ready during an election, so that an election is
   *     reported only as a change of leader
   */
  private record Seen(@Nullable Long pid, boolean answered, boolean ready) {}

  private final Map<String, Seen> nodes = new HashMap<>();
  private final Map<Role, String> leaders = new HashMap<>();
  private final Map<Role, Long> leaderChangesMs = new HashMap<>();
  private final Map<String, Long> restocks = new HashMap<>();

  /** Returns the changes since the previous call, oldest first. */
  List<ClusterChange> next(ClusterState state) {
    List<ClusterChange> changes = new ArrayList<>();
    state.nodes().forEach(node -> compareNode(state, node, changes));
    state.groups().forEach(group -> compareLeader(state, group, changes));
    state.nodes().forEach(node -> compareRestock(node, changes));
    changes.sort(Comparator.comparingLong(ClusterChange::timeMs));
    return changes;
  }

  private void compareNode(
      ClusterState state, ClusterState.Member node, List<ClusterChange> changes) {
    Seen before = nodes.get(node.node());
    NodeStatus status = node.status();
    if (status == null) {
      if (before != null && before.answered()) {
        nodes.put(node.node(), new Seen(before.pid(), false, false));
        LastAnswer last = node.lastAnswer();
        changes.add(
            change(
                last == null ? state.timeMs() : last.timeMs(),
                "unreachable",
                node,
                " stopped answering: " + node.error()));
      }
      return;
    }
    boolean newProcess =
        before == null || before.pid() == null || before.pid().longValue() != status.pid();
    boolean wasReady = before != null && !newProcess && before.ready();
    boolean wasSilent = before != null && !before.answered();
    boolean ready = node.state() == Condition.READY;
    nodes.put(node.node(), new Seen(status.pid(), true, ready || wasReady));
    if (ready && !wasReady) {
      changes.add(
          newProcess || !wasSilent
              ? change(
                  before == null ? startedMs(node) : state.timeMs(),
                  "ready",
                  node,
                  " is ready" + (status.missed() == null ? "" : "; " + status.missed()))
              : change(state.timeMs(), "ready", node, " answers again"));
    } else if (!ready && newProcess) {
      changes.add(change(state.timeMs(), "starting", node, " starts"));
    }
  }

  private static ClusterChange change(
      long timeMs, String kind, ClusterState.Member node, String text) {
    return new ClusterChange(timeMs, kind, node.node(), node.node() + text);
  }

  private static long startedMs(ClusterState.Member node) {
    NodeStatus status = node.status();
    return status == null
        ? 0
        : onOwnClock(node, status.clockMs() - Math.round(1_000 * status.uptimeS()));
  }

  /** Converts a time on the clock of a node to the clock of this front end. */
  private static long onOwnClock(ClusterState.Member node, long nodeMs) {
    Long ahead = node.clockAheadMs();
    return ahead == null ? nodeMs : nodeMs - ahead;
  }

  private void compareLeader(
      ClusterState state, ClusterState.Group group, List<ClusterChange> changes) {
    String name = group.group() == Role.ORDER ? "order replicas" : "catalog";
    String leader = group.leader();
    String now = leader == null ? "" : leader + " in term " + group.term();
    String before = leaders.put(group.group(), now);
    if (now.equals(before == null ? "" : before)) {
      return;
    }
    // Keep the times of a group's changes ascending, because clients sort changes by time. The time
    // of a "no-leader" change is when this front end noticed it, and the next leader may report an
    // earlier time for taking office. In that case, use the time of the current state instead.
    long reportedMs =
        leader == null ? firstAnswerMs(state, group.group()) : leaderSinceMs(state, leader);
    long lastMs = leaderChangesMs.getOrDefault(group.group(), Long.MIN_VALUE);
    long timeMs = reportedMs < lastMs ? Math.max(lastMs, state.timeMs()) : reportedMs;
    leaderChangesMs.put(group.group(), timeMs);
    if (leader == null) {
      changes.add(new ClusterChange(timeMs, "no-leader", name, "nobody leads the " + name));
    } else {
      changes.add(
          new ClusterChange(
              timeMs,
              "leader",
              leader,
              leader + " leads the " + name + " in term " + group.term()));
    }
  }

  /**
   * Returns the time of the earliest status answer from a member of the group, which is used as the
   * time of a "no-leader" change. The timestamp of {@code state} could be too late for this
   * purpose: while this front end waited for a slow member's status, the other members may already
   * have elected a leader.
   */
  private static long firstAnswerMs(ClusterState state, Role group) {
    return state.nodes().stream()
        .filter(node -> node.group() == group && !node.late())
        .mapToLong(node -> {
          NodeStatus status = node.status();
          return status == null ? state.timeMs() : onOwnClock(node, status.clockMs());
        })
        .min()
        .orElse(state.timeMs());
  }

  private static long leaderSinceMs(ClusterState state, String leader) {
    for (ClusterState.Member node : state.nodes()) {
      NodeStatus status = node.status();
      Long since = status == null ? null : status.details().leaderSinceMs();
      if (node.node().equals(leader) && since != null) {
        return onOwnClock(node, since);
      }
    }
    return state.timeMs();
  }

  private void compareRestock(ClusterState.Member node, List<ClusterChange> changes) {
    NodeStatus status = node.status();
    NodeDetails.Restock restock = status == null ? null : status.details().restock();
    if (restock == null) {
      return;
    }
    Long before = restocks.put(node.node(), restock.timeMs());
    if (before == null || before != restock.timeMs()) {
      changes.add(
          new ClusterChange(
              onOwnClock(node, restock.timeMs()),
              "restock",
              node.node(),
              "restocked " + String.join(", ", restock.products()) + " to " + restock.units()));
    }
  }
}
