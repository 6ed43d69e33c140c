package toystore.node.replica;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import toystore.db.log.LogPosition;
import toystore.db.log.MemberRejoin;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Quarantine;
import toystore.db.storage.StorageException;
import toystore.node.replica.MemberStorage.Ready;
import toystore.node.start.NewGroupCheck;

/**
 * Brings a member without a log into a group that is working already. {@link MemberRejoin} proves
 * why that is safe.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
final class ReplicaJoin<S extends ReplicatedState> {
  private static final System.Logger LOG = System.getLogger(ReplicaJoin.class.getName());
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);

  private final MemberStorage<S> storage;
  private final MemberRejoin.Peers peers;
  private final Supplier<NewGroupCheck.Announcements> announcements;
  private final StartTimeouts timeouts;

  /**
   * Creates an object for one start of a member.
   *
   * @param peers sends requests to the other members
   * @param announcements begins to exchange announcements with other members without files
   */
  ReplicaJoin(
      MemberStorage<S> storage,
      MemberRejoin.Peers peers,
      Supplier<NewGroupCheck.Announcements> announcements,
      StartTimeouts timeouts) {
    this.storage = storage;
    this.peers = peers;
    this.announcements = announcements;
    this.timeouts = timeouts;
  }

  /** Whether no member has voted yet, so that this member may create its files. */
  boolean isNewGroup() {
    if (storage.group().hasOneMember()) {
      return true;
    }
    try (NewGroupCheck.Announcements open = announcements.get()) {
      return new NewGroupCheck(storage.group(), peers, open, timeouts.newGroup()).isNew();
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /**
   * Joins a group that was working before this member had any files. If the host of this member was
   * lost with all its disks, the member has forgotten its votes. No file shows this, so every such
   * member joins like one that has lost its log, which is also safe for a new member.
   */
  Ready<S> joinGroup() {
    LOG.log(
        Level.WARNING,
        "{0} has no files, but its group has voted; it joins like a member that has lost its log",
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
   * quarantined. The H2 file is kept if it is undamaged and ends before the entry that the leader
   * commits for the rejoin.
   */
  Ready<S> rejoin() {
    try {
      MemberRejoin.RejoinPoint point =
          MemberRejoin.findRejoinPoint(storage.group(), peers, timeouts.rejoin());
      if (Files.exists(storage.raft())) {
        Path quarantined = Quarantine.setAside(storage.raft());
        LOG.log(
            Level.WARNING, "{0} was quarantined as {1}", storage.raft(), quarantined.getFileName());
      }
      DataFile.Opened<S> opened = openForRejoin(point);
      try {
        MemberRejoin.Rejoined rejoined =
            MemberRejoin.rejoin(
                storage.engine(), storage.group(), storage.raft(), opened.state(), point);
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

  private DataFile.Opened<S> openForRejoin(MemberRejoin.RejoinPoint point) {
    DataFile.Opened<S> opened;
    try {
      opened = storage.data().open();
    } catch (DamagedFileException e) {
      storage.data().quarantine(String.valueOf(e.getMessage()));
      return storage.data().open();
    }
    LogPosition applied = opened.state().recoveredPosition();
    if (applied.index() >= point.index()) {
      // The rejoin point is an entry that the leader proposed after this member had stopped. A file
      // that already contains an entry with this index is therefore invalid.
      opened.database().close();
      storage
          .data()
          .quarantine(
              "it contains the entries up to "
                  + applied
                  + ", but this node was already stopped when the leader proposed the entry at "
                  + point);
      return storage.data().open();
    }
    return opened;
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
