package toystore.db.raft;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.db.log.GroupContact;
import toystore.db.log.LeadershipTransferPolicy;
import toystore.db.log.LogListener;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.patience.Patience;
import toystore.db.log.threads.PeriodicTask;
import toystore.db.log.watch.CommitStallDetector;
import toystore.db.raft.core.Raft;

/**
 * Runs the periodic checks of a member. On the leader, it checks that entries are still being
 * committed, and whether leadership should be transferred to the preferred leader, which is the
 * member with the highest id. On a follower, it points the {@link LeaderFailureDetector} at the
 * current leader.
 */
final class LeadershipMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LeadershipMonitor.class.getName());
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final long TRANSFER_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The time, in milliseconds, within which a follower must have responded to a request to be
   * considered as keeping up. Being alive is not enough: a follower whose disk hangs still tells
   * its leader that it is alive, but does not respond to requests.
   */
  private static final long MAX_SILENT_MS = 1_000;

  private final RaftNode node;

  private final Member self;
  private final LogListener listener;
  private final Patience patience;
  private final LeadershipTransferPolicy transferPolicy;
  private final LeaderFailureDetector failureDetector;
  private final CommitStallDetector stallDetector;
  private final PeriodicTask timer = PeriodicTask.named("raft-watch");

  /**
   * The names of the members that declined leadership when this leader last asked them. A name is
   * removed when that member stops responding.
   */
  private final Set<String> refused = new HashSet<>();

  private volatile @Nullable String transferObstacle;

  LeadershipMonitor(RaftNode node, Member self, LogSettings settings, LogListener listener) {
    this.node = node;
    this.self = self;
    this.listener = listener;
    this.patience = settings.patience();
    this.stallDetector = CommitStallDetector.withInterval(INTERVAL, patience);
    this.transferPolicy = new LeadershipTransferPolicy(settings.caughtUpFor().toNanos());
    LeaderSuccession succession = new LeaderSuccession(self, node);
    this.failureDetector = new LeaderFailureDetector(succession::leaderEnded);
  }

  void start() {
    timer.start(Thread.ofPlatform(), INTERVAL, this::check);
  }

  CommitStallDetector stallDetector() {
    return stallDetector;
  }

  /** Whether this member would notice at once if the process of its leader ended. */
  boolean isWatchingLeader() {
    return failureDetector.isConnected();
  }

  private void check() throws IOException {
    GroupView view = node.view();
    boolean leads = node.leads();
    if (stallDetector.checkStalled(leads && majorityKeepsUp(view))) {
      listener.fatal(CommitStallDetector.FAILURE, null);
    }
    if (leads) {
      transferIfDue(view);
    } else {
      transferPolicy.reset();
      refused.clear();
      transferObstacle = null;
    }
    failureDetector.watch(
        view.role() == Raft.Role.FOLLOWER ? node.otherMember(view.leader()) : null);
    node.learnMembers();
  }

  /**
   * Returns whether a majority of the group keeps up with the Raft log. The leader counts itself,
   * and each follower that has responded recently and has all committed entries.
   */
  private static boolean majorityKeepsUp(GroupView view) {
    long upToDate =
        view.followers().values().stream()
            .filter(f -> f.matchIndex() >= view.commitIndex() && f.silentMs() < MAX_SILENT_MS)
            .count();
    return 2 * (upToDate + 1) > view.followers().size() + 1;
  }

  /**
   * Transfers leadership to the member with the highest id that accepts it, if that id is higher
   * than the id of this leader. A leader that cannot serve clients, or that declines leadership,
   * transfers it to members with lower ids too.
   */
  private void transferIfDue(GroupView view) throws IOException {
    boolean toAnyMember = node.servingAbility().givesLeadershipAway(System.nanoTime());
    List<Member> members = node.members();
    // members() is sorted by ascending id, so this list starts with the highest id.
    List<Member> others = self.others(members).reversed();
    Member highest = toAnyMember && !others.isEmpty() ? others.getFirst() : members.getLast();
    List<Member> ready = others.stream().filter(other -> isReady(other, view)).toList();
    transferPolicy.checkFinished(view.commitIndex());
    refused.removeIf(name -> isSilent(view.followers().get(name)));
    transferObstacle = obstacle(highest, view);
    for (Member other : ready) {
      if (toAnyMember || other.id() > self.id()) {
        if (node.acceptsLeadership(other)) {
          refused.remove(other.name());
          if (listener.readyForTransfer()) {
            transferObstacle = null;
            transferTo(other, toAnyMember ? ", because it should not lead" : "");
          } else {
            transferObstacle = self.name() + " prepares to transfer leadership to " + other.name();
          }
          return;
        }
        transferPolicy.refused(other.name());
        refused.add(other.name());
        transferObstacle = obstacle(highest, view);
      }
    }
  }

  private static boolean isSilent(GroupView.@Nullable Follower follower) {
    return follower == null || follower.silentMs() >= MAX_SILENT_MS;
  }

  private String obstacle(Member highest, GroupView view) {
    if (highest.equals(self)) {
      return self.name() + " already leads";
    }
    GroupView.Follower follower = view.followers().get(highest.name());
    return follower == null
        ? highest.name() + " is not a follower"
        : GroupContact.obstacle(
            highest.name(),
            follower.silentMs(),
            follower.lag(view.commitIndex()),
            refused.contains(highest.name()));
  }

  /**
   * Returns why this leader does not transfer leadership to the member with the highest id, or
   * null. See {@link GroupContact#transferObstacle}.
   */
  @Nullable String transferObstacle() {
    return transferObstacle;
  }

  private void transferTo(Member successor, String reason) throws IOException {
    LOG.log(
        Level.INFO, "{0} transfers leadership to {1}{2}", node.name(), successor.name(), reason);
    transferPolicy.reset();
    node.transferLeadership(successor, TRANSFER_NANOS + patience.extraNanos());
  }

  private boolean isReady(Member other, GroupView view) {
    GroupView.Follower follower = view.followers().get(other.name());
    return follower != null
        && transferPolicy.mayTransferTo(
            other.name(), follower.matchIndex(), follower.silentMs(), System.nanoTime());
  }

  @Override
  public void close() {
    timer.close();
    failureDetector.close();
  }
}
