package toystore.replica;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import toystore.db.log.GroupMembership;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.internal.http.ApiException;
import toystore.internal.message.GroupMembers;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.ConfigException;
import toystore.settings.NodeChanges;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * The routes that list the members of this node's group, and that let an operator add or remove
 * members and move leadership.
 */
record MemberRoutes(Node node, ReplicatedLog log, LeadershipDecline decline) {
  private static final System.Logger LOG = System.getLogger(MemberRoutes.class.getName());

  /**
   * The time limit for adding or removing a member. If it is exceeded, the client repeats its
   * request.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration MAX_DECLINE = Duration.ofHours(1);

  NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(NodeCalls.NODE_CHANGES, _ -> node.config().topology().changes())
        .serve(NodeCalls.LEARN_NODE_CHANGES, this::learn)
        .serve(NodeCalls.MEMBERS, _ -> new GroupMembers(log.membership().names()))
        .serve(NodeCalls.CHANGE_MEMBERS, this::change)
        .serve(NodeCalls.DECLINE_LEADERSHIP, this::declineLeadership);
  }

  private NodeChanges learn(NodeChanges changes) throws IOException {
    try {
      node.learn(changes);
    } catch (ConfigException e) {
      throw new ApiException(409, String.valueOf(e.getMessage()), e);
    }
    return node.config().topology().changes();
  }

  /**
   * Adds or removes one member, and returns the resulting members. Repeating a request that has
   * already succeeded has no effect.
   */
  private GroupMembers change(NodeCalls.MemberChange change) {
    String added = change.add();
    String removed = change.remove();
    if ((added == null) == (removed == null)) {
      throw ApiException.badRequest("either add or remove must name a node");
    }
    GroupMembership membership = log.membership();
    try {
      if (removed != null) {
        LOG.log(Level.INFO, "an operator removes {0} from the group", removed);
        membership.removeMember(removed, TIMEOUT);
      } else if (added != null) {
        Member member = known(added);
        LOG.log(Level.INFO, "an operator adds {0} to the group", added);
        membership.addMember(member, TIMEOUT);
      }
    } catch (IOException e) {
      throw new ApiException(409, String.valueOf(e.getMessage()), e);
    }
    return new GroupMembers(membership.names());
  }

  private String[] declineLeadership(NodeCalls.Decline request) {
    long seconds = request.declines();
    if (seconds < 0) {
      throw ApiException.badRequest("declines must be a number of seconds");
    }
    String leader = request.leader();
    if (leader != null
        && node.config().nodes(node.self().role()).stream()
            .noneMatch(member -> member.name().equals(leader))) {
      throw ApiException.badRequest("leader must be a member of the group of " + node.name());
    }
    LOG.log(
        Level.INFO,
        "an operator asked {0} to {1} leadership",
        node.name(),
        seconds > 0 ? "decline" : "accept");
    decline.set(Duration.ofSeconds(Math.min(seconds, MAX_DECLINE.toSeconds())), leader);
    return new String[0];
  }

  private Member known(String name) throws IOException {
    StoreConfig config = node.config();
    for (Topology.Node known : config.nodes(node.self().role())) {
      if (known.name().equals(name)) {
        return ReplicaGroup.member(config, known);
      }
    }
    throw new IOException("the settings of " + node.name() + " do not name " + name + " yet");
  }
}
