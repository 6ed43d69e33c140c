package toystore.replica;

import java.io.IOException;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.StorageException;
import toystore.replica.StartDecision.RefusedException;
import toystore.replica.engine.LogEngines;
import toystore.replica.engine.LogMove;
import toystore.settings.ReplicationSettings.Engine;

/**
 * The step of {@code toyctl engine convert} that runs for each member: it converts the member's
 * Raft log to another engine.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
record EngineConversion<S extends ReplicatedState>(
    MemberStorage<S> storage, ReplicaRemains<S> remains) {

  /**
   * Moves the Raft log of this member to another engine. The member stays stopped.
   *
   * @throws StorageException if the member's files would not allow a normal start, or if the member
   *     must first fetch missing entries from another member
   */
  void moveLog(LogMove move, LogEngines engines, Engine target) throws IOException {
    try {
      if (!move.isDone(target)) {
        moveIntactLog(move, engines, target);
      }
    } catch (RefusedException e) {
      throw remains.withRemedy(e);
    }
  }

  private void moveIntactLog(LogMove move, LogEngines engines, Engine target) throws IOException {
    CheckedLogFiles found = storage.openLog();
    boolean wasMember = storage.marker().exists();
    storage.policy().decide(found, storage.dataState(), wasMember).requireAllowed();
    if (!(found instanceof CheckedLogFiles.Intact log)) {
      // This node has never started, so it has no log.
      return;
    }
    DataFile.Opened<S> opened = storage.data().open();
    try {
      StartDecision decision = storage.policy().decide(log, storage.openState(opened), wasMember);
      if (decision instanceof StartDecision.FetchMissing missing) {
        throw new StorageException(
            storage.node()
                + " lacks the entries up to "
                + missing.index()
                + ", which only another member can provide. Start the store once with its present"
                + " engine");
      }
      decision.requireAllowed();
      move.move(storage.group(), log, opened.state().recoveredPosition(), engines, target);
    } finally {
      opened.database().close();
    }
  }
}
