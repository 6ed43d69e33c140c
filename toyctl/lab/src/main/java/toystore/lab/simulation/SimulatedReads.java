package toystore.lab.simulation;

import java.util.List;
import java.util.Objects;

/**
 * Makes linearizable reads (Raft's ReadIndex) in a simulation, and checks them. The read index of
 * each read must be at least the index of the last entry that was committed before the read began.
 */
final class SimulatedReads {
  /**
   * A read that waits until a majority has confirmed that the leader still leads.
   *
   * @param committedBefore index of the last entry that was committed when the read began
   */
  record Read(long readIndex, long committedBefore) {}

  private final List<SimulatedMember> members;
  private final SimulatedNetwork network;
  private final SafetyChecker safety;
  private final RaftSimulation.Mistake mistake;

  SimulatedReads(
      List<SimulatedMember> members,
      SimulatedNetwork network,
      SafetyChecker safety,
      RaftSimulation.Mistake mistake) {
    this.members = members;
    this.network = network;
    this.safety = safety;
    this.mistake = mistake;
  }

  /** Starts a read on this member. A follower asks its leader for the commit index. */
  void start(SimulatedMember member) {
    long committedBefore = safety.lastCommitted();
    if (member.isLeader()) {
      startOnLeader(member, committedBefore);
      return;
    }
    long term = member.raft().term();
    for (SimulatedMember leader : members) {
      if (Objects.equals(member.raft().leader(), leader.name())) {
        network.sendRequest(
            member,
            leader,
            new SimulatedMessage.CommitIndexRequest(),
            () -> answer(leader, member, term, committedBefore));
      }
    }
  }

  private void answer(
      SimulatedMember leader, SimulatedMember follower, long followerTerm, long committedBefore) {
    boolean enough =
        leader.reads().isMajorityWith(follower.name())
            || mistake == RaftSimulation.Mistake.TRUSTS_ONE_FOLLOWER;
    if (!enough) {
      startOnLeader(leader, committedBefore);
    } else if (mayRead(leader) && leader.raft().term() == followerTerm) {
      check(new Read(leader.raft().commitIndex(), committedBefore));
    }
  }

  private void startOnLeader(SimulatedMember leader, long committedBefore) {
    if (mayRead(leader)) {
      Read read = new Read(leader.raft().commitIndex(), committedBefore);
      leader.reads().start(read).forEach(this::check);
    }
  }

  private boolean mayRead(SimulatedMember leader) {
    return leader.isLeader()
        && (leader.raft().commitIndex() >= leader.raft().firstIndexOfTerm()
            || mistake == RaftSimulation.Mistake.READS_BEFORE_OWN_COMMIT);
  }

  /**
   * Handles an AppendEntries response that a follower has sent in the leader's term, and checks the
   * reads that this response completes.
   *
   * <p>Each read starts a numbered round, which ends when a majority has responded to the leader. A
   * response counts toward a round only if the leader sent the corresponding request after the
   * round began.
   *
   * @param round the number of the leader's latest round at the time when the leader sent the
   *     request
   */
  void handleResponse(SimulatedMember leader, SimulatedMember follower, long round) {
    long counted =
        mistake == RaftSimulation.Mistake.COUNTS_EARLIER_REQUESTS ? leader.reads().latest() : round;
    leader.reads().handleResponse(follower.name(), counted).forEach(this::check);
  }

  void check(Read read) {
    safety.require(
        read.readIndex() >= read.committedBefore(),
        () -> "a read misses entries that were committed before it began: " + read);
  }
}
