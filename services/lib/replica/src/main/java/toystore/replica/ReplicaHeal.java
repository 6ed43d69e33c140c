package toystore.replica;

import java.lang.System.Logger.Level;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.StorageException;
import toystore.replica.MemberStorage.Ready;
import toystore.replica.StartDecision.RefusedException;

/**
 * Prepares the files of a member for the special start that {@code toyctl heal} requests. An
 * operator uses this command if the normal start of the member is refused.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
record ReplicaHeal<S extends ReplicatedState>(
    MemberStorage<S> storage,
    ReplicaStartup<S> startup,
    ReplicaJoin<S> join,
    ReplicaRemains<S> remains) {
  private static final System.Logger LOG = System.getLogger(ReplicaHeal.class.getName());

  /**
   * Prepares the files of a member that has lost its Raft log. Only an operator may request such a
   * start.
   *
   * @throws StorageException if the member cannot be healed now
   */
  Ready<S> heal() {
    // Create the membership marker first. If the heal then fails, the marker keeps a later normal
    // start from treating this node as a new member that has never voted.
    if (storage.group().hasOneMember()) {
      storage.marker().create();
      return healOnlyMember();
    }
    storage.marker().createForJoining();
    return join.rejoin();
  }

  /**
   * Opens the remaining files of a group's only member: the H2 file, and the intact entries of the
   * Raft log that follow the last change in that file. Later changes are lost.
   */
  private Ready<S> healOnlyMember() {
    try {
      return startup.open();
    } catch (RefusedException e) {
      LOG.log(Level.WARNING, String.valueOf(e.getMessage()));
    }
    DataFileState dataState = remains.requireHealable(_ -> {});
    LogPosition applied = ReplicaRemains.applied(dataState);
    CheckedLogFiles.Intact log =
        storage.engine().replaceDamaged(storage.group(), storage.raft(), applied);
    if (dataState instanceof DataFileState.Damaged damaged) {
      storage.data().quarantine(damaged.reason());
    }
    LOG.log(
        Level.WARNING,
        "{0} continues after entry {1}; later entries are lost",
        storage.node(),
        Long.toString(Math.max(log.lastIndex(), applied.index())));
    return new Ready<>(storage.data().open(), log);
  }
}
