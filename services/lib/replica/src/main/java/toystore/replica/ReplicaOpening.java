package toystore.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import toystore.db.log.LogGroup;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.StorageException;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.backup.BackupFiles;
import toystore.node.Node;
import toystore.replica.MemberStorage.Ready;
import toystore.replica.engine.LogEngines;
import toystore.replica.engine.LogMove;
import toystore.replica.start.FoundingServer;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.notes.Rescues;
import toystore.settings.EngineChange;
import toystore.settings.RecoveryFiles;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.Role;

/**
 * Prepares the files of a member in the way that the command line of its process requests.
 *
 * <ul>
 *   <li>Without an argument, {@link ReplicaStartup} prepares a normal start.
 *   <li>With {@code --heal yes}, {@link ReplicaHeal} prepares the start of a member that has lost
 *       its Raft log.
 *   <li>With {@code --convert-to ENGINE}, {@link EngineConversion} moves the Raft log to another
 *       engine.
 *   <li>With {@code --restore DIR}, {@link ReplicaRestore} creates the files from a backup.
 *   <li>With {@code --recover TASK}, {@link ReplicaRecovery} or {@link ReplicaRebuild} does this
 *       member's part of a recovery, in which the member continues without the rest of its group.
 * </ul>
 *
 * <p>In the last three cases, the process then exits instead of starting the member.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
final class ReplicaOpening<S extends ReplicatedState> {
  private final Node node;
  private final LogEngines engines;
  private final ReplicaRecovery.Reconciliation<S> reconciliation;
  private final RecoveryFiles recoveryFiles;
  private final Rescues rescues;

  ReplicaOpening(Node node, LogEngines engines, ReplicaRecovery.Reconciliation<S> reconciliation) {
    this.node = node;
    this.engines = engines;
    this.reconciliation = reconciliation;
    this.recoveryFiles = new RecoveryFiles(dataDirectory(node));
    this.rescues = new Rescues(node.config(), dataDirectory(node));
  }

  /**
   * Returns the open files with which the member starts. For a conversion, a restore or a recovery,
   * this method ends the process instead of returning.
   *
   * @param raft the directory of the member's Raft log
   * @param caller sends requests to the other members
   */
  Ready<S> open(LogGroup group, Path raft, DataFile<S> data, SocketNodeCaller caller)
      throws IOException {
    if (rescues.logsOf(node.self()).size() > 1) {
      throw new StorageException(rescues.mixedHistories().orElseThrow());
    }
    String target = node.argument("--convert-to");
    String task = node.argument("--recover");
    if (task == null && recoveryFiles.hasPlan()) {
      throw new StorageException(recoveryFiles.unfinished() + "; run '" + rescues.resume() + "'");
    }
    LogGroup members = task == null ? group : ReplicaGroup.alone(group.id(), group.self());
    LogMove move = new LogMove(raft);
    if (task != null) {
      // Called for its side effect: if a crash has interrupted the replacement of the Raft
      // directory, this call completes it.
      var _ = move.present();
    }
    Engine engine = target == null ? selected() : move.present();
    MemberStorage<S> storage =
        new MemberStorage<>(
            engines.get(engine), members, raft, MembershipMarker.of(node.directory()), data);
    ReplicaRemains<S> remains = new ReplicaRemains<>(storage, () -> remedies(task != null));
    ReplicaJoin<S> join =
        new ReplicaJoin<>(
            storage,
            new RejoinPeers(node.config(), node.self(), caller),
            () -> new FoundingServer(node.config(), node.self(), caller, this::waiting),
            StartTimeouts.DEFAULT);
    ReplicaStartup<S> startup = new ReplicaStartup<>(storage, join, remains, StartTimeouts.DEFAULT);
    ReplicaHeal<S> heal = new ReplicaHeal<>(storage, startup, join, remains);

    Path backup = node.backup();
    if (target != null) {
      new EngineConversion<>(storage, remains).moveLog(move, engines, EngineChange.engine(target));
    } else if (task != null) {
      recover(RecoveryFiles.Task.valueOf(task), storage, remains, heal);
    } else if (backup != null) {
      ReplicaRestore.restore(
          storage,
          ReplicaRestore.restorePoint(BackupFiles.open(backup).manifest()),
          node.argument("--copy"));
    } else {
      return node.argument("--heal") == null ? startup.start() : heal.heal();
    }
    throw node.ending().exit();
  }

  private void recover(
      RecoveryFiles.Task task,
      MemberStorage<S> storage,
      ReplicaRemains<S> remains,
      ReplicaHeal<S> heal)
      throws IOException {
    String backup = node.argument("--backup");
    if (backup != null && reconciliation instanceof ReplicaRebuild.FromBackup<S> rows) {
      ReplicaRebuild<S> rebuild =
          new ReplicaRebuild<>(remains, storage.raft(), storage.data(), rows, Path.of(backup));
      if (task == RecoveryFiles.Task.REBUILD) {
        rebuild.run(recoveryFiles);
      } else {
        rebuild.requireNoRebuildNeeded();
      }
      return;
    }
    ReplicaRecovery<S> recovery =
        new ReplicaRecovery<>(
            storage.engine(), storage.group(), storage.raft(), storage.data(), recoveryFiles);
    if (task == RecoveryFiles.Task.INSPECT) {
      recovery.inspect();
    } else if (task == RecoveryFiles.Task.CHECK) {
      recovery.check(remains, reconciliation);
    } else {
      // The recovered group gets a new id. Both engines ignore members with another group id, so
      // the former members cannot disturb the new group.
      LogGroup next = ReplicaGroup.alone(UUID.randomUUID(), storage.group().self());
      recovery.recover(heal, next, task, reconciliation);
    }
  }

  /**
   * Returns the advice for the operator that is added to the message of a refused start. During a
   * recovery, the advice says only to restore a backup, without a command line. toyctl, which runs
   * the recovery, chooses the command instead, because only toyctl sees the state of both the order
   * replicas and the catalog.
   */
  private ReplicaRemains.Remedies remedies(boolean inRecovery) {
    return new ReplicaRemains.Remedies(
        rescues.heal(node.self()),
        inRecovery ? Rescues.RESTORE : rescues.backupAdvice(node.self()));
  }

  /**
   * Returns the status that this node reports while it waits for the other members to found its
   * group.
   */
  private NodeStatus waiting() {
    return NodeStatus.withoutLog(
        node.name(),
        node.self().role() == Role.CATALOG ? "catalog" : "follower",
        "starting",
        node.config().cluster(),
        null,
        ProcessHandle.current().pid(),
        node.uptimeSeconds(),
        System.currentTimeMillis());
  }

  static Path dataDirectory(Node node) {
    return Objects.requireNonNull(node.directory().toAbsolutePath().getParent());
  }

  /** The engine that the settings select. Fails if the store is being moved to another engine. */
  private Engine selected() throws IOException {
    Engine unfinished = EngineChange.read(dataDirectory(node));
    if (unfinished != null) {
      throw new StorageException(
          "the change of this store to the engine "
              + EngineChange.name(unfinished)
              + " was interrupted. Complete it first: "
              + EngineChange.command(unfinished));
    }
    return node.config().replication().engine();
  }
}
