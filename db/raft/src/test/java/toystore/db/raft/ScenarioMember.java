package toystore.db.raft;

import static toystore.tests.support.simulation.RaceScenario.check;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedState;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.VoteFile;
import toystore.db.raft.recovery.RaftDirectory;
import toystore.tests.support.disk.SimulatedDisk;

/**
 * The files, the state machine and the listener of one of three members. The state machine checks
 * that the member applies each entry once, in order, on one thread at a time, and not after the
 * member was closed.
 */
final class ScenarioMember implements ReplicatedState, LogListener {
  static final List<Member> MEMBERS = List.of(member(1), member(2), member(3));

  /** A time that no scenario reaches unless a wake-up is lost. */
  static final Duration NEVER = Duration.ofMinutes(10);

  final LogGroup group;
  final VoteFile voteFile;
  final PersistentState persistent;
  final RaftLog log;
  final CompletableFuture<Long> leads = new CompletableFuture<>();

  private final boolean applyMayBlock;
  private final AtomicBoolean applying = new AtomicBoolean();
  private volatile boolean closed;

  /** The command of each applied entry, and 0 for an entry without a command. */
  private volatile List<Byte> applied = List.of();

  ScenarioMember(Member self, boolean applyMayBlock) throws IOException {
    this.applyMayBlock = applyMayBlock;
    this.group = new LogGroup(new UUID(0, 1), self, MEMBERS);
    Path directory = new SimulatedDisk().root().resolve("raft");
    RaftDirectory.Intact files = RaftDirectory.createForNewMember(group.id(), MEMBERS, directory);
    Path current = RaftDirectory.currentDirectory(group.id(), directory);
    this.voteFile = new VoteFile(current);
    this.persistent = files.persistent();
    this.log = RaftLog.open(current, 4096, files.segments(), LogPosition.NONE);
  }

  /** On one host, the delayed requests to a follower would hide some lost wake-ups. */
  private static Member member(int id) {
    return new Member("member-" + id, id, "127.0.0." + id, id);
  }

  static LogSettings settings(Duration firstElectionTimeout) {
    return new LogSettings(NEVER, NEVER, firstElectionTimeout, NEVER, NEVER, 4096, 1000, 0);
  }

  List<Byte> applied() {
    return applied;
  }

  /** Notes that the member has been closed. */
  void closed() {
    closed = true;
    check(!applying.get(), "an entry is applied after the close");
  }

  @Override
  public Object apply(LogPosition position, byte[] command) {
    check(applying.compareAndSet(false, true), "two threads apply entries");
    check(!closed, "an entry is applied after the close");
    List<Byte> next = new ArrayList<>(applied);
    check(position.index() == next.size(), "an entry is applied out of order");
    next.add(command[0]);
    applied = next;
    applying.set(false);
    return command[0];
  }

  @Override
  public void skip(LogPosition position) {
    var _ = apply(position, new byte[] {0});
  }

  @Override
  public boolean applyMayBlock() {
    return applyMayBlock;
  }

  @Override
  public LogPosition recoveredPosition() {
    return LogPosition.NONE;
  }

  @Override
  public CompletableFuture<LogPosition> persist() {
    return CompletableFuture.completedFuture(LogPosition.NONE);
  }

  @Override
  public LogPosition install(String leader) {
    throw new AssertionError("no leader deletes entries");
  }

  @Override
  public void leadershipStarted(long term) {
    leads.complete(term);
  }

  @Override
  public void fatal(String message, @Nullable Throwable cause) {
    throw new AssertionError(message + ": " + cause, cause);
  }
}
