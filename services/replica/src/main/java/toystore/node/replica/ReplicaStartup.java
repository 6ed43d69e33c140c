package toystore.node.replica;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import toystore.config.ReplicationSettings.Engine;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogContent;
import toystore.db.log.LogEngine;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStorageException;
import toystore.db.log.MemberRejoin;
import toystore.db.log.ReplicatedState;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.LogPositionTable;
import toystore.db.storage.Quarantine;
import toystore.db.storage.StorageException;
import toystore.node.engine.LogEngines;
import toystore.node.engine.LogMove;
import toystore.node.start.NewGroupCheck;

/**
 * Opens the files of a member before the member takes part in its group, and rebuilds lost files if
 * possible. {@link StartPolicy} makes the decisions of a normal start, and this class carries them
 * out.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
final class ReplicaStartup<S extends ReplicatedState> {
  private static final System.Logger LOG = System.getLogger(ReplicaStartup.class.getName());

  private static final Duration RETRY_DELAY = Duration.ofMillis(200);

  /**
   * How long a start waits for other members.
   *
   * @param rebuild the maximum wait until another member provides the missing entries
   * @param rejoin the maximum wait until all other members have applied the leader's no-op entry;
   *     shorter than {@code rebuild}, because an operator waits for the result
   * @param newGroup how long new members wait for the last member of their group
   */
  record Timeouts(Duration rebuild, Duration rejoin, Duration newGroup) {
    static final Timeouts DEFAULT =
        new Timeouts(Duration.ofSeconds(60), Duration.ofSeconds(8), Duration.ofSeconds(20));
  }

  /**
   * What a refusal recommends.
   *
   * @param heal a command
   * @param restore a sentence
   */
  record Remedies(String heal, String restore) {}

  /** A refusal of the {@link StartPolicy}. Other failures, such as a full disk, show no loss. */
  private static final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RefusedException(String reason) {
      super(reason);
    }
  }

  private final String node;
  private final LogEngine engine;
  private final LogGroup group;
  private final Path raft;
  private final MembershipMarker marker;
  private final DataFile<S> data;
  private final MemberRejoin.Peers peers;
  private final Supplier<NewGroupCheck.Announcements> announcements;
  private final Timeouts timeouts;
  private final StartPolicy policy;
  private final Supplier<Remedies> remedies;

  /**
   * Creates an object for one start of a member.
   *
   * @param raft the directory of the member's Raft log
   * @param peers sends requests to the other members
   * @param announcements begins to exchange announcements with other members without files
   */
  ReplicaStartup(
      LogEngine engine,
      LogGroup group,
      Path raft,
      MembershipMarker marker,
      DataFile<S> data,
      MemberRejoin.Peers peers,
      Supplier<NewGroupCheck.Announcements> announcements,
      Timeouts timeouts,
      Supplier<Remedies> remedies) {
    this.node = group.self().name();
    this.engine = engine;
    this.group = group;
    this.raft = raft;
    this.marker = marker;
    this.data = data;
    this.peers = peers;
    this.announcements = announcements;
    this.timeouts = timeouts;
    this.remedies = remedies;
    this.policy = new StartPolicy(group, raft, data.path());
  }

  /**
   * The open files of a member that may start.
   *
   * @param log the files of the member's own Raft log
   */
  record Ready<S>(DataFile.Opened<S> opened, CheckedLogFiles.Intact log) {}

  /**
   * Prepares the files for a normal start.
   *
   * @throws StorageException if the member must not start
   */
  Ready<S> start() {
    try {
      return open();
    } catch (RefusedException e) {
      throw withRemedy(e);
    }
  }

  private StorageException withRemedy(RefusedException refusal) {
    return new StorageException(refusal.getMessage() + ". " + remedy());
  }

  private String remedy() {
    String heal = "'" + remedies.get().heal() + "'";
    if (!group.hasOneMember()) {
      return "It can rejoin while all other members run: " + heal;
    }
    try {
      return decideHeal(inspectData(_ -> {})) instanceof StartDecision.Refuse
          ? remedies.get().restore()
          : "Continue with the data that are left, which may lack the last changes: " + heal;
    } catch (StorageException | LogStorageException e) {
      return "Its remaining files cannot be checked now: "
          + e.getMessage()
          + (e.getCause() == null ? "" : ": " + e.getCause().getMessage());
    }
  }

  private Ready<S> open() {
    CheckedLogFiles found = engine.open(group, raft);
    boolean wasMember = marker.exists();
    if (found instanceof CheckedLogFiles.Intact log) {
      marker.create();
      return new Ready<>(openFor(log, wasMember), log);
    }
    if (found instanceof CheckedLogFiles.Absent && marker.isJoining()) {
      return joinGroup();
    }
    requireAllowed(policy.decide(found, dataState(), wasMember));
    return isNewGroup() ? createMember() : joinGroup();
  }

  private boolean isNewGroup() {
    if (group.hasOneMember()) {
      return true;
    }
    try (NewGroupCheck.Announcements open = announcements.get()) {
      return new NewGroupCheck(group, peers, open, timeouts.newGroup()).isNew();
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /**
   * Joins a group that was working before this member had any files. If the host of this member was
   * lost with all its disks, the member has forgotten its votes. No file shows this, so every such
   * member joins like one that has lost its log, which is also safe for a new member.
   */
  private Ready<S> joinGroup() {
    LOG.log(
        Level.WARNING,
        "{0} has no files, but its group has voted; it joins like a member that has lost its log",
        node);
    // If this start fails, the next one must not take the files that are left for those of a
    // member.
    marker.createForJoining();
    long deadline = System.nanoTime() + timeouts.rebuild().toNanos();
    while (true) {
      try {
        return rejoin();
      } catch (StorageException e) {
        if (System.nanoTime() - deadline > 0) {
          throw new StorageException(
              e.getMessage() + ". Start all other members; each start of " + node + " tries again",
              e);
        }
        pause();
      }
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

  private DataFileState dataState() {
    return data.exists() ? new DataFileState.Unopened() : new DataFileState.Absent();
  }

  private static void requireAllowed(StartDecision decision) {
    if (decision instanceof StartDecision.Refuse refusal) {
      throw new RefusedException(refusal.message());
    }
  }

  private Ready<S> createMember() {
    // The log is created before the membership marker. If the process ends between these two steps,
    // the member has not voted.
    CheckedLogFiles.Intact log = engine.create(group, raft, LogPosition.NONE);
    marker.create();
    return new Ready<>(data.open(), log);
  }

  /**
   * Opens the H2 file for a member with this log. Replaces a damaged file. If entries are missing
   * between the end of the file and the beginning of the log, fetches them from another member.
   */
  private DataFile.Opened<S> openFor(CheckedLogFiles.Intact log, boolean wasMember) {
    requireAllowed(policy.decide(log, dataState(), wasMember));
    DataFile.Opened<S> opened;
    try {
      opened = data.open();
    } catch (DamagedFileException e) {
      String damage = String.valueOf(e.getMessage());
      requireAllowed(policy.decide(log, new DataFileState.Damaged(damage), wasMember));
      data.quarantine(damage);
      opened = data.open();
    }
    try {
      StartDecision decision = policy.decide(log, openState(opened), wasMember);
      if (decision instanceof StartDecision.FetchMissing missing) {
        fetch(opened.state(), missing.index());
        decision = policy.decide(log, openState(opened), wasMember);
      }
      requireAllowed(decision);
      return opened;
    } catch (RuntimeException e) {
      opened.database().close();
      throw e;
    }
  }

  /**
   * Moves the log of this member to another engine. The member stays stopped.
   *
   * @throws StorageException if the member must not start with its files, or needs entries of other
   *     members first
   */
  void moveLog(LogMove move, LogEngines engines, Engine target) throws IOException {
    try {
      if (!move.isDone(target)) {
        moveIntactLog(move, engines, target);
      }
    } catch (RefusedException e) {
      throw withRemedy(e);
    }
  }

  private void moveIntactLog(LogMove move, LogEngines engines, Engine target) throws IOException {
    CheckedLogFiles found = engine.open(group, raft);
    boolean wasMember = marker.exists();
    requireAllowed(policy.decide(found, dataState(), wasMember));
    if (!(found instanceof CheckedLogFiles.Intact log)) {
      // This node has never started, so it has no log.
      return;
    }
    DataFile.Opened<S> opened = data.open();
    try {
      StartDecision decision = policy.decide(log, openState(opened), wasMember);
      if (decision instanceof StartDecision.FetchMissing missing) {
        throw new StorageException(
            node
                + " lacks the entries up to "
                + missing.index()
                + ", which only another member can provide. Start the store once with its present"
                + " engine");
      }
      requireAllowed(decision);
      move.move(group, log, opened.state().recoveredPosition(), engines, target);
    } finally {
      opened.database().close();
    }
  }

  /**
   * Creates the files of a new member from a backup. The state of the member reads the backup in
   * {@link ReplicatedState#install}. The member stays stopped.
   *
   * @throws StorageException if the member already has files, or if the backup is damaged
   */
  void restore() {
    if (data.exists() || !(engine.open(group, raft) instanceof CheckedLogFiles.Absent)) {
      throw new StorageException(node + " already has files, which a restore would replace");
    }
    DataFile.Opened<S> opened = data.open();
    try {
      LogPosition restored = opened.state().install("the backup");
      // The log is created last: the member refuses to start with an H2 file but without a log.
      engine.createCopy(
          group, raft, new LogContent(restored.term(), null, restored, receiver -> {}));
    } catch (IOException e) {
      throw new StorageException(node + " cannot be restored", e);
    } finally {
      opened.database().close();
    }
  }

  private DataFileState openState(DataFile.Opened<S> opened) {
    return new DataFileState.Open(
        opened.state().recoveredPosition(),
        opened.database().read(LogPositionTable::readInstalled));
  }

  /**
   * Fetches missing rows from another member. These rows are safe to use, because a member applies
   * only committed entries.
   */
  private void fetch(S state, long index) {
    LOG.log(
        Level.INFO,
        "{0}: the data end at entry {1}; fetching the entries up to {2} from another member",
        node,
        Long.toString(state.recoveredPosition().index()),
        Long.toString(index));
    try {
      var _ = MemberRejoin.rebuild(group, state, index, timeouts.rebuild());
    } catch (IOException e) {
      throw new StorageException(node + " cannot be rebuilt now", e);
    }
  }

  /**
   * Prepares the files of a member that has lost its log. Only an operator may request such a
   * start.
   *
   * @throws StorageException if the member cannot be healed now
   */
  Ready<S> heal() {
    // The marker is created first, so that a normal start after a failed attempt creates no new
    // member.
    if (group.hasOneMember()) {
      marker.create();
      return healOnlyMember();
    }
    marker.createForJoining();
    return rejoin();
  }

  /**
   * Starts the only member of a group with what is left of its files: the H2 file, and the intact
   * entries of the log that continue it. Later changes are lost.
   */
  private Ready<S> healOnlyMember() {
    try {
      return open();
    } catch (RefusedException e) {
      LOG.log(Level.WARNING, String.valueOf(e.getMessage()));
    }
    DataFileState dataState = requireHealable(_ -> {});
    LogPosition applied = applied(dataState);
    CheckedLogFiles.Intact log = engine.replaceDamaged(group, raft, applied);
    if (dataState instanceof DataFileState.Damaged damaged) {
      data.quarantine(damaged.reason());
    }
    LOG.log(
        Level.WARNING,
        "{0} continues after entry {1}; later entries are lost",
        node,
        Long.toString(Math.max(log.lastIndex(), applied.index())));
    return new Ready<>(data.open(), log);
  }

  /**
   * Fails unless the only member of a group can be healed. Moves no file.
   *
   * @param check receives the state in the H2 file, if the file opens
   */
  DataFileState requireHealable(Consumer<S> check) {
    DataFileState dataState = inspectData(check);
    if (decideHeal(dataState) instanceof StartDecision.Refuse refusal) {
      throw new StorageException(refusal.message() + ". " + remedies.get().restore());
    }
    return dataState;
  }

  private DataFileState inspectData(Consumer<S> check) {
    if (!data.exists()) {
      return new DataFileState.Absent();
    }
    try {
      DataFile.Opened<S> opened = data.open();
      try (Database _ = opened.database()) {
        check.accept(opened.state());
        return openState(opened);
      }
    } catch (DamagedFileException e) {
      return new DataFileState.Damaged(String.valueOf(e.getMessage()));
    }
  }

  private static LogPosition applied(DataFileState dataState) {
    return dataState instanceof DataFileState.Open open ? open.applied() : LogPosition.NONE;
  }

  private StartDecision decideHeal(DataFileState dataState) {
    StartDecision normal = policy.decide(engine.open(group, raft), dataState, true);
    if (!(normal instanceof StartDecision.Refuse)) {
      return normal;
    }
    Path trial = raft.resolveSibling(raft.getFileName() + ".trial");
    try (Closeable _ = () -> DurableFiles.deleteTree(trial)) {
      DurableFiles.deleteTree(trial);
      return policy.decideWithRemains(salvage(trial, applied(dataState)), dataState);
    } catch (IOException e) {
      throw new StorageException("cannot write " + trial, e);
    }
  }

  /** The log, or if it is damaged, a copy in this directory of the part that best fits an index. */
  CheckedLogFiles.Intact intactEntries(Path trial, long index) throws IOException {
    return engine.open(group, raft) instanceof CheckedLogFiles.Intact log
        ? log
        : salvage(trial, new LogPosition(0, index - 1));
  }

  /** An engine renames the log that it repairs, so it gets a directory of links for this trial. */
  private CheckedLogFiles.Intact salvage(Path trial, LogPosition applied) throws IOException {
    Path links = Files.createDirectories(trial.resolve("log"));
    for (Path entry : StoredFiles.list(raft)) {
      Files.createSymbolicLink(links.resolve(entry.getFileName()), entry.toAbsolutePath());
    }
    return engine.replaceDamaged(group, links, applied);
  }

  /**
   * Prepares the files of a member so that it can rejoin its group. The remains of the log are
   * quarantined. The H2 file is kept if it is undamaged and ends before the entry that the leader
   * commits for the rejoin.
   */
  private Ready<S> rejoin() {
    try {
      MemberRejoin.RejoinPoint point =
          MemberRejoin.findRejoinPoint(group, peers, timeouts.rejoin());
      if (Files.exists(raft)) {
        Path quarantined = Quarantine.setAside(raft);
        LOG.log(Level.WARNING, "{0} was quarantined as {1}", raft, quarantined.getFileName());
      }
      DataFile.Opened<S> opened = openForRejoin(point);
      try {
        MemberRejoin.Rejoined rejoined =
            MemberRejoin.rejoin(engine, group, raft, opened.state(), point);
        marker.create();
        LOG.log(Level.INFO, "{0} continues from {1}", node, rejoined.reached());
        return new Ready<>(opened, rejoined.files());
      } catch (IOException | RuntimeException e) {
        opened.database().close();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageException(
          node + " cannot be healed now, and does not join its group: " + e.getMessage(), e);
    }
  }

  private DataFile.Opened<S> openForRejoin(MemberRejoin.RejoinPoint point) {
    DataFile.Opened<S> opened;
    try {
      opened = data.open();
    } catch (DamagedFileException e) {
      data.quarantine(String.valueOf(e.getMessage()));
      return data.open();
    }
    LogPosition applied = opened.state().recoveredPosition();
    if (applied.index() >= point.index()) {
      // The rejoin point is an entry that the leader proposed after this member had stopped. A file
      // that already contains an entry with this index is therefore invalid.
      opened.database().close();
      data.quarantine(
          "it contains the entries up to "
              + applied
              + ", but this node was already stopped when the leader proposed the entry at "
              + point);
      return data.open();
    }
    return opened;
  }
}
