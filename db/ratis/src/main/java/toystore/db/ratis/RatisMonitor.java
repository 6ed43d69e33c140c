package toystore.db.ratis;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.GroupContact;
import toystore.db.log.LeadershipTransferPolicy;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogSettings;
import toystore.db.log.LogStorageException;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.patience.Patience;
import toystore.db.log.threads.PeriodicTask;
import toystore.db.log.watch.CommitStallDetector;

/**
 * Checks this member regularly. Transfers leadership to the member with the highest priority. Halts
 * the process if Ratis has stopped, or if this member leads but fails to commit its commands.
 *
 * <p>Ratis stores a priority for each member in the configuration of the group. The priority is
 * normally the id of the member. It is 0 while the member should not lead: if it is not answering
 * clients, if it cannot reach a service that a leader needs, or if it declines leadership. Ratis
 * also transfers leadership by priority on its own, but only while no commands are submitted.
 */
final class RatisMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RatisMonitor.class.getName());
  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** A follower counts as alive if it has responded within this time. */
  private static final long ALIVE_MS = 1_000;

  private static final Duration TRANSFER = Duration.ofSeconds(1);
  private static final Comparator<RaftPeer> BY_PRIORITY =
      Comparator.comparingInt(RaftPeer::getPriority);

  private final Member self;

  /**
   * The numeric id of each member, by name. The ids come from the settings, because Ratis stores
   * only priorities. If a member is not in the settings, this monitor uses the highest priority
   * that it has ever seen for that member as the id.
   */
  private final Map<String, Integer> ids = new HashMap<>();

  private final RaftServer server;
  private final RaftGroupId group;
  private final LeaderCalls leaderCalls;
  private final PeerMonitor peerMonitor;
  private final LogListener listener;
  private final LeadershipTransferPolicy transferPolicy;
  private final ServingPriority priority;
  private final Patience patience;
  private final CommitStallDetector stallDetector;
  private final ClientId client = ClientId.randomId();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("ratis-monitor").factory());

  /**
   * The last priority that this member has requested for itself and that a leader has accepted, or
   * -1 if there is none yet.
   */
  private int confirmedPriority = -1;

  private volatile boolean declines;
  private volatile boolean closing;
  private volatile @Nullable String transferObstacle;

  RatisMonitor(
      LogGroup members,
      RaftServer server,
      RaftGroupId group,
      LeaderCalls leaderCalls,
      LogSettings settings,
      LogListener listener) {
    this.self = members.self();
    members.members().forEach(member -> ids.put(member.name(), member.id()));
    this.server = server;
    this.group = group;
    this.leaderCalls = leaderCalls;
    this.peerMonitor = new PeerMonitor(members, leaderCalls.connections());
    this.listener = listener;
    this.transferPolicy = new LeadershipTransferPolicy(settings.caughtUpFor().toNanos());
    this.patience = settings.patience();
    this.stallDetector = CommitStallDetector.withInterval(INTERVAL, patience);
    this.priority = new ServingPriority(self.id(), settings.caughtUpFor());
  }

  /**
   * Returns the name of the member that should lead, which is the member with the highest id. If
   * this member declines leadership, it is chosen only if there is no other member.
   */
  private String preferred(List<RaftPeer> peers) {
    peers.forEach(peer -> ids.merge(peer.getId().toString(), peer.getPriority(), Math::max));
    return peers.stream()
        .map(peer -> peer.getId().toString())
        .filter(name -> !declines || !name.equals(self.name()))
        .max(Comparator.comparingInt(name -> ids.getOrDefault(name, 0)))
        .orElse(self.name());
  }

  void start() {
    PeriodicTask task = PeriodicTask.interruptible("ratis-monitor");
    timer.scheduleWithFixedDelay(
        () -> task.run(this::check),
        INTERVAL.toMillis(),
        INTERVAL.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  void setAbleToServe(boolean able) {
    priority.report(able, System.nanoTime());
  }

  /** See {@link ReplicatedLog#setDeclinesLeadership}. */
  void setDeclinesLeadership(boolean declines) {
    this.declines = declines;
  }

  /**
   * Returns the detector of stalled commits. The caller must report to it each command that is
   * submitted on this member.
   */
  CommitStallDetector stallDetector() {
    return stallDetector;
  }

  private void check() {
    if (closing) {
      return;
    }
    try {
      RaftServer.Division division = server.getDivision(group);
      DivisionInfo info = division.getInfo();
      if (!info.isAlive()) {
        listener.fatal("the Raft log has stopped", null);
        return;
      }
      if (stallDetector.checkStalled(info.isLeaderReady() && majorityKeepsUp(division))) {
        listener.fatal(CommitStallDetector.FAILURE, null);
        return;
      }
      peerMonitor.check(division);
      clearEndedTransfer(division);
      List<RaftPeer> peers = List.copyOf(division.getRaftConf().getCurrentPeers());
      List<RaftPeer> ready = List.of();
      if (info.isLeaderReady()) {
        Map<String, FollowerStatus> followers = FollowerStatus.of(info);
        ready =
            peers.stream().filter(p -> isReady(followers.get(p.getId().toString()), p)).toList();
        transferLeadership(division, peers, ready);
      } else {
        transferPolicy.reset();
        transferObstacle = null;
      }
      changePriority(peers, info, ready);
    } catch (IOException | RuntimeException e) {
      if (!closing) {
        listener.fatal("the Raft log cannot be checked", e);
      }
    }
  }

  /**
   * Clears a transfer of leadership that has ended, but that Ratis still regards as pending. If a
   * transfer fails at its very start, Ratis 3.3.1 answers the request, but does not clear it
   * (RATIS-2834). The leader would then refuse all commands for as long as it leads.
   */
  private static void clearEndedTransfer(RaftServer.Division division) {
    Object transfer = RatisInternals.field(division, "transferLeadership");
    @SuppressWarnings("unchecked")
    var pending = (AtomicReference<@Nullable Object>) RatisInternals.field(transfer, "pending");
    Object request = pending.get();
    if (request != null && ((Future<?>) RatisInternals.field(request, "replyFuture")).isDone()) {
      pending.compareAndSet(request, null);
    }
  }

  /**
   * Returns whether this leader forms a majority together with the followers that are alive and
   * have all committed entries.
   */
  private static boolean majorityKeepsUp(RaftServer.Division division) {
    long commitIndex = division.getRaftLog().getLastCommittedIndex();
    Collection<FollowerStatus> followers = FollowerStatus.of(division.getInfo()).values();
    long upToDate =
        followers.stream().filter(f -> f.matchIndex() >= commitIndex && isAlive(f)).count();
    return 2 * (upToDate + 1) > followers.size() + 1;
  }

  private void transferLeadership(
      RaftServer.Division division, List<RaftPeer> peers, List<RaftPeer> ready) {
    Map<String, FollowerStatus> followers = FollowerStatus.of(division.getInfo());
    long commitIndex = division.getRaftLog().getLastCommittedIndex();
    transferPolicy.checkFinished(commitIndex);
    transferObstacle = obstacle(peers, division.getInfo(), commitIndex);
    RaftPeer own = division.getPeer();
    RaftPeer best =
        ready.stream().filter(p -> BY_PRIORITY.compare(p, own) > 0).max(BY_PRIORITY).orElse(own);
    List<RaftPeer> preferable =
        peers.stream().filter(p -> BY_PRIORITY.compare(p, best) > 0).toList();
    if (preferable.stream().anyMatch(p -> isAlive(followers.get(p.getId().toString())))) {
      return;
    }
    if (best.equals(own)) {
      if (!preferable.isEmpty()) {
        withdrawPriority(peers, preferable);
      }
    } else if (!listener.readyForTransfer()) {
      transferObstacle = self.name() + " prepares to transfer leadership to " + best.getId();
    } else if (preferable.isEmpty()) {
      transferObstacle = null;
      transferPolicy.reset();
      transferTo(best);
    } else {
      withdrawPriority(peers, preferable);
    }
  }

  private boolean isReady(@Nullable FollowerStatus follower, RaftPeer peer) {
    return follower != null
        && transferPolicy.mayTransferTo(
            peer.getId().toString(), follower.matchIndex(), follower.silentMs(), System.nanoTime());
  }

  private static boolean isAlive(@Nullable FollowerStatus follower) {
    return follower != null && follower.silentMs() < ALIVE_MS;
  }

  /**
   * Gives the priority 0 to the members in {@code silent}, which do not respond. There are two
   * reasons. First, Ratis transfers leadership only to the member with the highest priority, even
   * if that member is down. Second, when a member with the highest priority restarts, Ratis would
   * make it the leader as soon as its Raft log is running, before it serves clients. A restarted
   * member restores its own priority once it serves clients.
   */
  private void withdrawPriority(List<RaftPeer> peers, List<RaftPeer> silent) {
    var _ =
        changeConfiguration(
            peers,
            peers.stream()
                .map(p -> silent.contains(p) ? RaftPeer.newBuilder(p).setPriority(0).build() : p)
                .toList());
  }

  /**
   * Returns a message that explains why leadership is not being transferred to the {@link
   * #preferred} member.
   */
  private String obstacle(List<RaftPeer> peers, DivisionInfo info, long commitIndex) {
    String wanted = preferred(peers);
    if (self.name().equals(wanted)) {
      return wanted + " already leads";
    }
    FollowerStatus follower = FollowerStatus.of(info).get(wanted);
    boolean refused =
        peers.stream().anyMatch(p -> p.getId().toString().equals(wanted) && p.getPriority() == 0);
    return follower == null
        ? wanted + " is not a follower"
        : GroupContact.obstacle(wanted, follower.silentMs(), follower.lag(commitIndex), refused);
  }

  /** See {@link GroupContact#transferObstacle}. */
  @Nullable String transferObstacle() {
    return transferObstacle;
  }

  private void transferTo(RaftPeer member) {
    LOG.log(Level.INFO, "{0} transfers leadership to {1}", self.name(), member.getId());
    try {
      server
          .transferLeadershipAsync(
              new TransferLeadershipRequest(
                  client,
                  server.getId(),
                  group,
                  CallId.getAndIncrement(),
                  member.getId(),
                  patience.stretch(TRANSFER).toMillis()))
          .whenComplete((reply, e) -> {
            if (e != null || !reply.isSuccess()) {
              LOG.log(
                  Level.INFO,
                  "{0} remains the leader for now: {1}",
                  self.name(),
                  e != null ? e : reply.getException());
            }
          });
    } catch (IOException e) {
      LOG.log(Level.INFO, "{0} remains the leader for now: {1}", self.name(), e);
    }
  }

  /**
   * Returns whether one of the given members is alive and has a priority above 0, so that it could
   * take over leadership. Check this before calling {@link LogListener#readyForTransfer}, because
   * that call makes the order or catalog service prepare for a transfer. Without a successor, the
   * transfer would never happen.
   */
  private static boolean hasSuccessor(List<RaftPeer> peers, DivisionInfo info) {
    Map<String, FollowerStatus> followers = FollowerStatus.of(info);
    return peers.stream()
        .anyMatch(p -> p.getPriority() > 0 && isAlive(followers.get(p.getId().toString())));
  }

  /**
   * Changes the priority of this member if it differs from the priority that the member should
   * have.
   *
   * <p>A leader that does not serve clients lowers its priority to 0 only when a possible successor
   * has kept up with the Raft log for some time. That follower may itself be unable to serve
   * clients. The delay gives it time to lower its own priority first, so that it is not chosen as
   * the successor.
   *
   * @param ready the followers that have kept up with the Raft log for long enough to take over
   */
  private void changePriority(List<RaftPeer> peers, DivisionInfo info, List<RaftPeer> ready) {
    boolean leads = info.isLeader();
    boolean serves = listener.serves();
    boolean yields =
        (declines || !serves)
            && (!leads
                || (hasSuccessor(serves ? peers : ready, info) && listener.readyForTransfer()));
    if (!serves && !yields) {
      return;
    }
    int wanted = yields ? 0 : priority.wanted(leads, System.nanoTime());
    boolean differs =
        peers.stream().anyMatch(p -> p.getId().equals(server.getId()) && p.getPriority() != wanted);
    // A follower cannot rely on its own copy of the configuration. After "toyctl heal", that copy
    // may show the wanted priority, because the follower lacks the entry in which the leader set
    // the priority to 0. A follower therefore requests its wanted priority until a leader has
    // accepted the request once. This is cheap, because Ratis appends no entry for a change that
    // has no effect.
    if (!differs && (leads || wanted == confirmedPriority)) {
      return;
    }
    List<RaftPeer> changed =
        peers.stream()
            .map(p ->
                p.getId().equals(server.getId())
                    ? RaftPeer.newBuilder(p).setPriority(wanted).build()
                    : p)
            .toList();
    if (changeConfiguration(peers, changed)) {
      confirmedPriority = wanted;
    }
  }

  private boolean changeConfiguration(List<RaftPeer> peers, List<RaftPeer> changed) {
    try {
      // Change no priority if this member's Raft files were deleted while it runs. The member would
      // fail to store the new configuration, and would halt. It must keep running, because its open
      // files may be the last copy of the data.
      if (RatisLogFiles.of(server.getDivision(group)).exist()) {
        leaderCalls.changeConfiguration(peers, changed);
        LOG.log(Level.INFO, "{0} has set the priorities: {1}", self.name(), changed);
        return true;
      }
    } catch (IOException | LogStorageException e) {
      // The next check tries again.
      LOG.log(Level.DEBUG, "the priorities were not changed", e);
    }
    return false;
  }

  @Override
  public void close() {
    closing = true;
    timer.shutdownNow();
    try {
      if (!timer.awaitTermination(Duration.ofSeconds(2).toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.log(Level.WARNING, "a check of {0} does not end", self.name());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
