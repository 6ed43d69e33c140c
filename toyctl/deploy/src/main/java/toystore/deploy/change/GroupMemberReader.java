package toystore.deploy.change;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.runtime.cluster.LeaderFinder;
import toystore.runtime.cluster.NodeCalls;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Finds out which nodes are members of a group of replicas, and reads the state of each. */
public final class GroupMemberReader {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final StoreConfig config;
  private final NodeClient client;

  public GroupMemberReader(StoreConfig config, NodeClient client) {
    this.config = config;
    this.client = client;
  }

  /**
   * A node that the settings name as a member of a group.
   *
   * @param address the host and the HTTP port
   * @param votes whether the node counts for a majority; null if no node of the group answers
   * @param state what the node reports about itself, or "down" if it does not answer
   * @param leads whether the node leads the group
   */
  public record GroupMember(
      String node, int id, String address, @Nullable Boolean votes, String state, boolean leads) {
    /**
     * Returns a word for whether the node counts for a majority: "voting", "catching up" or
     * "unknown".
     */
    public String role() {
      return votes == null ? "unknown" : votes ? "voting" : "catching up";
    }
  }

  /** Reads the members of a group, ordered by id. */
  public List<GroupMember> read(Role role) throws InterruptedException {
    List<Node> nodes = config.nodes(role).reversed();
    Map<Node, ProbeResult> probes = client.probeAll(nodes, TIMEOUT);
    String leader =
        LeaderFinder.claimed(probes.values().stream()).map(NodeStatus::node).orElse(null);
    List<String> voting = voting(nodes, leader);
    List<GroupMember> members = new ArrayList<>();
    for (Node node : nodes) {
      members.add(
          new GroupMember(
              node.name(),
              node.id(),
              node.address(config.httpPort(node)),
              voting == null ? null : Boolean.valueOf(voting.contains(node.name())),
              probes.get(node) instanceof ProbeResult.Answered answer
                  ? answer.status().state()
                  : "down",
              node.name().equals(leader)));
    }
    return List.copyOf(members);
  }

  /**
   * Returns the names of the voting members, or null if no node reports them. It asks the leader
   * first, and then the other nodes until one answers.
   */
  private @Nullable List<String> voting(List<Node> nodes, @Nullable String leader)
      throws InterruptedException {
    List<Node> order = new ArrayList<>(nodes);
    order.sort(
        (one, other) -> Boolean.compare(other.name().equals(leader), one.name().equals(leader)));
    for (Node node : order) {
      try {
        List<String> members = client.ask(node, NodeCalls.MEMBERS.with(NOTHING), TIMEOUT).members();
        if (!members.isEmpty()) {
          return members;
        }
      } catch (IOException _) {
        // Try the next node. The member list already shows a node that does not answer as "down".
      }
    }
    return null;
  }
}
