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
 * Brings a member into a running group, either because the group was founded without this member,
 * or because the member has lost its Raft log. {@link MemberRejoin} describes the steps and proves
 * that they are safe. Each start of a member uses a new instance.
 *
 * @param <S> the type of the state to which the log applies its entries
 * @param peers sends requests to the other members
 * @param founders opens the channel through which new or restored members agree on the id of their
 *     group ({@link GroupFounding})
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

  /**
   * Agrees with the other members on the id of a new group. Returns null if the group has been
   * founded without this member. See {@link GroupFounding#await}.
   */
  @Nullable Founding agreeOnGroup(Founding own) {
    try (GroupFounding.Peers open = founders.get()) {
      Duration patience = own.restored() ? timeouts.restoredGroup() : timeouts.newGroup();
      return new GroupFounding(storage.group(), open, patience).await(own);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /**
   * Checks that another member has the same group id as this member, so that rows may be fetched
   * from it. Returns the given name.
   */
  String requireSameGroup(String member) throws IOException {
    if (!peers.group(member).group().equals(storage.group().id())) {
      throw new IOException(member + " has another history");
    }
    return member;
  }

  /**
   * Joins a group that was founded without this new or restored member.
   *
   * <p>The member may only seem to be new. If its host was lost with all its disks, it has
   * forgotten its earlier votes, and no file reveals that. The member therefore always joins by the
   * procedure for a lost Raft log, which is also safe for a member that is really new.
   */
  Ready<S> joinGroup() {
    LOG.log(
        Level.WARNING,
        "the group of {0} has begun without it; it joins like a member that has lost its log",
        storage.node());
    // Record first that a join is in progress. If this start fails, the next start must resume the
    // join, and must not mistake the leftover files for those of a full member.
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
   * Prepares the files of a member so that it can rejoin its group. Quarantines (renames) any
   * remaining files of the Raft log. Also quarantines the H2 file, unless it {@linkplain
   * #reasonToDistrust can be trusted}.
   */
  Ready<S> rejoin() {
    try {
      MemberRejoin.RejoinPoint point =
          MemberRejoin.findRejoinPoint(storage.group(), peers, timeouts.rejoin());
      MemberGroup store = groupOfOthers(point.leader());
      // Open or quarantine the H2 file first. The decision whether it can be trusted needs the old
      // Raft log, and the old founding.json, which identifies the history of the data. The next
      // steps replace both.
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

  /**
   * Returns the leader's description of its group, after checking that all other members have the
   * same group id. The rejoin relies on their log positions and terms, which would be meaningless
   * if they came from a different group.
   */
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
      doubt = reasonToDistrust(opened, store, point);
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

  /**
   * Returns the reason why the H2 file cannot be trusted, or null if it can. The file can be
   * trusted only if it certainly contains an earlier state of the group's current history.
   */
  private @Nullable String reasonToDistrust(
      DataFile.Opened<S> opened, MemberGroup store, MemberRejoin.RejoinPoint point) {
    Founding own = Founding.read(storage.home());
    if (!own.isPrefixOf(store.founding())) {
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
