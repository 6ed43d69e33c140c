package toystore.db.raft;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.VoteFile;
import toystore.db.raft.recovery.RaftDirectory;
import toystore.db.raft.spec.RecordedDecisions;
import toystore.tests.support.conformance.FixedState;
import toystore.tests.support.conformance.RecordedEvents;
import toystore.tests.support.ports.TestPorts;

/**
 * A group of three real members, with threads, connections and files. The members elect a leader,
 * the leader is killed and starts again, leadership is transferred, and at last the leader is
 * alone. Clients submit commands all the time. The function receives an empty directory, and
 * returns the trace of all decisions.
 */
public final class RecordedGroup implements Function<Path, String> {
  private static final UUID GROUP = new UUID(0, 1);
  private static final int COMMANDS = 3;

  private final List<Member> members =
      IntStream.rangeClosed(1, 3)
          .mapToObj(id -> new Member("member-" + id, id, "127.0.0.1", TestPorts.next()))
          .toList();
  private final Map<Integer, RaftNode> running = new TreeMap<>();

  @Override
  public String apply(Path directory) {
    try {
      for (Member member : members) {
        start(member.id(), directory);
      }
      submitCommands();
      int killed = awaitLeader();
      kill(killed);
      submitCommands();
      start(killed, directory);
      submitCommands();
      leader().transferLeadership(members.get(killed - 1), TimeUnit.SECONDS.toNanos(5));
      submitCommands();
      int last = awaitLeader();
      members.stream().map(Member::id).filter(id -> id != last).forEach(this::kill);
      // When this method returns, the leader has synced the entry, but must not commit it.
      var _ = member(last).submit(new byte[] {1});
      return RecordedDecisions.trace();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      List.copyOf(running.keySet()).forEach(this::kill);
    }
  }

  private int awaitLeader() {
    return await()
        .until(
            () ->
                running.entrySet().stream()
                    .filter(member -> member.getValue().leads())
                    .map(Map.Entry::getKey)
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private RaftNode member(int id) {
    return Objects.requireNonNull(running.get(id));
  }

  private RaftNode leader() {
    return member(awaitLeader());
  }

  /** Submits several commands at once, until all of them are committed. */
  private void submitCommands() {
    List<CompletableFuture<?>> submitted = new ArrayList<>();
    for (int i = 0; i < COMMANDS; i++) {
      submitted.add(CompletableFuture.runAsync(this::submitCommand));
    }
    submitted.forEach(CompletableFuture::join);
  }

  private void submitCommand() {
    await().until(() -> leader().submit(new byte[] {1}).handle((applied, e) -> e == null).get());
  }

  private void start(int id, Path directory) throws IOException {
    Member self = members.get(id - 1);
    Path files = directory.resolve(self.name());
    Path current = RaftDirectory.currentDirectory(GROUP, files);
    LogGroup group = new LogGroup(GROUP, self, members);
    RaftDirectory.Intact intact = StartedNode.open(group, files);
    VoteFile voteFile = new VoteFile(current);
    RaftLog log = RaftLog.open(current, 1 << 20, intact.segments(), LogPosition.NONE);
    RecordedDecisions.start(self.name(), log, voteFile);
    RaftNode node =
        new RaftNode(
            group,
            voteFile,
            intact.persistent(),
            log,
            settings(id),
            new FixedState(LogPosition.NONE),
            new RecordedEvents(new CountDownLatch(0)),
            Duration.ofSeconds(60));
    running.put(id, node);
    node.start();
  }

  private static LogSettings settings(int id) {
    return new LogSettings(
        Duration.ofMillis(400),
        Duration.ofMillis(800),
        Duration.ofMillis(id == 3 ? 50 : 600),
        Duration.ofSeconds(60),
        Duration.ofSeconds(1),
        1 << 20,
        1_000_000,
        0);
  }

  private void kill(int id) {
    RecordedDecisions.kill(members.get(id - 1).name());
    RaftNode node = member(id);
    running.remove(id);
    try {
      node.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
