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
 * The normal start of a member, including the start after a crash. It opens the member's files
 * before the member takes part in its group. {@link StartPolicy} makes the decisions, and this
 * class carries them out.
 *
 * <p>This class replaces a damaged H2 file. If there is a gap between the last change in the H2
 * file and the first entry of the Raft log, it fetches the missing rows from another member. A new
 * or restored member first agrees with the other members on the id of their group, or {@linkplain
 * ReplicaJoin joins} the group if it was founded without this member.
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

  /**
   * Prepares the files like {@link #start}, but reports a refused start as a {@link
   * RefusedException}, without advice for the operator.
   */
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
    // If an earlier first start was interrupted, reuse the group id that this member proposed then.
    // The other members may already have founded the group with that proposal.
    Founding last = Founding.read(storage.home());
    return foundOrJoin(last.agreed() || last.restored() ? Founding.proposed("") : last);
  }

  /**
   * Carries out the first start of a new or restored member. Founds a group together with the other
   * members, or joins the group if they have already founded it.
   */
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

  /**
   * Prepares the Raft log for the agreed group id, stores the agreement, and opens the H2 file. A
   * crash before the agreement is stored is harmless: the member has not voted yet, and asks the
   * other members again at its next start.
   */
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
   * Opens the H2 file for a member with this Raft log. Replaces a damaged file. If entries are
   * missing between the end of the H2 file and the beginning of the Raft log, fetches their changes
   * from another member.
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
