package toystore.db.raft;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.log.tls.ProcessCertificate;
import toystore.db.log.watch.HungDiskDetector;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.core.ServingAbility;
import toystore.db.raft.log.LogScrubber;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.VoteFile;
import toystore.db.raft.transport.RaftClient;
import toystore.db.raft.transport.RaftServer;

/** Assembles the parts of a running member, starts them and closes them. */
final class RaftNode implements Closeable {
  private static final System.Logger LOG = System.getLogger(RaftNode.class.getName());

  /** How long another member may take to respond, in milliseconds. */
  private static final int TIMEOUT_MS = 1_000;

  private final LogSettings settings;
  private final RaftLog log;
  private final ListenerNotifier notifier;
  private final MemberState state;
  private final RaftClient client;
  private final RaftServer server;
  private final Applier applier;
  private final StateTransfer stateTransfer;
  private final CommandSubmitter submitter;
  private final ElectionCampaign campaign;
  private final ElectionTimer electionTimer;
  private final RaftRpcHandler rpcHandler;
  private final LeadershipTransfer leadershipTransfer;
  private final MembershipChange membershipChange;
  private final HungDiskDetector hungDiskDetector;
  private final LogScrubber scrubber;
  private final ServingAbility servingAbility;
  private final LinearizableReads reads;

  /**
   * Held while a thread handles an AppendEntries request, from the first check of the request until
   * the response is ready. This member therefore handles one AppendEntries request at a time.
   */
  private final ReentrantLock appendLock = new ReentrantLock();

  RaftNode(
      LogGroup group,
      VoteFile voteFile,
      PersistentState persistent,
      RaftLog log,
      LogSettings settings,
      ReplicatedState replicated,
      LogListener listener,
      Duration diskCheckTime) {
    this.settings = settings;
    this.log = log;
    this.notifier = new ListenerNotifier(listener);
    log.reportSyncTimes(listener::synced);
    ProcessCertificate certificate = settings.certificate();
    SSLContext tls = certificate == null ? null : certificate.context(certificate::hasSameRole);
    this.client = new RaftClient(group, TIMEOUT_MS, settings.patience(), this::memberHistory, tls);
    long recovered = replicated.recoveredPosition().index();
    this.state =
        new MemberState(
            group, voteFile, persistent, log, settings, recovered, notifier, new DecisionEffects());
    CommittedLog committed = new CommittedLog(state, log);
    this.applier = new Applier(state, committed, replicated, Math.max(recovered, -1), settings);
    this.stateTransfer = new StateTransfer(state, replicated, client, this::stateInstalled);
    this.submitter = new CommandSubmitter(state, log, applier);
    this.campaign = new ElectionCampaign(state, client, submitter, settings);
    this.reads = new LinearizableReads(state, client, applier);
    this.servingAbility = new ServingAbility(settings.caughtUpFor().toNanos(), listener::serves);
    this.rpcHandler =
        new RaftRpcHandler(
            state,
            log,
            applier,
            stateTransfer,
            campaign,
            servingAbility,
            settings.patience(),
            appendLock);
    this.electionTimer = new ElectionTimer(state, campaign, rpcHandler, settings);
    this.membershipChange = new MembershipChange(state, log, submitter, settings);
    this.leadershipTransfer = new LeadershipTransfer(state, log, client);
    this.hungDiskDetector =
        new HungDiskDetector(
            new MemberWrites(),
            diskCheckTime,
            settings.patience(),
            () -> state.fail(HungDiskDetector.FAILURE, null));
    this.scrubber =
        new LogScrubber(
            log, LogScrubber.INTERVAL, e -> state.fail("the Raft log is damaged on the disk", e));
    this.server = new RaftServer(group, rpcHandler, tls);
  }

  /**
   * Lets the {@link HungDiskDetector} check whether this member's writes and syncs finish. A
   * writing thread holds the lock in {@link MemberState}, and a syncing thread holds the sync lock
   * of the {@link RaftLog}. So the writes and syncs in progress have finished once both locks can
   * be taken.
   */
  private final class MemberWrites implements HungDiskDetector.LogWrites {
    @Override
    public boolean endWithin(Duration time) throws InterruptedException {
      return state.isFreeWithin(time) && log.isFreeWithin(time);
    }

    @Override
    public long syncedIndex() {
      return log.syncedIndex();
    }
  }

  /** Tells the other parts of this member what {@link MemberState} has decided. */
  private final class DecisionEffects implements MemberState.Effects {
    @Override
    public LeaderState becomeLeader() {
      return new LeaderState(state, notifier, log, applier, client, settings);
    }

    @Override
    public void leaderChanged(String leader, long term) {
      notifier.leaderChanged(leader, term);
      stateTransfer.cancelUnlessFrom(leader);
      reads.leaderChanged();
    }

    @Override
    public void electionDue() {
      electionTimer.wake();
    }
  }

  private MemberHistory memberHistory() {
    return rpcHandler.members();
  }

  private void stateInstalled(LogPosition position) {
    rpcHandler.stateInstalled(position);
  }

  /** Starts to take part in the group. */
  void start() throws IOException {
    server.start();
    electionTimer.start();
    hungDiskDetector.start();
    scrubber.start();
  }

  /**
   * Appends a command to the Raft log if this member leads; see {@link CommandSubmitter#submit}.
   */
  CompletableFuture<ReplicatedLog.Applied> submit(byte[] command) {
    return submit(command, ReplicatedLog.ANY_TERM);
  }

  CompletableFuture<ReplicatedLog.Applied> submit(byte[] command, long term) {
    return submitter.submit(command, term);
  }

  /**
   * Returns whether the files with this member's vote and newest entries still exist; see {@link
   * ReplicatedLog#hasFiles}.
   */
  boolean hasFiles() {
    return new VoteFile(log.directory()).exists() && log.hasLastSegment();
  }

  /**
   * Returns a future that completes when this member has applied every entry that was committed
   * before this call; see {@link ReplicatedLog#barrier}.
   */
  CompletableFuture<Void> barrier() {
    return reads.barrier();
  }

  /**
   * Asks a follower whether it would accept leadership. Returns false if the follower does not
   * respond.
   */
  boolean acceptsLeadership(Member follower) {
    try {
      return client.mayLead(follower);
    } catch (IOException e) {
      LOG.log(Level.DEBUG, follower.name() + " does not say whether it accepts leadership", e);
      return false;
    }
  }

  ServingAbility servingAbility() {
    return servingAbility;
  }

  /** Transfers leadership if this member leads; see {@link LeadershipTransfer#run}. */
  void transferLeadership(Member follower, long waitNanos) throws IOException {
    LeaderState leader = state.leaderState();
    if (leader != null) {
      leadershipTransfer.run(leader, follower, waitNanos);
    }
  }

  MembershipChange membershipChange() {
    return membershipChange;
  }

  /**
   * Returns the voting members of the group, or an empty list if this member does not know who they
   * are.
   */
  List<Member> members() {
    return state.members();
  }

  @Nullable Member otherMember(@Nullable String name) {
    return state.otherMember(name);
  }

  /**
   * Asks the other members for the group's member list, if this member does not know the list; see
   * {@link StateTransfer#learnMembers}.
   */
  void learnMembers() {
    stateTransfer.learnMembers();
  }

  ElectionCampaign campaign() {
    return campaign;
  }

  /** Returns whether this member leads and is ready to accept commands. */
  boolean leads() {
    return state.leads();
  }

  GroupView view() {
    return state.view();
  }

  long appliedIndex() {
    return applier.appliedIndex();
  }

  String name() {
    return state.name();
  }

  /** Stops taking part in the group, applies the committed entries and closes the log. */
  @Override
  public void close() throws IOException {
    hungDiskDetector.close();
    scrubber.close();
    electionTimer.close();
    state.close();
    client.close();
    try {
      server.close();
    } finally {
      stateTransfer.close();
      applier.close();
      notifier.close();
      closeLog();
    }
  }

  private void closeLog() throws IOException {
    appendLock.lock();
    try {
      state.closeLog(log);
    } finally {
      appendLock.unlock();
    }
  }
}
