package toystore.db.raft;

import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.log.patience.Patience;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.db.raft.core.ServingAbility;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.transport.CommitIndexResponse;
import toystore.db.raft.transport.InstallState;
import toystore.db.raft.transport.RpcHandler;
import toystore.db.raft.transport.TimeoutNow;

/**
 * Handles the requests of other members. An {@link InstallState} request can make this member
 * install a state: it then fetches the leader's data instead of applying log entries ({@link
 * StateTransfer}).
 */
final class RaftRpcHandler implements RpcHandler {
  private static final System.Logger LOG = System.getLogger(RaftRpcHandler.class.getName());

  /**
   * How long this leader waits for a majority to confirm its leadership when a follower has asked
   * for the commit index.
   */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(1);

  private final MemberState member;
  private final Raft raft;
  private final RaftLog log;
  private final Applier applier;
  private final StateTransfer stateTransfer;
  private final ElectionCampaign campaign;
  private final ServingAbility servingAbility;
  private final Patience patience;

  /**
   * The lock that is held while a leader's entries are appended and synced, and while the log is
   * closed. It is also held in {@link #stateInstalled}, which may empty the log.
   */
  private final ReentrantLock appendLock;

  /**
   * A callback that tells the leader that this member is alive but still busy. It is set while this
   * member writes the leader's entries, and is null otherwise.
   */
  private volatile @Nullable Runnable busyReport;

  /**
   * A callback like {@link #busyReport}. It is set while the thread that reads the leader's
   * connection applies entries, because the leader's requests stay unread during that time. It is
   * null otherwise.
   */
  private volatile @Nullable Runnable applyingReport;

  RaftRpcHandler(
      MemberState member,
      RaftLog log,
      Applier applier,
      StateTransfer stateTransfer,
      ElectionCampaign campaign,
      ServingAbility servingAbility,
      Patience patience,
      ReentrantLock appendLock) {
    this.patience = patience;
    this.member = member;
    this.raft = member.raft();
    this.log = log;
    this.applier = applier;
    this.stateTransfer = stateTransfer;
    this.campaign = campaign;
    this.servingAbility = servingAbility;
    this.appendLock = appendLock;
  }

  @Override
  public AppendEntriesResponse handleAppendEntries(AppendEntries request, Runnable reportBusy) {
    member.gaps().fromLeader(request.leader(), request.term(), System.nanoTime());
    appendLock.lock();
    try {
      busyReport = reportBusy;
      AppendEntriesResponse response =
          member.decide(
              () -> member.requireUsable().handleAppendEntries(request, System.nanoTime()));
      var _ = log.sync();
      return member.decide(() -> {
        if (isFromLeader(request.leader(), request.term())) {
          raft.postponeElection(System.nanoTime());
        }
        return member.requireUsable().confirmDurable(request, response, log.syncedIndex());
      });
    } catch (UncheckedIOException e) {
      member.fail(e);
      throw e;
    } finally {
      busyReport = null;
      appendLock.unlock();
    }
  }

  /**
   * Tells the leader that this member is alive but busy, if this member is currently writing or
   * applying the leader's entries.
   *
   * @return whether this member is busy
   */
  boolean reportIfBusy() {
    Runnable writing = busyReport;
    Runnable report = writing != null ? writing : applyingReport;
    if (report == null) {
      return false;
    }
    report.run();
    return true;
  }

  @Override
  public void appendEntriesResponseSent(Runnable reportBusy) {
    applyingReport = reportBusy;
    try {
      applier.applyCommitted();
    } finally {
      applyingReport = null;
    }
  }

  @Override
  public AppendEntriesResponse handleInstallState(InstallState request) {
    return member.decide(() -> {
      boolean needsState =
          member
              .requireUsable()
              .handleInstallState(
                  request.leader(), request.term(), request.firstIndex(), System.nanoTime());
      if (needsState) {
        stateTransfer.startFrom(request.leader());
      }
      return new AppendEntriesResponse(raft.term(), false, raft.commitIndex());
    });
  }

  /**
   * Makes this member continue with the entry after this position. The caller has already installed
   * a state: the state machine durably contains the changes of all entries up to this position.
   */
  void stateInstalled(LogPosition position) {
    appendLock.lock();
    try {
      member.update(() -> {
        member.requireUsable().stateInstalled(position, System.nanoTime());
        applier.stateInstalled(position.index());
      });
    } catch (UncheckedIOException e) {
      LOG.log(Level.WARNING, "a state was installed after this member had stopped", e);
    } finally {
      appendLock.unlock();
    }
    applier.applyCommitted();
    applier.completeWaits();
  }

  @Override
  public RequestVoteResponse handleRequestVote(RequestVote request) {
    return member.decide(
        () -> member.requireUsable().handleRequestVote(request, System.nanoTime()));
  }

  /**
   * Returns whether {@code term} is this member's current term and the sender is its leader. The
   * caller must hold the lock in {@link MemberState}.
   */
  private boolean isFromLeader(String sender, long term) {
    return raft.term() == term && sender.equals(raft.leader());
  }

  @Override
  public boolean mayLead() {
    return servingAbility.acceptsLeadership(System.nanoTime());
  }

  @Override
  public void handleTimeoutNow(TimeoutNow request) {
    if (mayLead() && member.read(() -> isFromLeader(request.leader(), request.term()))) {
      campaign.runWithoutPreVote();
    }
  }

  @Override
  public CommitIndexResponse handleCommitIndexRequest(String follower) {
    LeaderState leader = member.leaderState();
    if (leader != null) {
      try {
        long commitIndex =
            leader
                .commitIndexForFollower(follower)
                .get(CONFIRMATION_TIMEOUT.toNanos() + patience.extraNanos(), TimeUnit.NANOSECONDS);
        return new CommitIndexResponse(leader.term(), true, commitIndex);
      } catch (ExecutionException | TimeoutException e) {
        LOG.log(Level.DEBUG, "no majority confirms that this member leads", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return member.read(() -> new CommitIndexResponse(raft.term(), false, raft.commitIndex()));
  }

  @Override
  public MemberHistory members() {
    return member.read(raft.memberChanges()::memberHistory);
  }

  @Override
  public List<Member> knownMembers() {
    return member.read(raft.memberChanges()::knownMembers);
  }

  @Override
  public void introduce(Member sender) {
    member.update(() -> raft.memberChanges().introduce(sender));
  }

  @Override
  public @Nullable MemberHistory membersAsOf(LogPosition committed) {
    return member.read(() -> raft.memberChanges().membersAsOf(committed));
  }
}
