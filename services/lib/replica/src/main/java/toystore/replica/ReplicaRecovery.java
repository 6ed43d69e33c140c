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
 * Makes a stopped replica the only member of a new group (docs/internals/design/node.md). After an
 * interruption, each step can be repeated: the old log stays until the H2 file has all its entries.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
public final class ReplicaRecovery<S extends ReplicatedState> {
  private static final System.Logger LOG = System.getLogger(ReplicaRecovery.class.getName());

  /** Makes the state of one group agree with that of the other group. */
  public interface Reconciliation<S> {
    /**
     * Fails if {@link #apply} would, and changes nothing.
     *
     * @param complete whether the log has nothing to add to this state
     * @throws IOException if a row is damaged
     */
    void check(S state, boolean complete) throws IOException;

    /**
     * Changes a state that has applied the whole log, and moves it to a later position.
     *
     * @param term the term of that position
     */
    void apply(S state, long term, RecoveryFiles.Task task, RecoveryFiles files) throws IOException;
  }

  private final LogEngine engine;
  private final LogGroup old;
  private final Path raft;
  private final DataFile<S> data;
  private final RecoveryFiles files;

  /**
   * @param old the group to which the log belongs, without its other members
   */
  ReplicaRecovery(
      LogEngine engine, LogGroup old, Path raft, DataFile<S> data, RecoveryFiles files) {
    this.engine = engine;
    this.old = old;
    this.raft = raft;
    this.data = data;
    this.files = files;
  }

  /** Reports where the files end. Fails if they are not intact. */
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

  /** Fails if {@link #recover} would refuse the files. Moves none of them. */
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
      // The log can rebuild the file. After a refusal, this record would keep the node from
      // starting.
      data.recordDamage(damaged.reason());
    }
  }

  /**
   * Applies all entries, committed or not, and begins the log of the new group after them.
   *
   * @param heal opens what is left of the files, as for the only member of the old group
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
        // A state that was fetched from another member can contradict the rest of the log.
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
