package toystore.replica;

import static java.util.Objects.requireNonNullElse;

import java.nio.file.Path;
import java.util.UUID;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogEngine;
import toystore.db.log.LogGroup;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.LogPositionTable;
import toystore.node.LogDirectory;

/**
 * The files of a member that has not started yet: its Raft log, its H2 file, and the {@link
 * MembershipMarker}, which records that the node has been a member.
 *
 * @param configured the group as the settings describe it
 * @param raft the directory of the member's Raft log
 * @param <S> the type of the state to which the log applies its entries
 */
record MemberStorage<S extends ReplicatedState>(
    LogEngine engine, LogGroup configured, Path raft, MembershipMarker marker, DataFile<S> data) {
  /**
   * The open files of a member that may start.
   *
   * @param log the files of the member's own Raft log
   */
  record Ready<S>(DataFile.Opened<S> opened, CheckedLogFiles.Intact log) {}

  String node() {
    return configured.self().name();
  }

  /**
   * Returns the group with the id that is found in the Raft directory. If the directory has no log,
   * the group has the id from the settings.
   */
  LogGroup group() {
    return group(requireNonNullElse(LogDirectory.groupIn(home()), configured.id()));
  }

  /** Returns a group with the configured members and the given id. */
  LogGroup group(UUID id) {
    return new LogGroup(id, configured.self(), configured.members(), configured.changed());
  }

  /** The directory of the node. */
  Path home() {
    return raft.toAbsolutePath().resolveSibling("");
  }

  StartPolicy policy() {
    return new StartPolicy(configured, raft, data.path());
  }

  CheckedLogFiles openLog() {
    return engine.open(group(), raft);
  }

  DataFileState dataState() {
    return data.exists() ? new DataFileState.Unopened() : new DataFileState.Absent();
  }

  DataFileState openState(DataFile.Opened<S> opened) {
    return new DataFileState.Open(
        opened.state().recoveredPosition(),
        opened.database().read(LogPositionTable::readInstalled));
  }
}
