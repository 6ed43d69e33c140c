package toystore.replica;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStorageException;
import toystore.db.log.Member;
import toystore.db.log.MemberRejoin;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Quarantine;
import toystore.db.storage.StorageException;
import toystore.replica.MemberStorage.Ready;
import toystore.replica.start.GroupFounding;
import toystore.runtime.cluster.MemberGroup;
import toystore.settings.Founding;

/**
 * Brings a member into a group that has begun without it, or whose log it has lost. {@link
 * MemberRejoin} proves why that is safe. One object serves one start of a member.
 *
 * @param <S> the type of the state to which the log applies its entries
 * @param peers sends requests to the other members
 * @param founders begins to exchange records with other new or restored members
 */
record ReplicaJoin<S extends ReplicatedState>(
    MemberStorage<S> storage,
    Peers peers,
    Supplier<GroupFounding.Peers> founders,
    StartTimeouts timeouts) {
  private static final System.Logger LOG = System.getLogger(ReplicaJoin.class.getName());
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);

  /** The other members of the group. */
  interface Peers extends MemberRejoin.Peers {
    MemberGroup group(String member) throws IOException;
  }

  /** See {@link GroupFounding#await}. */
  @Nullable Founding agreeOnGroup(Founding own) {
    try (GroupFounding.Peers open = founders.get()) {
      Duration patience = own.restored() ? timeouts.restoredGroup() : timeouts.newGroup();
      return new GroupFounding(storage.group(), open, patience).await(own);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Returns the name of a member from which this one may fetch rows. */
  String requireSameGroup(String member) throws IOException {
    if (!peers.group(member).group().equals(storage.group().id())) {
      throw new IOException(member + " has another history");
    }
    return member;
  }

  /**
   * Joins a group that began without this new or restored member. If the host of this member was
   * lost with all its disks, the member has forgotten its votes. No file shows this, so every such
   * member joins like one that has lost its log, which is also safe for a new member.
   */
  Ready<S> joinGroup() {
    LOG.log(
        Level.WARNING,
        "the group of {0} has begun without it; it joins like a member that has lost its log",
        storage.node());
    // If this start fails, the next one must not take the files that are left for those of a
    // member.
    storage.marker().createForJoining();
    long deadline = System.nanoTime() + timeouts.rebuild().toNanos();
    while (true) {
      try {
        return rejoin();
      } catch (StorageException e) {
        if (System.nanoTime() - deadline > 0) {
          throw new StorageException(
              e.getMessage()
                  + ". Start all other members; each start of "
                  + storage.node()
                  + " tries again",
              e);
        }
        pause();
      }
    }
  }

  /**
   * Prepares the files of a member so that it can rejoin its group. The remains of the log are
   * quarantined. So is the H2 file, unless it {@linkplain #doubtAbout can be trusted}.
   */
  Ready<S> rejoin() {
    try {
      MemberRejoin.RejoinPoint point =
          MemberRejoin.findRejoinPoint(storage.group(), peers, timeouts.rejoin());
      MemberGroup store = groupOfOthers(point.leader());
      // The H2 file goes first, because only the other files show whether it can be trusted.
      DataFile.Opened<S> opened = openForRejoin(store, point);
      try {
        if (Files.exists(storage.raft())) {
          Path quarantined = Quarantine.setAside(storage.raft());
          LOG.log(
              Level.WARNING,
              "{0} was quarantined as {1}",
              storage.raft(),
              quarantined.getFileName());
        }
        store.founding().write(storage.home());
        MemberRejoin.Rejoined rejoined =
            MemberRejoin.rejoin(
                storage.engine(),
                storage.group(store.group()),
                storage.raft(),
                opened.state(),
                point);
        storage.marker().create();
        LOG.log(Level.INFO, "{0} continues from {1}", storage.node(), rejoined.reached());
        return new Ready<>(opened, rejoined.files());
      } catch (IOException | RuntimeException e) {
        opened.database().close();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageException(
          storage.node() + " cannot be healed now, and does not join its group: " + e.getMessage(),
          e);
    }
  }

  /** The position and the term of a member of another group say nothing about this one. */
  private MemberGroup groupOfOthers(String leader) throws IOException {
    MemberGroup store = peers.group(leader);
    for (Member other : storage.group().self().others(storage.group().members())) {
      if (!peers.group(other.name()).group().equals(store.group())) {
        throw new IOException(other.name() + " has another history than " + leader);
      }
    }
    return store;
  }

  private DataFile.Opened<S> openForRejoin(MemberGroup store, MemberRejoin.RejoinPoint point) {
    if (!storage.data().exists()) {
      return storage.data().open();
    }
    String doubt;
    try {
      DataFile.Opened<S> opened = storage.data().open();
      doubt = doubtAbout(opened, store, point);
      if (doubt == null) {
        return opened;
      }
      opened.database().close();
    } catch (DamagedFileException e) {
      doubt = String.valueOf(e.getMessage());
    }
    storage.data().quarantine(doubt);
    return storage.data().open();
  }

  /** Why the rows of the H2 file may differ from the first rows of the group, or null. */
  private @Nullable String doubtAbout(
      DataFile.Opened<S> opened, MemberGroup store, MemberRejoin.RejoinPoint point) {
    Founding own = Founding.read(storage.home());
    if (!own.leadsTo(store.founding())) {
      return "it belongs to another history";
    }
    LogPosition applied = opened.state().recoveredPosition();
    if (applied.index() >= point.index()) {
      return "it contains the entries up to "
          + applied
          + ", but this node was already stopped when the leader proposed the entry at "
          + point;
    }
    return own.agreed() && couldStart(opened)
        ? "an operator heals this node although its log is intact"
        : null;
  }

  private boolean couldStart(DataFile.Opened<S> opened) {
    try {
      return !(storage.policy().decide(storage.openLog(), storage.openState(opened), true)
          instanceof StartDecision.Refuse);
    } catch (LogStorageException _) {
      return false;
    }
  }

  private static void pause() {
    try {
      Thread.sleep(RETRY_DELAY);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static StorageException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new StorageException("interrupted while waiting for the other members", e);
  }
}
