package toystore.replica;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogStorageException;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.Database;
import toystore.db.storage.Migrations;
import toystore.db.storage.StorageException;
import toystore.db.storage.WriteBehind;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.FeatureLevel;
import toystore.node.DiskUsage;
import toystore.node.LogDirectory;
import toystore.node.Node;
import toystore.node.SharedProcess;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.StampGuard;
import toystore.replica.engine.LogEngines;
import toystore.replica.start.PeerGroups;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.MemberGroup;
import toystore.runtime.cluster.NodeCalls;
import toystore.runtime.notes.Rescues;
import toystore.settings.Founding;
import toystore.settings.NodeChanges;
import toystore.settings.RecoveryFiles;
import toystore.settings.StorageSettings;
import toystore.settings.Topology;

/**
 * A member of a replicated group: its state, its log, and the parts that depend on both. If the H2
 * file or the log fails, the process halts.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
public final class Replica<S extends ReplicatedState> implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Replica.class.getName());
  private static final Duration FENCE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

  private final Node node;
  private final StorageFailureHandler storageFailure;
  private final S state;
  private final long logEnd;
  private final ReplicaEvents events;
  private final StampGuard log;
  private final Database database;
  private final ReplicaMetrics metrics;
  private final ReadGuard readGuard;
  private final CatchUpMonitor catchUp;
  private final LeadershipDecline decline;
  private final DiskUsage disk;
  private final ReplicaStatus status;
  private final ReplicaFiles files;
  private final FileLossMonitor fileLoss;
  private final Founding founding;
  private final UUID groupId;
  private final OtherHistoryMonitor otherHistory;
  private final RowCheck rowCheck;
  private final boolean rebuilt;
  private volatile boolean differs;

  private Replica(
      Node node,
      ReplicaGroup group,
      StorageFailureHandler storageFailure,
      MemberStorage.Ready<S> ready,
      boolean rebuilt) {
    this.node = node;
    this.rebuilt = rebuilt;
    this.rowCheck =
        new RowCheck(
            ready.opened().checksums(),
            node.config().storage().scrubRowsPerSecond(),
            storageFailure);
    this.storageFailure = storageFailure;
    this.state = ready.opened().state();
    this.logEnd = ready.log().lastIndex();
    this.database = ready.opened().database();
    this.metrics = new ReplicaMetrics(node.metrics(), group.settings().patience());
    this.events =
        new ReplicaEvents(node.name(), node.ending()::halt, metrics::synced, this::serves);
    ReplicatedLog started = ready.log().start(group.settings(), metrics.measured(state), events);
    this.files =
        new ReplicaFiles(
            Path.of(database.file() + Database.FILE_SUFFIX),
            node.directory().resolve(LogDirectory.NAME),
            started::hasFiles);
    SocketNodeCaller caller = node.onStop("monitors' caller", node.newCaller(CONNECT_TIMEOUT));
    this.fileLoss =
        new FileLossMonitor(node.self(), node::config, files::missing, caller, this::leave);
    ChangeGate gate =
        new ChangeGate(metrics.measured(started), () -> fileLoss.loss() != null, state::isFence);
    events.add(gate);
    this.log = new StampGuard(node.name(), gate, System::nanoTime, node.metrics());
    this.catchUp = new CatchUpMonitor(log);
    this.founding = Founding.read(node.directory());
    this.groupId = Objects.requireNonNull(LogDirectory.groupIn(node.directory()));
    PeerGroups peers = new PeerGroups(node.self(), node.self().role(), caller);
    this.otherHistory =
        new OtherHistoryMonitor(
            this::memberGroup,
            () -> started.status().leader() != null,
            () -> peers.poll(node.config()).values());
    this.readGuard = new ReadGuard(node.name(), log, this::isOfStore, this::differs);
    this.decline = new LeadershipDecline(log::setDeclinesLeadership, () -> log.status().leader());
    this.disk = new DiskUsage(node.directory(), node.directory().resolve(LogDirectory.NAME));
    this.status = new ReplicaStatus(node, log, catchUp, events, disk);
  }

  /**
   * Opens the H2 file of a node and starts the node's Raft log. Rebuilds damaged or missing files
   * if a rebuild is safe. If the command line requests a maintenance task instead, such as a
   * restore, this method performs that task and ends the process ({@link ReplicaOpening}).
   *
   * @param engines the available engines; the settings select one of them
   * @param name the name of the H2 file in the node's directory
   * @param state a function that loads the state. Its arguments are the open H2 file and the policy
   *     for writing changes to the file
   */
  public static <S extends ReplicatedState> Replica<S> open(
      Node node,
      LogEngines engines,
      String name,
      Migrations migrations,
      BiFunction<Database, WriteBehind.FlushPolicy, S> state,
      ReplicaRecovery.Reconciliation<S> reconciliation) {
    Path file = node.directory().resolve(name);
    boolean changed = node.hasChangedMembers();
    ReplicaGroup group = ReplicaGroup.of(node.config(), node.self(), changed, node.certificate());
    StorageSettings storage = node.config().storage();
    StorageFailureHandler storageFailure = new StorageFailureHandler(node, file);
    DataFile<S> data =
        new DataFile<>(
            file,
            migrations,
            ReplicaGroup.sizes(storage),
            ReplicaGroup.flushPolicy(storage),
            state,
            storageFailure);
    boolean existed = data.exists();
    MemberStorage.Ready<S> ready;
    Path raft = node.directory().resolve(LogDirectory.NAME);
    try (SocketNodeCaller caller = node.newCaller(CONNECT_TIMEOUT)) {
      ready =
          new ReplicaOpening<>(node, engines, reconciliation).open(group.log(), raft, data, caller);
    } catch (IOException e) {
      throw new StorageException("the Raft directory " + raft + " cannot be used", e);
    }
    Database database = node.onStop("database", ready.opened().database());
    node.onStop("compaction", FileCompaction.start(database));
    boolean rebuilt = data.wasReplaced() || (!existed && !ready.log().isEmpty());
    Replica<S> replica =
        node.onStop("raft", new Replica<>(node, group, storageFailure, ready, rebuilt));
    node.ending().skipClosingIf(() -> replica.fileLoss.findLoss() != null);
    replica.fileLoss.start();
    replica.otherHistory.start();
    replica.rowCheck.start();
    return replica;
  }

  private MemberGroup memberGroup() {
    return MemberGroup.of(node.config(), node.self(), founding, groupId);
  }

  /**
   * Returns whether this member is known to belong to the current history of the store, that is,
   * has not missed a restore. Having a leader shows this, because a leader is elected by a majority
   * with the same history. So the result is true if this member has a leader now. It is also true
   * if the member caught up with a leader earlier, and has found no member with a different history
   * since.
   */
  private boolean isOfStore() {
    return (catchUp.caughtUp() && !otherHistory.hasSeenOtherHistory())
        || log.status().leader() != null;
  }

  public UUID groupId() {
    return groupId;
  }

  private void leave(String loss) {
    try {
      files.quarantineCopiedLog();
    } catch (IOException | LogStorageException e) {
      LOG.log(Level.WARNING, "cannot quarantine the copy of the Raft log", e);
    }
    String heal = new Rescues(node.config(), ReplicaOpening.dataDirectory(node)).heal(node.self());
    node.ending()
        .haltAlone(
            loss
                + ", but the other replicas have all changes. It can rejoin while they run: '"
                + (SharedProcess.isActive() ? "toyctl down && " + heal + " && toyctl up" : heal)
                + "'");
  }

  /**
   * Halts this node, and keeps the store from starting until an operator has run {@code toyctl
   * heal}. Has an effect only in a store with exactly one order replica and one catalog replica,
   * both on the same host.
   *
   * @param loss a description of the evidence that the order replica has lost acknowledged changes
   */
  public void requireHeal(String loss) {
    Rescues rescues = new Rescues(node.config(), ReplicaOpening.dataDirectory(node));
    if (rescues.healsBothGroups()) {
      try {
        // Write the file plan.json, which marks a recovery as unfinished, because no node starts
        // while that file exists. If the store simply restarted, new entries would soon take the
        // indexes of the entries that the order replica's Raft log has lost. A later start could
        // then not detect the loss.
        new RecoveryFiles(ReplicaOpening.dataDirectory(node)).writePlan(NodeChanges.NONE);
        node.ending()
            .halt(
                loss
                    + ". Take from the last backup what it has, and continue without the rest: '"
                    + rescues.resume()
                    + "'",
                null);
      } catch (IOException e) {
        node.ending().halt(loss, e);
      }
      throw new StorageException(loss);
    }
  }

  /** Whether {@link #requireHeal} has an effect in this store. */
  public boolean haltsAtLoss() {
    return new Rescues(node.config(), ReplicaOpening.dataDirectory(node)).healsBothGroups();
  }

  /**
   * Halts this node because its H2 file is damaged. The next start rebuilds the file if possible.
   */
  public void damaged(StorageException found) {
    storageFailure.accept(found);
  }

  /**
   * The index of the last entry in this node's own Raft log when the node started, or -1 if that
   * log was empty.
   */
  public long logEnd() {
    return logEnd;
  }

  /** The name of the leader if another member leads, otherwise null. */
  public @Nullable String otherLeader() {
    String leader = log.status().leader();
    return node.name().equals(leader) ? null : leader;
  }

  /** Serves the calls that every member of a group answers. */
  public NodeRoutes withMemberRoutes(NodeRoutes routes) {
    return new MemberRoutes(node, log, decline)
        .addTo(routes.serveAsMember(log, readGuard))
        .serve(NodeCalls.CHECK_ROWS, rowCheck::answer)
        .serve(NodeCalls.KNOWN_LEVEL, _ -> FeatureLevel.NEWEST)
        .serve(NodeCalls.GROUP, _ -> memberGroup())
        .serve(FileLossMonitor.CALL, fileLoss::answer)
        .serve(RejoinPeers.call(node.self().role()), this::fence);
  }

  private RejoinPeers.Committed fence(RejoinPeers.Fence request) throws Exception {
    try {
      ReplicatedLog.Applied applied =
          log.commitNoOp().get(FENCE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return new RejoinPeers.Committed(node.name(), applied.index());
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  /** Adds a listener, and notifies it at once if this member already leads. */
  public void onLeadership(LeadershipListener listener) {
    events.add(listener);
  }

  /** Whether this member has applied all entries that were committed when it started. */
  public boolean caughtUp() {
    return catchUp.caughtUp();
  }

  /**
   * Sets whether the rows of this member differ from those of the majority. A member that differs
   * gives up leadership and refuses the reads of clients, but it still votes and stores log
   * entries.
   */
  public void setDiffers(boolean differs) {
    this.differs = differs;
  }

  public boolean differs() {
    return differs;
  }

  private boolean serves() {
    return node.serving().listens() && !differs;
  }

  public S state() {
    return state;
  }

  public ReplicatedLog log() {
    return log;
  }

  /** Returns the object that decides which requests this member may answer. */
  public ReadGuard readGuard() {
    return readGuard;
  }

  /**
   * Waits in the background until this member has applied all entries that were committed when it
   * started. Until the member has applied these entries, the status of the node is "starting".
   *
   * @param onCaughtUp runs when this member has applied all these entries
   */
  public void onceCaughtUp(Runnable onCaughtUp) {
    catchUp.start(onCaughtUp);
  }

  /**
   * The current status of this node.
   *
   * @param open whether the service of this node can answer requests; if not, the status is
   *     "starting"
   * @param leaderRole the role to report while this member leads
   * @param followerRole the role to report while this member does not lead
   * @param orders the number of orders in this replica, or null if the service stores no orders
   * @param hash the running hash of the orders, or null if the service stores no orders
   * @param missed a description of the orders that this member missed before its start, or null if
   *     it missed none
   */
  public NodeStatus status(
      boolean open,
      String leaderRole,
      String followerRole,
      @Nullable Long orders,
      @Nullable String hash,
      @Nullable String missed) {
    String atStart =
        rebuilt ? "rebuilt its H2 file" + (missed == null ? "" : "; " + missed) : missed;
    return status.build(open, leaderRole, followerRole, orders, hash, atStart, fileLoss.loss());
  }

  /**
   * Registers the gauges of this member.
   *
   * @param pendingRows the number of applied rows that are not in the H2 file yet
   */
  public void showMetrics(Supplier<Number> pendingRows) {
    metrics.show(log);
    node.withEachNodeList(() ->
        node.config().nodes(node.self().role()).stream()
            .map(Topology.Node::name)
            .filter(name -> !name.equals(node.name()))
            .forEach(peer -> metrics.showLag(log, peer)));
    metrics.show(database, disk, pendingRows);
  }

  @Override
  public void close() {
    events.closing();
    fileLoss.close();
    otherHistory.close();
    rowCheck.close();
    catchUp.close();
    decline.close();
    log.close();
  }
}
