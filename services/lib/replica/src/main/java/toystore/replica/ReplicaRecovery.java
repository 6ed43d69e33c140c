package toystore.replica;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogContent;
import toystore.db.log.LogEngine;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.StorageException;
import toystore.replica.engine.LogMove;
import toystore.settings.RecoveryFiles;

/**
 * Makes a stopped replica the only member of a new group (docs/internals/design/node.md). Each step
 * can be repeated after an interruption, because the old Raft log is kept until the H2 file
 * contains the changes of all its entries.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
public final class ReplicaRecovery<S extends ReplicatedState> {
  private static final System.Logger LOG = System.getLogger(ReplicaRecovery.class.getName());

  /**
   * The steps of a recovery that are specific to a service. They make the catalog's stock and the
   * orders agree. This is needed because the surviving catalog replica can be ahead of the
   * surviving order replica, or behind it.
   */
  public interface Reconciliation<S> {
    /**
     * Fails if {@link #apply} would fail for this state. Changes nothing.
     *
     * @param complete whether the state already contains the changes of all entries in the Raft log
     * @throws IOException if a row is damaged
     */
    void check(S state, boolean complete) throws IOException;

    /**
     * Reconciles a state that has applied the whole Raft log, and advances the state to a new log
     * position after the end of that log.
     *
     * @param term the term of the new position
     */
    void apply(S state, long term, RecoveryFiles.Task task, RecoveryFiles files) throws IOException;
  }

  private final LogEngine engine;
  private final LogGroup old;
  private final Path raft;
  private final DataFile<S> data;
  private final RecoveryFiles files;

  /**
   * Creates the recovery of one replica.
   *
   * @param old the group to which the existing Raft log belongs, with this replica as its only
   *     member
   */
  ReplicaRecovery(
      LogEngine engine, LogGroup old, Path raft, DataFile<S> data, RecoveryFiles files) {
    this.engine = engine;
    this.old = old;
    this.raft = raft;
    this.data = data;
    this.files = files;
  }

  /**
   * Writes the last log position in this replica's files to the recovery directory, where toyctl
   * reads it. Fails if the files are not intact.
   */
  void inspect() throws IOException {
    String node = old.self().name();
    if (!(engine.open(old, raft) instanceof CheckedLogFiles.Intact log) || !data.exists()) {
      throw new StorageException("its Raft log or its H2 file is damaged or missing");
    }
    DataFile.Opened<S> opened = data.open();
    try (Database _ = opened.database()) {
      LogPosition[] end = {opened.state().recoveredPosition()};
      if (end[0].index() < log.firstIndex() - 1) {
        throw new StorageException("its H2 file ends before its Raft log begins");
      }
      log.readTo((position, _) -> {
        end[0] = position.compareTo(end[0]) > 0 ? position : end[0];
        return true;
      });
      long applied = opened.state().recoveredPosition().index();
      files.writeEnd(node, new RecoveryFiles.End(end[0].term(), end[0].index(), applied));
    }
  }

  /** Fails if {@link #recover} would refuse the files. Moves no file. */
  void check(ReplicaRemains<S> remains, Reconciliation<S> reconciliation) {
    long logEnd =
        engine.open(old, raft) instanceof CheckedLogFiles.Intact log
            ? log.lastIndex()
            : Long.MAX_VALUE;
    DataFileState found =
        remains.requireHealable(state -> {
          try {
            reconciliation.check(state, state.recoveredPosition().index() >= logEnd);
          } catch (IOException e) {
            throw new DamagedFileException(data.path() + ": " + e.getMessage(), e);
          }
        });
    if (found instanceof DataFileState.Damaged damaged) {
      // Mark the H2 file as damaged, so that it will be rebuilt from the Raft log. Do this only
      // after requireHealable has confirmed that a rebuild is possible. Otherwise the recovery
      // would be refused, and the mark would also block the normal start of a node that might still
      // be able to run.
      data.recordDamage(damaged.reason());
    }
  }

  /**
   * Applies all entries of the old Raft log, committed or not. Then creates the Raft log of the new
   * group, which begins after these entries.
   *
   * @param heal opens the remaining files, treating this replica as the only member of the old
   *     group
   */
  void recover(
      ReplicaHeal<S> heal, LogGroup next, RecoveryFiles.Task task, Reconciliation<S> reconciliation)
      throws IOException {

    if (!(engine.open(old, raft) instanceof CheckedLogFiles.Intact)) {
      files.warn(
          List.of(
              "the Raft log of "
                  + old.self().name()
                  + " was damaged or missing, so its last changes may be lost"));
    }
    MemberStorage.Ready<S> ready = heal.heal();
    try (Database _ = ready.opened().database()) {
      S state = ready.opened().state();
      replay(ready.log(), state);
      long term = Math.max(ready.log().currentTerm(), state.persist().join().term()) + 1;
      reconciliation.apply(state, term, task, files);
      LogPosition base = state.persist().join();
      new LogMove(raft).replace(engine, next, new LogContent(term, null, base, _ -> {}));
      LOG.log(
          Level.WARNING,
          "{0} is now the only member of a new group, which begins after {1}",
          old.self().name(),
          base);
    }
  }

  static void replay(LogContent.EntrySource log, ReplicatedState state) throws IOException {
    LogPosition applied = state.recoveredPosition();
    log.readTo((position, command) -> {
      if (position.index() <= applied.index()) {
        // Skip the entries that are already applied. Stop if the entry at the applied index has a
        // different term: the state was then fetched from another member, and the rest of this log
        // conflicts with it.
        return position.index() < applied.index() || position.equals(applied);
      }
      if (command.length == 0) {
        state.skip(position);
      } else {
        var _ = state.apply(position, command);
      }
      return true;
    });
  }
}
