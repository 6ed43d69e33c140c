package toystore.replica;

import static toystore.internal.call.Call.NOTHING;
import static toystore.internal.call.Call.Option.LEADER_ONLY;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import toystore.db.log.MemberRejoin;
import toystore.db.log.tls.PeerRole;
import toystore.internal.call.Call;
import toystore.internal.http.ApiException;
import toystore.internal.message.NodeStatus;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.cluster.MemberGroup;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Sends the requests with which this member rejoins its group to the other members, while this
 * member's own Raft log is not running.
 */
final class RejoinPeers implements ReplicaJoin.Peers {
  /**
   * The time limit for a question to another member. It is generous, because one missing answer
   * makes {@code toyctl heal} fail, and the first TLS handshake of a process can take seconds.
   */
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration FENCE_TIMEOUT = Duration.ofSeconds(10);

  private final StoreConfig config;
  private final Role role;
  private final NodeCaller caller;
  private final LeaderClient leader;

  RejoinPeers(StoreConfig config, Topology.Node self, NodeCaller caller) {
    this.config = config;
    this.role = self.role();
    this.caller = caller;
    this.leader =
        new LeaderClient(
            caller,
            config,
            config.nodes(self.role()).stream()
                .filter(node -> !node.name().equals(self.name()))
                .toList(),
            LeaderObserver.NONE);
  }

  /** A request to the leader to commit a no-op entry (an entry that changes no data). */
  record Fence() {}

  /**
   * The response to a {@link Fence} request.
   *
   * @param leader the name of the leader that committed the no-op entry
   * @param index the log index of the no-op entry
   */
  record Committed(String leader, long index) {}

  /**
   * Returns the call with which a member of a group asks the leader of that group to commit a no-op
   * entry.
   */
  static Call<Fence, Committed> call(Role group) {
    return Call.message(
        "/rejoin", Fence.class, Committed.class, PeerRole.valueOf(group.name()), LEADER_ONLY);
  }

  @Override
  public MemberRejoin.NoOpEntry commitNoOp() throws IOException {
    try {
      Committed committed = leader.ask(call(role).with(new Fence()), Deadline.in(FENCE_TIMEOUT));
      return new MemberRejoin.NoOpEntry(committed.leader(), committed.index());
    } catch (ApiException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public MemberRejoin.PeerStatus status(String member) throws IOException {
    NodeStatus status = ask(member, NodeCalls.STATUS);
    Long term = status.term();
    Long applied = status.appliedIndex();
    if (!status.node().equals(member)
        || !status.cluster().equals(config.cluster())
        || term == null
        || applied == null) {
      throw new IOException(
          "the node at "
              + config.url(config.node(member))
              + " is not "
              + member
              + " of this store");
    }
    return new MemberRejoin.PeerStatus(term, applied);
  }

  @Override
  public List<String> members(String member) throws IOException {
    return ask(member, NodeCalls.MEMBERS).members();
  }

  @Override
  public MemberGroup group(String member) throws IOException {
    return ask(member, NodeCalls.GROUP).requireFrom(config, config.node(member));
  }

  private <A> A ask(String member, Call<Call.Nothing, A> call) throws IOException {
    return new PeerReader(caller, () -> config)
        .ask(member, call.with(NOTHING), caller.patience().stretch(STATUS_TIMEOUT));
  }
}
