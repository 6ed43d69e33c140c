package toystore.db.ratis;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogRetention;
import toystore.db.log.LogSettings;
import toystore.db.log.ReplicatedState;

/**
 * Connects Ratis to a {@link ReplicatedState}. A "snapshot" of Ratis has no files here. It is only
 * the position of the last entry whose changes are durable.
 *
 * <p>If a member needs entries that the leader has deleted, it <i>installs</i> a state: it fetches
 * the missing data from the leader instead of applying those entries ({@link StateInstaller}).
 */
final class RatisStateMachine extends BaseStateMachine {
  private static final long PERSIST_SECONDS = 60;

  private final LogSettings settings;
  private final ReplicatedState state;
  private final LogListener listener;
  private final StateInstaller installer;
  private final AppliedEntryWaits waits = new AppliedEntryWaits();

  /**
   * The position of the last entry whose changes are durable, or null if there is none. Ratis
   * regards it as the latest snapshot, and uses it to check the entries that a leader sends.
   */
  private volatile @Nullable SnapshotInfo durable;

  /**
   * Decides when old entries are deleted. This field and the next two are null until Ratis has
   * called {@link #initialize}.
   */
  private volatile @Nullable LogRetention retention;

  private volatile @Nullable EntryCacheLimit cacheLimit;
  private volatile @Nullable DirectorySync writes;

  private volatile LogPosition termStart = LogPosition.NONE;

  RatisStateMachine(LogSettings settings, ReplicatedState state, LogListener listener) {
    this.settings = settings;
    this.state = state;
    this.listener = listener;
    this.installer = new StateInstaller(this, state, listener);
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    getLifeCycle()
        .startAndTransition(() -> {
          super.initialize(server, groupId, storage);
          writes = DirectorySync.install(division(), storage, listener);
          LogPosition recovered = state.recoveredPosition();
          continueFrom(recovered);
          RatisLogFiles files =
              new RatisLogFiles(division(), storage.getStorageDir().getCurrentDir().toPath());
          retention = new LogRetention(settings, files, this::persistNow, recovered.index());
          cacheLimit = new EntryCacheLimit(files);
        });
  }

  private void continueFrom(LogPosition position) {
    if (position.index() >= 0) {
      setLastAppliedTermIndex(TermIndex.valueOf(position.term(), position.index()));
      madeDurable(position);
    }
  }

  private void madeDurable(LogPosition position) {
    durable = new DurablePosition(TermIndex.valueOf(position.term(), position.index()));
  }

  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    return durable;
  }

  /**
   * Marks this state machine as paused. Ratis calls this method after a state has been installed,
   * before it calls {@link #reinitialize} and resumes applying entries.
   */
  @Override
  public void pause() {
    if (getLifeCycleState() == LifeCycle.State.RUNNING) {
      getLifeCycle().transition(LifeCycle.State.PAUSING);
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  @Override
  public void reinitialize() {
    TermIndex applied = getLastAppliedTermIndex();
    continueFrom(new LogPosition(applied.getTerm(), applied.getIndex()));
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }

  // Entries

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setClientRequest(request)
        .setStateMachineContext(request.getMessage())
        .build();
  }

  @Override
  public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setLogEntry(entry)
        .setServerRole(role)
        .build();
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction)
      throws IOException {
    if (transaction.getStateMachineContext() instanceof Submission submission) {
      // The term cannot change between this check and the append, because Ratis holds the lock that
      // guards the term.
      if (!submission.allows(division().getInfo().getCurrentTerm())) {
        throw new StateMachineException(
            "the command is for another term", /* leaderShouldStepDown= */ false);
      }
      submission.markAppended();
    }
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
    if (position.index() <= getLastAppliedTermIndex().getIndex()) {
      // An installed state already contains this entry.
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
    try {
      Object result = apply(position, entry.getStateMachineLogEntry().getLogData().toByteArray());
      advanceTo(position);
      if (transaction.getServerRole() == RaftPeerRole.LEADER
          && !(transaction.getStateMachineContext() instanceof Submission)) {
        // This entry was not submitted in this process, so it is the no-op that a follower has
        // requested for a read barrier. The follower is waiting to apply the entry, so tell it at
        // once that the entry is committed.
        RatisTransport.of(division()).sendCommitIndex();
      }
      entriesUsed(division(), List.of(entry));
      limitLog(position.index(), entry.getSerializedSize());
      return CompletableFuture.completedFuture(new Submission.Result(position.index(), result));
    } catch (IOException | RuntimeException | Error e) {
      listener.fatal("entry " + position.index() + " cannot be applied", e);
      return CompletableFuture.failedFuture(e);
    }
  }

  private Object apply(LogPosition position, byte[] command) {
    if (command.length == 0) {
      state.skip(position);
      return position;
    }
    return state.apply(position, command);
  }

  /**
   * Tells a member's {@link EntryCacheLimit} that the member has received, sent or applied these
   * entries.
   */
  static void entriesUsed(RaftServer.Division division, List<LogEntryProto> entries) {
    EntryCacheLimit limit = ((RatisStateMachine) division.getStateMachine()).cacheLimit;
    if (limit != null) {
      limit.used(entries);
    }
  }

  private void limitLog(long appliedIndex, int entryBytes) {
    LogRetention limit = Objects.requireNonNull(retention);
    limit.applied(entryBytes);
    limit.deleteIfDue(appliedIndex);
  }

  /**
   * Advances the applied position past an entry without a command. Ratis calls this method for the
   * entries that it appends itself.
   */
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    if (index > getLastAppliedTermIndex().getIndex()) {
      LogPosition position = new LogPosition(term, index);
      state.skip(position);
      advanceTo(position);
      limitLog(index, 0);
    }
  }

  /**
   * Advances the applied position, and wakes the callers that wait for it. An older position is
   * ignored, because an install can finish with a later position while an entry is still being
   * applied.
   */
  void advanceTo(LogPosition position) {
    synchronized (this) {
      if (position.index() > getLastAppliedTermIndex().getIndex()) {
        updateLastAppliedTermIndex(position.term(), position.index());
      }
    }
    waits.complete(position.index());
  }

  /** Returns a future that completes when this member has applied the entry at this index. */
  CompletableFuture<Void> whenApplied(long index) {
    CompletableFuture<Void> applied = waits.add(index);
    waits.complete(getLastAppliedTermIndex().getIndex());
    return applied;
  }

  // Durable positions and installed states

  /**
   * Makes the state durable on the calling thread, and returns a future that is already complete.
   *
   * <p>This method blocks on purpose, so that it sets {@link #durable} on the thread that applies
   * entries. That thread also sets the field after a state has been installed. If this method
   * finished asynchronously, it could overwrite the position of the installed state with an older
   * position.
   */
  private CompletableFuture<LogPosition> persistNow() {
    try {
      return CompletableFuture.completedFuture(persist());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Makes the state durable. Ratis deletes no entries after the returned position. */
  LogPosition persist() throws IOException {
    try {
      LogPosition position = state.persist().get(PERSIST_SECONDS, TimeUnit.SECONDS);
      madeDurable(position);
      return position;
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the state could not be made durable", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while the state was made durable", e);
    }
  }

  RaftServer.Division division() throws IOException {
    try {
      return getServer().get().getDivision(getGroupId());
    } catch (ExecutionException e) {
      throw new IOException("the Raft server did not start", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex firstInLog) {
    String leader = role.getFollowerInfo().getLeaderInfo().getId().getId().toStringUtf8();
    return installer.start(leader, firstInLog.getIndex());
  }

  // Events

  /**
   * Returns the position of the first entry of the latest term, among the entries that this member
   * has applied since it started.
   */
  LogPosition termStart() {
    return termStart;
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
    // Each leader begins its term with an entry that lists the members.
    if (term > termStart.term()) {
      termStart = new LogPosition(term, index);
    }
    Objects.requireNonNull(writes)
        .storeMembers(
            LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(members)
                .build());
  }

  @Override
  public void notifyLeaderReady() {
    listener.leadershipStarted(currentTerm());
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    listener.leadershipEnded();
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    installer.leaderChanged(leader.toString());
    listener.leaderChanged(leader.toString(), currentTerm());
  }

  private long currentTerm() {
    try {
      return division().getInfo().getCurrentTerm();
    } catch (IOException e) {
      throw new IllegalStateException("Ratis reports an event of a member that is not running", e);
    }
  }

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failedEntry) {
    listener.fatal("the Raft log cannot be written", cause);
  }
}
