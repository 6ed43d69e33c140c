package toystore.lab.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.MemberList;
import toystore.db.raft.core.Raft;

/**
 * Makes random membership changes in a {@link RaftSimulation}. Leaders add and remove members at
 * any time. A member that does not know the group's member list asks the other members for it.
 */
final class SimulatedChanges {
  /**
   * A deliberate bug that all members have. Tests use it to show that the simulation detects the
   * bug.
   */
  enum Mistake {
    NONE,

    /** A leader begins a membership change before the previous change is committed. */
    TWO_CHANGES_AT_ONCE,

    /** A leader changes the membership before it has committed an entry of its own term. */
    CHANGES_BEFORE_OWN_COMMIT,

    /**
     * A candidate also wins with a majority of the old member list, which was valid before the last
     * membership change.
     */
    COUNTS_EARLIER_MAJORITY
  }

  /** The maximum number of committed entries that a new member may lack when it is added. */
  private static final int MAX_BEHIND = 3;

  private final List<SimulatedMember> members;
  private final Random random;
  private final SimulatedNetwork network;
  private final SimulatedReads reads;
  private final Mistake mistake;
  private int proposed;

  SimulatedChanges(
      List<SimulatedMember> members,
      List<Member> initial,
      Random random,
      SimulatedNetwork network,
      SimulatedReads reads,
      Mistake mistake) {
    this.members = members;
    this.random = random;
    this.network = network;
    this.reads = reads;
    this.mistake = mistake;
    for (SimulatedMember member : members) {
      member.startWith(
          initial.contains(member.member()) ? MemberHistory.of(initial) : MemberHistory.unknown());
    }
  }

  /**
   * Runs one random step, in which {@code leader} sometimes adds or removes a member. Returns
   * whether the leader's member list has changed.
   */
  boolean step(SimulatedMember leader, SimulatedMember other, long now) {
    MemberList before = leader.raft().members();
    if (leader.isLeader() && leader != other && random.nextInt(15) == 0) {
      change(leader.raft(), chooseMemberToChange(leader.raft(), other.member()), now);
    }
    boolean changed = !before.equals(leader.raft().members());
    if (random.nextInt(20) == 0) {
      learnMembers(other);
    }
    members.forEach(member -> member.adaptReads().forEach(reads::check));
    return changed;
  }

  /**
   * Chooses the member that the leader tries to add or remove. If the leader has a learner (a
   * future member that is still catching up), this method usually returns the learner, so that the
   * leader completes the addition. In all other cases, it returns {@code other}.
   */
  private Member chooseMemberToChange(Raft leader, Member other) {
    Member last = leader.followers().isEmpty() ? other : leader.followers().getLast();
    return leader.members().contains(last.name()) || random.nextInt(4) == 0 ? other : last;
  }

  private void change(Raft raft, Member changed, long now) {
    List<Member> next = new ArrayList<>(raft.members().members());
    boolean added = !next.removeIf(member -> member.name().equals(changed.name()));
    if (added) {
      next.add(changed);
      if (raft.followerProgress().matchIndex(changed.name()) < raft.commitIndex() - MAX_BEHIND) {
        raft.memberChanges().replicateToLearner(changed, now);
        return;
      }
    }
    if (next.isEmpty()) {
      return;
    }
    if (raft.memberChanges().refusalOfMembers(next) == null) {
      var _ = raft.memberChanges().proposeMembers(next, now);
      proposed++;
    } else if (allowsByMistake(raft)) {
      var _ = raft.memberChanges().appendMembers(next, now);
    }
  }

  private boolean allowsByMistake(Raft raft) {
    return switch (mistake) {
      case NONE, COUNTS_EARLIER_MAJORITY -> false;
      case TWO_CHANGES_AT_ONCE -> raft.commitIndex() >= raft.firstIndexOfTerm();
      case CHANGES_BEFORE_OWN_COMMIT -> raft.members().position().index() <= raft.commitIndex();
    };
  }

  /** Returns the number of membership changes that leaders have proposed. */
  int proposedCount() {
    return proposed;
  }

  boolean countsEarlierMajority(SimulatedMember candidate) {
    List<MemberList> lists = candidate.raft().memberChanges().memberHistory().lists();
    return mistake == Mistake.COUNTS_EARLIER_MAJORITY
        && lists.size() > 1
        && candidate.hasMajorityOf(lists.get(lists.size() - 2));
  }

  /** Makes each member that does not know the group's member list ask the other members for it. */
  void learnMembers() {
    members.forEach(this::learnMembers);
  }

  private void learnMembers(SimulatedMember member) {
    LogPosition unknown = member.raft().memberChanges().unknownMembersPosition();
    if (unknown == null) {
      return;
    }
    int incarnation = member.incarnation();
    for (SimulatedMember other : members) {
      if (other != member) {
        network.sendRequest(
            member,
            other,
            new SimulatedMessage.MembersRequest(),
            () -> {
              MemberHistory answer = other.raft().memberChanges().membersAsOf(unknown);
              if (answer != null) {
                network.sendResponse(
                    other,
                    member,
                    incarnation,
                    new SimulatedMessage.MembersResponse(),
                    () -> member.raft().memberChanges().membersLearned(unknown, answer));
              }
            });
      }
    }
  }
}
