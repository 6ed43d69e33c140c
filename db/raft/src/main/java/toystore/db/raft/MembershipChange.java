package toystore.db.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import toystore.db.log.GroupMembership;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.db.raft.core.FollowerProgress;
import toystore.db.raft.core.Raft;
import toystore.db.raft.log.RaftLog;

/**
 * Adds a member to the group or removes one, while this member leads (Ongaro's thesis §4.1 to
 * §4.3). The class {@code Raft} decides whether a change is safe.
 */
final class MembershipChange implements GroupMembership {
  private final MemberState member;
  private final Raft raft;
  private final RaftLog log;
  private final CommandSubmitter submitter;
  private final long roundNanos;

  /** Held during a membership change, so that only one change runs at a time. */
  private final ReentrantLock changing = new ReentrantLock();

  MembershipChange(
      MemberState member, RaftLog log, CommandSubmitter submitter, LogSettings settings) {
    this.member = member;
    this.raft = member.raft();
    this.log = log;
    this.submitter = submitter;
    this.roundNanos = settings.electionTimeoutMin().toNanos();
  }

  @Override
  public List<String> names() {
    return member.members().stream().map(Member::name).toList();
  }

  @Override
  public void addMember(Member added, Duration timeout) throws IOException {
    change(
        timeout,
        (leader, deadline) -> {
          List<Member> members = new ArrayList<>(member.members());
          if (Member.named(added.name(), members) != null) {
            commitCurrentMembers(leader, deadline);
            return;
          }
          members.add(added);
          replicateToLearner(leader, added);
          try {
            awaitCaughtUp(leader, added.name(), deadline);
            commit(leader, members, deadline);
          } finally {
            replicateToLearner(leader, null);
          }
        });
  }

  @Override
  public void removeMember(String name, Duration timeout) throws IOException {
    change(
        timeout,
        (leader, deadline) -> {
          GroupMembership.requireRemovable(name, member.name(), names());
          List<Member> members = member.members();
          List<Member> others = members.stream().filter(m -> !m.name().equals(name)).toList();
          if (others.size() == members.size()) {
            commitCurrentMembers(leader, deadline);
            return;
          }
          awaitMajority(leader, name, others, deadline);
          commit(leader, others, deadline);
        });
  }

  /** One membership change. It must finish or fail by the given deadline. */
  private interface Change {
    void make(LeaderState leader, long deadline) throws IOException;
  }

  /**
   * Makes a membership change. If another thread is making a change, waits for that change to end
   * first.
   */
  private void change(Duration timeout, Change change) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      if (!changing.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new IOException("another change of the members has not ended in time");
      }
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
    try {
      change.make(requireLeader(), deadline);
    } finally {
      changing.unlock();
    }
  }

  private LeaderState requireLeader() throws IOException {
    LeaderState leader = member.leaderState();
    if (leader == null || !leader.isReady()) {
      throw notLeading();
    }
    return leader;
  }

  private IOException notLeading() {
    return new IOException(member.name() + " does not lead");
  }

  private void replicateToLearner(LeaderState leader, @Nullable Member learner) {
    member.update(() -> {
      if (!leader.isEnded()) {
        raft.memberChanges().replicateToLearner(learner, System.nanoTime());
        leader.followersChanged();
      }
    });
  }

  /**
   * Waits until a new member has nearly all entries. If the member were added earlier, the group
   * might be unable to commit entries until the member has caught up.
   *
   * <p>The wait proceeds in rounds. A round ends when the new member has all entries that were in
   * the leader's log when the round began. The member has caught up once a round takes less than an
   * election timeout (thesis §4.2.1).
   */
  private void awaitCaughtUp(LeaderState leader, String name, long deadline) throws IOException {
    long roundStart;
    do {
      roundStart = System.nanoTime();
      long target = log.lastIndex();
      while (member.read(() -> leader.isEnded() ? -1 : raft.followerProgress().matchIndex(name))
          < target) {
        if (leader.isEnded() || System.nanoTime() - deadline > 0) {
          throw new IOException(
              name
                  + " was not added: "
                  + (leader.isEnded()
                      ? member.name() + " no longer leads"
                      : "it has not caught up in time"));
        }
        pause();
      }
    } while (System.nanoTime() - roundStart > roundNanos);
  }

  /**
   * Waits until a majority of the members that will remain after a removal respond and have nearly
   * all entries. Otherwise, the group might be unable to commit entries after the removal.
   */
  private void awaitMajority(LeaderState leader, String removed, List<Member> others, long deadline)
      throws IOException {
    long target = log.lastIndex();
    while (2 * member.read(() -> countUpToDate(others, target)) <= others.size()) {
      if (leader.isEnded() || System.nanoTime() - deadline > 0) {
        throw new IOException(
            removed
                + " was not removed: "
                + (leader.isEnded()
                    ? member.name() + " no longer leads"
                    : "no majority of the other members responds and has all entries"));
      }
      pause();
    }
  }

  private static void pause() throws IOException {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    // Fail on an interrupt. parkNanos returns at once on an interrupted thread, so the caller's
    // loop would spin.
    if (Thread.interrupted()) {
      throw interrupted(new InterruptedException());
    }
  }

  private long countUpToDate(List<Member> members, long target) {
    long now = System.nanoTime();
    FollowerProgress followers = raft.followerProgress();
    return members.stream()
        .map(Member::name)
        .filter(name ->
            name.equals(member.name())
                || (followers.matchIndex(name) >= target
                    && followers.nanosSinceResponse(name, now) <= roundNanos))
        .count();
  }

  /**
   * Makes sure that the current member list is committed, by committing a no-op entry in this
   * leader's term. That also commits the earlier entry that contains the list. Until then, another
   * leader could remove that entry from the log.
   */
  private void commitCurrentMembers(LeaderState leader, long deadline) throws IOException {
    CompletableFuture<ReplicatedLog.Applied> noOp = member.propose(leader, new byte[0]);
    if (noOp == null) {
      throw notLeading();
    }
    await(leader, noOp, deadline);
  }

  private void commit(LeaderState leader, List<Member> members, long deadline) throws IOException {
    CompletableFuture<ReplicatedLog.Applied> change =
        member.decide(() -> leader.proposeMembers(members));
    await(leader, change, deadline);
  }

  private void await(
      LeaderState leader, CompletableFuture<ReplicatedLog.Applied> change, long deadline)
      throws IOException {
    submitter.replicate(leader);
    try {
      var _ = change.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException refused ? refused : indeterminate(e);
    } catch (TimeoutException e) {
      throw indeterminate(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static IOException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new IOException("interrupted while the members change", cause);
  }

  private static IOException indeterminate(Exception cause) {
    return new IOException("the change of the members may or may not be committed", cause);
  }
}
