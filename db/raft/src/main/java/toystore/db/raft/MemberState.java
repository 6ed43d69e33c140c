package toystore.db.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.patience.MessageGaps;
import toystore.db.raft.core.ElectionTimeout;
import toystore.db.raft.core.MemberList;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.core.Raft;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.VoteFile;

/**
 * The protocol state of a member: its {@link Raft} object, which a lock protects, and a {@link
 * LeaderState} while the member leads. This class also records whether the member has failed or was
 * closed.
 *
 * <p>A <i>decision</i> is a call to the {@code Raft} object that may change it. A thread holds the
 * lock while it makes a decision or writes to the Raft log. No thread holds the lock while it syncs
 * appended entries, sends messages or applies entries. A thread that holds this lock takes no other
 * lock of this package, except the lock of the Raft log.
 */
final class MemberState {
  /**
   * Callbacks that tell the other parts of the member about the effects of a decision. They are
   * called with the lock held, so they must not block.
   */
  interface Effects {
    /** Creates the state of a new leader. The caller then calls {@link LeaderState#start} on it. */
    LeaderState becomeLeader();

    void leaderChanged(String leader, long term);

    /** Called when the election timeout may have passed. */
    void electionDue();
  }

  private static final System.Logger LOG = System.getLogger(MemberState.class.getName());

  private final String name;
  private final Raft raft;
  private final ListenerNotifier notifier;
  private final Effects effects;
  private final MessageGaps gaps;
  private final ReentrantLock lock = new ReentrantLock();

  /** The leader's state while this member leads, and null otherwise. */
  private volatile @Nullable LeaderState leaderState;

  private @Nullable String knownLeader;
  private MemberList knownMembers;
  private final AtomicBoolean failed = new AtomicBoolean();
  private volatile boolean closed;

  /**
   * Creates the state of a member that has not started.
   *
   * @param appliedIndex index of the last entry whose changes the state machine contains
   */
  MemberState(
      LogGroup group,
      VoteFile voteFile,
      PersistentState persistent,
      RaftLog log,
      LogSettings settings,
      long appliedIndex,
      ListenerNotifier notifier,
      Effects effects) {
    this.name = group.self().name();
    this.notifier = notifier;
    this.effects = effects;
    this.gaps = new MessageGaps(settings.patience(), settings.electionTimeoutMin());
    long firstTimeout = group.members().size() == 1 ? 0 : settings.firstElectionTimeout().toNanos();
    this.raft =
        new Raft(
            group.self(),
            group.members(),
            log,
            persistent,
            changed -> write(voteFile, changed),
            electionTimeout(settings),
            appliedIndex,
            System.nanoTime() + firstTimeout);
    this.knownMembers = raft.members();
  }

  private static ElectionTimeout electionTimeout(LogSettings settings) {
    long min = settings.electionTimeoutMin().toNanos();
    long max = settings.electionTimeoutMax().toNanos();
    return new ElectionTimeout(
        () -> min + settings.patience().extraNanos(),
        () -> ThreadLocalRandom.current().nextLong(min, max + 1));
  }

  private void write(VoteFile voteFile, PersistentState persistent) {
    requireOpen();
    voteFile.write(persistent);
  }

  /**
   * Throws if this member is closed. A closed member must not use its files, because a new instance
   * of the member may already be using them.
   */
  private void requireOpen() {
    if (closed) {
      throw new UncheckedIOException(new IOException("this member is closed"));
    }
  }

  /**
   * Returns the observer that measures the gaps between messages in order to detect slow machines.
   * Callers must report to it each message that this member receives from its leader or, as the
   * leader, from a follower.
   */
  MessageGaps gaps() {
    return gaps;
  }

  String name() {
    return name;
  }

  /**
   * Returns the Raft protocol object. Call its methods only within {@link #decide}, {@link #update}
   * or {@link #read}, which hold the lock.
   */
  Raft raft() {
    return raft;
  }

  /**
   * Runs a decision under the lock, and returns its result. If the decision has changed this
   * member's role, the leader or the members of the group, this method also updates the {@link
   * LeaderState} and calls the {@link Effects}.
   */
  <T extends @Nullable Object> T decide(Supplier<T> decision) {
    lock.lock();
    try {
      T decided = decision.get();
      handleRoleChange();
      return decided;
    } catch (UncheckedIOException e) {
      fail(e);
      throw e;
    } finally {
      lock.unlock();
    }
  }

  /** Like {@link #decide}, but for a decision without a result. */
  void update(Runnable decision) {
    var _ =
        decide(() -> {
          decision.run();
          return raft;
        });
  }

  /** Runs an action under the lock. The action must not change the role or the leader. */
  <T extends @Nullable Object> T read(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  /** Whether the lock becomes free within this time. */
  boolean isFreeWithin(Duration time) throws InterruptedException {
    if (!lock.tryLock(time.toNanos(), TimeUnit.NANOSECONDS)) {
      return false;
    }
    lock.unlock();
    return true;
  }

  private void handleRoleChange() {
    LeaderState current = leaderState;
    boolean leads = raft.role() == Raft.Role.LEADER;
    if (current != null && (!leads || raft.term() != current.term())) {
      endLeadership(current);
      current = null;
    }
    if (leads && current == null && !closed) {
      LeaderState started = effects.becomeLeader();
      leaderState = started;
      started.start();
    }
    if (haveMembersChanged()) {
      membersChanged(raft.members());
    }
    String leader = raft.leader();
    if (leader != null && !leader.equals(knownLeader)) {
      effects.leaderChanged(leader, raft.term());
    }
    knownLeader = leader;
    if (raft.electionDeadline() - System.nanoTime() <= 0) {
      effects.electionDue();
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean haveMembersChanged() {
    // Comparing references is enough, because each change creates a new list. It is also cheap,
    // which matters because this check runs after every decision.
    return raft.members() != knownMembers;
  }

  private void membersChanged(MemberList members) {
    knownMembers = members;
    LOG.log(
        Level.INFO,
        "{0}: the members of the group are now {1}",
        name,
        members.isKnown() ? members.describe() : "unknown, until the leader names them");
    LeaderState current = leaderState;
    if (current != null) {
      current.followersChanged();
    }
  }

  private void endLeadership(LeaderState current) {
    leaderState = null;
    current.end();
  }

  /**
   * Appends a command to the Raft log if this leader accepts it.
   *
   * @return a future that completes when the entry is applied, or null if this leader does not
   *     accept the command
   * @throws UncheckedIOException if the log cannot be written; this member is then marked as failed
   */
  @Nullable CompletableFuture<ReplicatedLog.Applied> propose(LeaderState leader, byte[] command) {
    lock.lock();
    try {
      return isUsable() ? leader.propose(command) : null;
    } catch (UncheckedIOException e) {
      fail(e);
      throw e;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Marks this member as failed, with the message and the cause of this exception. A failed member
   * sends no further acknowledgements.
   */
  void fail(UncheckedIOException e) {
    fail(String.valueOf(e.getMessage()), e.getCause());
  }

  /**
   * Marks this member as failed, and reports the failure as fatal. A failed member sends no further
   * acknowledgements.
   */
  void fail(String what, @Nullable Throwable cause) {
    if (closed || !failed.compareAndSet(false, true)) {
      return;
    }
    notifier.fatal(what, cause);
    lock.lock();
    try {
      LeaderState current = leaderState;
      if (current != null) {
        current.failPending();
      }
    } finally {
      lock.unlock();
    }
  }

  boolean isFailed() {
    return failed.get();
  }

  boolean isUsable() {
    return !failed.get() && !closed;
  }

  /**
   * Checks that this member is still usable, and returns the Raft protocol object. Call this method
   * before a decision on which another member will rely, such as a vote or an acknowledgement.
   *
   * @throws UncheckedIOException if this member is closed or has failed
   */
  Raft requireUsable() {
    requireOpen();
    if (failed.get()) {
      throw new UncheckedIOException(new IOException("this member has failed"));
    }
    return raft;
  }

  /**
   * Returns the voting members of the group, or an empty list if this member does not know who they
   * are.
   */
  List<Member> members() {
    return read(() -> raft.members().members());
  }

  /** The other member with this name, or null if there is none. */
  @Nullable Member otherMember(@Nullable String other) {
    return Member.named(other, read(raft.memberChanges()::knownMembers));
  }

  @Nullable LeaderState leaderState() {
    return leaderState;
  }

  /** Returns whether this member leads and is ready to accept commands. */
  boolean leads() {
    LeaderState current = leaderState;
    return current != null && current.isReady();
  }

  GroupView view() {
    return read(() -> {
      LeaderState current = leaderState;
      return new GroupView(
          raft.role(),
          raft.term(),
          raft.leader(),
          raft.lastLog(),
          raft.commitIndex(),
          raft.firstIndexOfTerm(),
          leaderSilentMs(),
          current == null ? Map.of() : current.followers());
    });
  }

  private @Nullable Long leaderSilentMs() {
    long silentNanos = raft.nanosSinceLeaderContact(System.nanoTime());
    return silentNanos < 0 ? null : TimeUnit.NANOSECONDS.toMillis(silentNanos);
  }

  /**
   * Makes this member step down permanently. Afterwards, this object cannot change the files of the
   * member.
   */
  void close() {
    lock.lock();
    try {
      long now = System.nanoTime();
      raft.stepDown(now, now + Long.MAX_VALUE / 2);
      closed = true;
      LeaderState current = leaderState;
      if (current != null) {
        endLeadership(current);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Closes the log under the lock, because each thread that writes to the log holds this lock. */
  void closeLog(RaftLog log) throws IOException {
    lock.lock();
    try {
      if (failed.get()) {
        log.closeAfterFailure();
      } else {
        log.close();
      }
    } finally {
      lock.unlock();
    }
  }
}
