package toystore.db.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.VoteFile;
import toystore.tests.support.disk.SimulatedDisk;

/**
 * Writes the vote and the log of one member to a {@link SimulatedDisk}, and knows what the member
 * has acknowledged.
 */
final class LogWorkload {
  private static final UUID GROUP = new UUID(0, 1);
  private static final List<Member> MEMBERS = List.of(new Member("member-1", 1, "localhost", 1));
  private static final int SEGMENT_BYTES = 8 << 10;

  final SimulatedDisk disk;
  private final Random random;
  private final VoteFile voteFile;
  private RaftLog log;

  /** The entries that the member has appended and not removed, by their index. */
  private final List<LogEntry> entries = new ArrayList<>();

  private long acknowledged = -1;
  private long purged = -1;
  private long term;
  private long acknowledgedTerm;

  LogWorkload(SimulatedDisk disk, Random random) throws IOException {
    this.disk = disk;
    this.random = random;
    RaftDirectory.createForNewMember(GROUP, MEMBERS, directory(disk));
    this.voteFile = new VoteFile(current(disk));
    this.log = open(disk, inspect(disk));
  }

  private static Path directory(SimulatedDisk disk) {
    return disk.root().resolve("raft");
  }

  private static Path current(SimulatedDisk disk) {
    return RaftDirectory.currentDirectory(GROUP, directory(disk));
  }

  private static RaftDirectory.Intact inspect(SimulatedDisk disk) {
    RaftDirectory found =
        RaftDirectory.inspect(new LogGroup(GROUP, MEMBERS.getFirst(), MEMBERS), directory(disk));
    assertThat(found).isInstanceOf(RaftDirectory.Intact.class);
    return (RaftDirectory.Intact) found;
  }

  private static RaftLog open(SimulatedDisk disk, RaftDirectory.Intact found) throws IOException {
    return RaftLog.open(current(disk), SEGMENT_BYTES, found.segments(), LogPosition.NONE);
  }

  /** Appends entries with random content. Some of them need several pages. */
  void append(int count) {
    List<LogEntry> batch = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] command = new byte[random.nextInt(random.nextInt(10) == 0 ? 6_000 : 300)];
      random.nextBytes(command);
      batch.add(LogEntry.of(term, entries.size(), command));
      entries.add(batch.getLast());
    }
    log.append(batch);
  }

  void sync() {
    acknowledged = log.sync();
  }

  void vote() {
    voteFile.write(new PersistentState(++term, "member-1"));
    acknowledgedTerm = term;
  }

  private void removeLastEntries() {
    int from = entries.size() - Math.min(entries.size(), 1 + random.nextInt(4));
    if (from > purged + 1) {
      acknowledged = Math.min(acknowledged, from - 1L);
      log.truncateFrom(from);
      entries.subList(from, entries.size()).clear();
    }
  }

  private void purge() {
    purged = Math.max(purged, acknowledged - 40);
    log.purge(purged);
  }

  /**
   * Starts the member again after its process has ended. From then on, the member relies on the
   * vote and on the entries that it has read.
   */
  void restart(boolean killed) throws IOException {
    if (!killed) {
      log.close();
    }
    RaftDirectory.Intact found = inspect(disk);
    log = open(disk, found);
    acknowledgedTerm = found.persistent().term();
    acknowledged = log.syncedIndex();
    assertThat(acknowledgedTerm).isEqualTo(term);
    assertThat(log.lastIndex()).isEqualTo(entries.size() - 1L);
  }

  void step() throws IOException {
    switch (random.nextInt(40)) {
      case 0 -> vote();
      case 1 -> removeLastEntries();
      case 2 -> purge();
      case 3 -> restart(random.nextBoolean());
      case 4, 5, 6, 7, 8, 9 -> disk.writeBackSome(random);
      case 10, 11, 12, 13, 14, 15, 16, 17, 18, 19 -> sync();
      default -> append(1 + random.nextInt(random.nextInt(4) == 0 ? 8 : 2));
    }
  }

  /**
   * Starts the member on a disk that has lost power, and checks that the member has forgotten
   * nothing that it acknowledged.
   */
  void assertNothingForgotten(SimulatedDisk left) {
    RaftDirectory.Intact found = inspect(left);
    assertThat(found.persistent().term()).isGreaterThanOrEqualTo(acknowledgedTerm);
    try (RaftLog recovered = open(left, found)) {
      assertThat(recovered.base().index()).isLessThanOrEqualTo(purged);
      assertThat(recovered.lastIndex()).isGreaterThanOrEqualTo(acknowledged);
      for (long next = recovered.base().index() + 1; next <= acknowledged; ) {
        for (LogEntry entry : recovered.entries(next, 1 << 20)) {
          if (next <= acknowledged) {
            assertThat(entry.encoded()).isEqualTo(entries.get((int) next).encoded());
          }
          next++;
        }
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
