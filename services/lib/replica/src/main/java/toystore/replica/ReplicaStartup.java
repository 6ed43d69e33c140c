package toystore.replica;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogPosition;
import toystore.db.log.MemberRejoin;
import toystore.db.log.ReplicatedState;
import toystore.db.log.files.DurableFiles;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.StorageException;
import toystore.node.LogDirectory;
import toystore.replica.MemberStorage.Ready;
import toystore.replica.StartDecision.RefusedException;
import toystore.settings.Founding;

/**
 * The normal start of a member, also after a crash: opens its files before it takes part in its
 * group. {@link StartPolicy} decides, and this class carries the decisions out. It replaces a
 * damaged H2 file, and fetches what lies between the end of that file and the beginning of the log.
 * A new or restored member first agrees on a group with the others, or may have to {@linkplain
 * ReplicaJoin join} its group.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
record ReplicaStartup<S extends ReplicatedState>(
    MemberStorage<S> storage,
    ReplicaJoin<S> join,
    ReplicaRemains<S> remains,
    StartTimeouts timeouts) {
  private static final System.Logger LOG = System.getLogger(ReplicaStartup.class.getName());

  /**
   * Prepares the files for a normal start.
   *
   * @throws StorageException if the member must not start
   */
  Ready<S> start() {
    try {
      return open();
    } catch (RefusedException e) {
      throw remains.withRemedy(e);
    }
  }

  /** Like {@link #start}, but throws a refusal as a {@link RefusedException}. */
  Ready<S> open() {
    CheckedLogFiles found = storage.openLog();
    boolean wasMember = storage.marker().exists();
    if (found instanceof CheckedLogFiles.Intact log) {
      Founding own = Founding.read(storage.home());
      if (!own.agreed()) {
        return foundOrJoin(own);
      }
      storage.marker().create();
      return new Ready<>(openFor(log, wasMember), log);
    }
    if (found instanceof CheckedLogFiles.Absent && storage.marker().isJoining()) {
      return join.joinGroup();
    }
    storage.policy().decide(found, storage.dataState(), wasMember).requireAllowed();
    // An interrupted start keeps its id, because the others may have begun with it.
    Founding last = Founding.read(storage.home());
    return foundOrJoin(last.agreed() || last.restored() ? Founding.proposed("") : last);
  }

  /** The first start of a new or restored member. */
  private Ready<S> foundOrJoin(Founding own) {
    try {
      if (storage.group().hasOneMember()) {
        return begin(new Founding(own.moment(), own.id(), List.of(own.id())));
      }
      own.write(storage.home());
      Founding agreed = join.agreeOnGroup(own);
      return agreed == null ? join.joinGroup() : begin(agreed);
    } catch (IOException e) {
      throw new StorageException(storage.node() + " cannot begin its group", e);
    }
  }

  /** If the process ends before the record is written, the member has not voted, and asks again. */
  private Ready<S> begin(Founding agreed) throws IOException {
    UUID before = LogDirectory.groupIn(storage.home());
    if (before != null && !before.equals(agreed.id())) {
      Path raft = storage.raft();
      DurableFiles.rename(raft.resolve(before.toString()), raft.resolve(agreed.id().toString()));
    }
    CheckedLogFiles.Intact log =
        storage.openLog() instanceof CheckedLogFiles.Intact restored
            ? restored
            : storage.engine().create(storage.group(agreed.id()), storage.raft(), LogPosition.NONE);
    agreed.write(storage.home());
    storage.marker().create();
    return new Ready<>(openFor(log, true), log);
  }

  /**
   * Opens the H2 file for a member with this log. Replaces a damaged file. If entries are missing
   * between the end of the file and the beginning of the log, fetches them from another member.
   */
  private DataFile.Opened<S> openFor(CheckedLogFiles.Intact log, boolean wasMember) {
    storage.policy().decide(log, storage.dataState(), wasMember).requireAllowed();
    DataFile.Opened<S> opened;
    try {
      opened = storage.data().open();
    } catch (DamagedFileException e) {
      String damage = String.valueOf(e.getMessage());
      storage.policy().decide(log, new DataFileState.Damaged(damage), wasMember).requireAllowed();
      storage.data().quarantine(damage);
      opened = storage.data().open();
    }
    try {
      StartDecision decision = storage.policy().decide(log, storage.openState(opened), wasMember);
      if (decision instanceof StartDecision.FetchMissing missing) {
        fetch(opened.state(), missing.index());
        decision = storage.policy().decide(log, storage.openState(opened), wasMember);
      }
      decision.requireAllowed();
      return opened;
    } catch (RuntimeException e) {
      opened.database().close();
      throw e;
    }
  }

  /**
   * Fetches missing rows from another member. These rows are safe to use, because a member applies
   * only committed entries.
   */
  private void fetch(S state, long index) {
    LOG.log(
        Level.INFO,
        "{0}: the data end at entry {1}; fetching the entries up to {2} from another member",
        storage.node(),
        Long.toString(state.recoveredPosition().index()),
        Long.toString(index));
    try {
      var _ =
          MemberRejoin.rebuild(
              storage.group(),
              member -> state.install(join.requireSameGroup(member)),
              index,
              timeouts.rebuild());
    } catch (IOException e) {
      throw new StorageException(storage.node() + " cannot be rebuilt now", e);
    }
  }
}
