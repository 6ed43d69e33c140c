package toystore.db.ratis;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import toystore.db.log.GroupContact;
import toystore.db.log.GroupMembership;
import toystore.db.log.IndeterminateException;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.LogStatus;
import toystore.db.log.LogStorageException;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.log.watch.CommitStallDetector;
import toystore.db.log.watch.HungDiskDetector;

/** A replicated log that Apache Ratis runs. */
final class RatisLog implements ReplicatedLog {
  private static final System.Logger LOG = System.getLogger(RatisLog.class.getName());
  private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(5);

  private final String self;
  private final RaftGroupId groupId;
  private final RaftServer server;
  private final RatisStateMachine machine;
  private final LeaderCalls leaderCalls;
  private final RatisMonitor monitor;
  private final RatisMembership membership;
  private final HungDiskDetector hungDiskDetector;
  private final SilentLeaderTimer timer;
  private final ClientId client = ClientId.randomId();
  private final SharedRounds ownRounds = new SharedRounds(this::confirmAsLeader);
  private final SharedRounds leaderRounds;

  private RatisLog(
      LogGroup group,
      RaftGroup raftGroup,
      RaftServer server,
      RatisStateMachine machine,
      LogSettings settings,
      LogListener listener)
      throws IOException {
    this.self = group.self().name();
    this.groupId = raftGroup.getGroupId();
    this.server = server;
    this.machine = machine;
    this.leaderCalls = new LeaderCalls(server, groupId, raftGroup.getPeers());
    this.leaderRounds = new SharedRounds(leaderCalls::commitNoOp);
    this.monitor = new RatisMonitor(group, server, groupId, leaderCalls, settings, listener);
    this.membership = new RatisMembership(this, division(), settings);
    this.timer =
        new SilentLeaderTimer(
            division(), settings.electionTimeoutMin(), settings.electionTimeoutMax());
    this.hungDiskDetector =
        new HungDiskDetector(
            new RatisWrites(division()),
            HungDiskDetector.CHECK_TIME,
            settings.patience(),
            () -> listener.fatal(HungDiskDetector.FAILURE, null));
  }

  /**
   * Starts this member, which takes part in elections from then on.
   *
   * @param directory a directory that {@link RatisDirectory} has checked
   * @throws IOException if Ratis does not start
   */
  static RatisLog start(
      LogGroup group,
      Path directory,
      LogSettings settings,
      ReplicatedState state,
      LogListener listener)
      throws IOException {
    keepRatisFromExiting();
    List<RaftPeer> peers = group.members().stream().map(RatisMembership::peer).toList();
    RaftGroup raftGroup = RaftGroup.valueOf(RaftGroupId.valueOf(group.id()), peers);
    RaftPeerId self = RaftPeerId.valueOf(group.self().name());
    RatisTimers.reportSyncTimes(
        RaftGroupMemberId.valueOf(self, raftGroup.getGroupId()), listener::synced);
    RatisStateMachine machine = new RatisStateMachine(settings, state, listener);
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(self)
            .setGroup(raftGroup)
            .setStateMachineRegistry(id -> machine)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setProperties(RatisProperties.of(group.self(), directory, settings))
            .setParameters(RatisTransport.parameters(settings, listener))
            .build();
    try {
      server.start();
      RatisLog log = new RatisLog(group, raftGroup, server, machine, settings, listener);
      PatientTimeouts.install(log.division());
      log.monitor.start();
      log.hungDiskDetector.start();
      log.timer.start();
      return log;
    } catch (ExitUtils.ExitException e) {
      closeAfter(server, e);
      throw new IOException("Ratis does not start", e);
    } catch (IOException | RuntimeException e) {
      closeAfter(server, e);
      throw e;
    }
  }

  /**
   * Keeps Ratis from calling {@code System.exit}, as it would do if its port is in use. Only the
   * code that starts this log may decide to end the process.
   */
  private static void keepRatisFromExiting() {
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    ExitUtils.setTerminateOnUncaughtException(false);
    Thread.setDefaultUncaughtExceptionHandler(handler);
  }

  /**
   * Closes a server whose start has failed. Otherwise the threads of Ratis would keep running, and
   * the directory would stay locked.
   */
  private static void closeAfter(RaftServer server, Exception cause) {
    try {
      server.close();
    } catch (IOException | RuntimeException e) {
      cause.addSuppressed(e);
    }
  }

  private RaftServer.Division division() throws IOException {
    return server.getDivision(groupId);
  }

  @Override
  public CompletableFuture<Applied> submit(byte[] command, long term) {
    if (command.length > RatisProperties.MAX_COMMAND_BYTES) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException("a command of " + command.length + " bytes is too long"));
    }
    Submission submission = new Submission(command, term);
    CommitStallDetector stallDetector = monitor.stallDetector();
    stallDetector.commandSubmitted();
    return send(submission)
        .whenComplete((reply, e) -> stallDetector.commandCompleted())
        .handle((reply, e) -> {
          if (e == null
              && reply.isSuccess()
              && reply.getMessage() instanceof Submission.Result result) {
            return new Applied(result.index(), result.value());
          }
          throw new CompletionException(failure(submission, reply, e));
        });
  }

  private CompletableFuture<RaftClientReply> send(Submission submission) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(server.getId())
            .setGroupId(groupId)
            .setCallId(CallId.getAndIncrement())
            .setMessage(submission)
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      RaftServer.Division division = division();
      // The caller may have restricted the command to one term. If the current term is different,
      // refuse the command before Ratis sees it. The state machine would also refuse it, but Ratis
      // would then never free the command's slot in its queue of pending requests (RATIS-2722).
      // Once all slots had leaked, this leader would refuse every command.
      if (!submission.allows(division.getInfo().getCurrentTerm())) {
        throw new IOException("the command is for another term");
      }
      // Call the division directly, because the server would first hand the request to another
      // thread.
      return ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Exception failure(
      Submission submission, @Nullable RaftClientReply reply, @Nullable Throwable e) {
    Throwable cause = e == null && reply != null ? reply.getException() : e;
    if (submission.isAppended()) {
      return new IndeterminateException("the entry may or may not be committed", cause);
    }
    LOG.log(Level.DEBUG, "a command was not appended", cause);
    String leader = status().leader();
    return new NotLeaderException(self.equals(leader) ? null : leader);
  }

  @Override
  public CompletableFuture<Applied> commitNoOp() {
    return submit(new byte[0]);
  }

  /**
   * Confirms that this member still leads, and returns the index up to which it must apply entries
   * before a linearizable read ({@link #barrier}). Tries a round of heartbeats first, and commits a
   * no-op entry if that round fails. The no-op is submitted on another thread, because the thread
   * that reports the failure of the round may hold locks of Ratis.
   */
  private CompletableFuture<Long> confirmAsLeader() {
    try {
      return HeartbeatRound.readIndex(division())
          .exceptionallyComposeAsync(_ -> commitNoOp().thenApply(Applied::index));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>On the leader, concurrent barriers share one {@link HeartbeatRound}. On a follower, they
   * share one no-op entry, which the follower asks the leader to commit.
   */
  @Override
  public CompletableFuture<Void> barrier() {
    SharedRounds rounds = leads() ? ownRounds : leaderRounds;
    return rounds
        .join()
        .thenCompose(machine::whenApplied)
        .orTimeout(APPLY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void setAbleToServe(boolean able) {
    monitor.setAbleToServe(able);
  }

  @Override
  public void setDeclinesLeadership(boolean declines) {
    monitor.setDeclinesLeadership(declines);
  }

  @Override
  public GroupMembership membership() {
    return membership;
  }

  @Override
  public boolean leads() {
    try {
      return division().getInfo().isLeaderReady();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public boolean hasFiles() {
    try {
      return RatisLogFiles.of(division()).exist();
    } catch (IOException | IllegalStateException e) {
      throw new LogStorageException("the Raft log has stopped", e);
    }
  }

  @Override
  public LogStatus status() {
    try {
      RaftServer.Division division = division();
      DivisionInfo info = division.getInfo();
      RaftPeerId leader = info.getLeaderId();
      long commit = division.getRaftLog().getLastCommittedIndex();
      return new LogStatus(
          info.isLeaderReady(),
          leader == null ? null : leader.toString(),
          info.getCurrentTerm(),
          commit,
          info.getLastAppliedIndex(),
          FollowerStatus.lag(info, commit));
    } catch (IOException e) {
      // The member is closed.
      return new LogStatus(false, null, 0, -1, -1, Map.of());
    }
  }

  @Override
  public GroupContact contact() {
    try {
      DivisionInfo info = division().getInfo();
      Map<String, GroupContact.Follower> followers = new HashMap<>();
      long commit = division().getRaftLog().getLastCommittedIndex();
      LogPosition start = machine.termStart();
      long first = start.term() == info.getCurrentTerm() ? start.index() : commit + 1;
      FollowerStatus.of(info)
          .forEach((name, f) -> {
            long unconfirmed = GroupContact.unconfirmed(f.matchIndex(), first, commit);
            followers.put(name, new GroupContact.Follower(f.silentMs(), null, unconfirmed));
          });
      return new GroupContact(
          FollowerStatus.leaderSilentMs(info), followers, monitor.transferObstacle());
    } catch (IOException e) {
      // The member is closed.
      return GroupContact.NONE;
    }
  }

  @Override
  public void close() {
    timer.close();
    hungDiskDetector.close();
    monitor.close();
    try (server;
        leaderCalls) {
      LOG.log(Level.DEBUG, "closing the Raft log of {0}", self);
      RaftServer.Division division = division();
      EntryCacheLimit.stopEviction(division.getRaftLog());
      division.close();
      RatisTransport.of(division).connections().close();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "the Raft log did not close cleanly", e);
    }
  }
}
