package toystore.db.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import toystore.db.log.GroupContact;
import toystore.db.log.GroupMembership;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.LogStatus;
import toystore.db.log.LogStorageException;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.log.StartChecks;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.watch.CommitStallDetector;
import toystore.db.log.watch.HungDiskDetector;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.VoteFile;
import toystore.db.raft.recovery.RaftDirectory;

/**
 * A replicated log that uses Raft (Ongaro & Ousterhout 2014). The members of a group agree on the
 * log. Each member applies the log to its {@link ReplicatedState}. A group may have a single
 * member.
 */
public final class BuiltinLog implements ReplicatedLog {
  private static final System.Logger LOG = System.getLogger(BuiltinLog.class.getName());

  private final RaftNode node;
  private final LeadershipMonitor monitor;

  private BuiltinLog(RaftNode node, LeadershipMonitor monitor) {
    this.node = node;
    this.monitor = monitor;
  }

  /**
   * Starts this member, which takes part in elections from then on.
   *
   * @param files the vote and the log segments that were read from the directory
   * @throws LogStorageException if the Raft log lacks entries that the state machine needs, or if
   *     the files cannot be used
   */
  static BuiltinLog start(
      LogGroup group,
      Path directory,
      RaftDirectory.Intact files,
      LogSettings settings,
      ReplicatedState state,
      LogListener listener) {
    LogPosition recovered = state.recoveredPosition();
    Path current = RaftDirectory.currentDirectory(group.id(), directory);
    try {
      VoteFile vote = new VoteFile(current);
      PersistentState persistent = files.persistent();
      if (recovered.term() > persistent.term()) {
        // The state machine's data were fetched from a member that was in a later term, and the
        // Raft log will continue from their position. Store that term, because the term in the vote
        // file must be at least as high as every term in the log. This member has not voted in that
        // term.
        persistent = new PersistentState(recovered.term(), null);
        vote.write(persistent);
      }
      RaftLog log = RaftLog.open(current, settings.segmentBytes(), files.segments(), recovered);
      try {
        StartChecks.requireNoGap(recovered, log.base().index() + 1);
        for (Path unused : files.unused()) {
          var _ = DurableFiles.setAside(unused);
        }
        RaftNode node =
            new RaftNode(
                group,
                vote,
                persistent,
                log,
                settings,
                state,
                listener,
                HungDiskDetector.CHECK_TIME);
        LeadershipMonitor monitor = new LeadershipMonitor(node, group.self(), settings, listener);
        BuiltinLog started = new BuiltinLog(node, monitor);
        started.run();
        return started;
      } catch (IOException | RuntimeException e) {
        log.close();
        throw e;
      }
    } catch (IOException | UncheckedIOException e) {
      throw new LogStorageException("the Raft log in " + directory + " cannot be started", e);
    }
  }

  private void run() throws IOException {
    try {
      node.start();
    } catch (IOException | RuntimeException e) {
      // Stop the threads that were already started.
      try {
        node.close();
      } catch (IOException suppressed) {
        e.addSuppressed(suppressed);
      }
      throw e;
    }
    monitor.start();
  }

  @Override
  public CompletableFuture<Applied> submit(byte[] command, long term) {
    CommitStallDetector stallDetector = monitor.stallDetector();
    stallDetector.commandSubmitted();
    CompletableFuture<Applied> submission = node.submit(command, term);
    submission.whenComplete((applied, e) -> stallDetector.commandCompleted());
    return submission;
  }

  @Override
  public CompletableFuture<Applied> commitNoOp() {
    return submit(new byte[0]);
  }

  @Override
  public CompletableFuture<Void> barrier() {
    return node.barrier();
  }

  @Override
  public void setAbleToServe(boolean able) {
    node.servingAbility().report(able, System.nanoTime());
  }

  @Override
  public void setDeclinesLeadership(boolean declines) {
    node.servingAbility().setDeclines(declines);
  }

  @Override
  public boolean leads() {
    return node.leads();
  }

  @Override
  public boolean hasFiles() {
    return node.hasFiles();
  }

  @Override
  public LogStatus status() {
    GroupView view = node.view();
    Map<String, Long> lag = new HashMap<>();
    view.followers()
        .forEach((name, follower) -> {
          Long missing = follower.lag(view.commitIndex());
          if (missing != null) {
            lag.put(name, missing);
          }
        });
    return new LogStatus(
        node.leads(), view.leader(), view.term(), view.commitIndex(), node.appliedIndex(), lag);
  }

  @Override
  public GroupContact contact() {
    GroupView view = node.view();
    Map<String, GroupContact.Follower> followers = new HashMap<>();
    view.followers()
        .forEach((name, f) -> {
          long unconfirmed =
              GroupContact.unconfirmed(f.matchIndex(), view.firstIndexOfTerm(), view.commitIndex());
          followers.put(
              name, new GroupContact.Follower(f.silentMs(), f.roundTripNanos(), unconfirmed));
        });
    return new GroupContact(view.leaderSilentMs(), followers, monitor.transferObstacle());
  }

  @Override
  public GroupMembership membership() {
    return node.membershipChange();
  }

  /** Whether this member would notice at once if the process of its leader ended. */
  boolean isWatchingLeader() {
    return monitor.isWatchingLeader();
  }

  @Override
  public void close() {
    monitor.close();
    try {
      node.close();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "the Raft log did not close cleanly", e);
    }
  }
}
