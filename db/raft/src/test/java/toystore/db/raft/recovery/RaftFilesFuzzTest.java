package toystore.db.raft.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.core.RecordChecksums;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.Segment;
import toystore.db.raft.log.SegmentName;
import toystore.db.raft.log.VoteFile;
import toystore.tests.support.disk.SimulatedDisk;
import toystore.tests.support.fuzz.FuzzTarget;

/**
 * A Raft directory with any content is either intact or damaged, and can always be replaced.
 *
 * <p>To search for new input, run one method with {@code JAZZER_FUZZ=1} in the environment. {@code
 * -Dseed} repeats an ordinary run.
 */
class RaftFilesFuzzTest {
  private static final int MUTATIONS = 300;
  private static final int SEGMENT_BYTES = 1 << 10;
  private static final Member MEMBER = new Member("a", 1, "localhost", 1);
  private static final UUID GROUP = new UUID(1, 2);
  private static final int MAGIC_BYTES = 8;

  /**
   * What the first byte of an input says: whether the checksums are valid, and whether the content
   * belongs to the open segment or to a full one.
   */
  private static final int VALID_CHECKSUMS = 1;

  private static final int OPEN = 2;

  /** The content of a log with two segments of five entries each, and sync marks between them. */
  private static List<byte[]> segments() throws IOException {
    Path directory = new SimulatedDisk().root();
    RaftLog log = RaftLog.open(directory, 600, List.of(), LogPosition.NONE);
    for (int i = 0; i < 10; i++) {
      log.append(List.of(LogEntry.of(1 + i / 4, i, new byte[i == 9 ? 700 : 100])));
      var _ = log.sync();
    }
    log.close();
    List<byte[]> contents = new ArrayList<>();
    for (SegmentName name : SegmentName.list(directory)) {
      contents.add(Files.readAllBytes(name.file()));
    }
    assertThat(contents).hasSize(2);
    return contents;
  }

  static Stream<byte[]> logs() throws IOException {
    byte[] last = segments().getLast();
    byte[] reserved = Arrays.copyOf(last, last.length + 600);
    return Stream.of(
        input(0, last),
        input(VALID_CHECKSUMS, last),
        input(OPEN, last),
        input(OPEN, reserved),
        input(OPEN | VALID_CHECKSUMS, reserved));
  }

  private static byte[] input(int flags, byte[] content) {
    return ByteBuffer.allocate(1 + content.length).put((byte) flags).put(content).array();
  }

  static Stream<byte[]> votes() throws IOException {
    Path directory = new SimulatedDisk().root();
    VoteFile file = new VoteFile(directory);
    file.write(new PersistentState(Long.MAX_VALUE, MEMBER.name()));
    byte[] voted = Files.readAllBytes(directory.resolve(VoteFile.NAME));
    file.write(PersistentState.INITIAL);
    return Stream.of(voted, Files.readAllBytes(directory.resolve(VoteFile.NAME)));
  }

  static Stream<byte[]> names() {
    return Stream.of(
            "log_0-4", "log_inprogress_5", "log_5", "log_9223372036854775807-9223372036854775808")
        .map(name -> name.getBytes(ISO_8859_1));
  }

  /** Creates a directory with a vote in term 9 and no log. Returns the directory of its files. */
  private static Path createFiles(Path directory) {
    RaftDirectory.createWithoutVote(GROUP, directory, MEMBER, 9);
    return RaftDirectory.currentDirectory(GROUP, directory);
  }

  private static RaftDirectory inspect(Path directory) {
    return RaftDirectory.inspect(new LogGroup(GROUP, MEMBER, List.of(MEMBER)), directory);
  }

  private static void readLog(byte[] input) throws IOException {
    if (input.length == 0) {
      return;
    }
    byte[] content = Arrays.copyOfRange(input, 1, input.length);
    if ((input[0] & VALID_CHECKSUMS) != 0) {
      RecordChecksums.correct(content, MAGIC_BYTES);
    }
    Path directory = new SimulatedDisk().root().resolve("raft");
    Path files = createFiles(directory);
    Files.write(files.resolve("log_0-4"), FIRST_SEGMENT);
    Files.write(files.resolve((input[0] & OPEN) != 0 ? "log_inprogress_5" : "log_5-9"), content);

    long kept = use(directory, inspect(directory));
    RaftDirectory.Intact replaced =
        RaftDirectory.replaceDamaged(GROUP, directory, MEMBER, new LogPosition(9, -1));
    assertThat(replaced.lastIndex()).isGreaterThanOrEqualTo(4);
    assertThat(use(directory, replaced)).isGreaterThanOrEqualTo(Math.min(kept, 4));
  }

  /** Reads all entries of an intact log. Returns the index of its last entry. */
  private static long use(Path directory, RaftDirectory found) throws IOException {
    if (found instanceof RaftDirectory.Damaged damaged) {
      assertThat(damaged.reason()).isNotEmpty().doesNotContain("null");
      return -1;
    }
    RaftDirectory.Intact intact = (RaftDirectory.Intact) found;
    for (Path unused : intact.unused()) {
      Files.delete(unused);
    }
    List<Segment> segments = intact.segments();
    LogPosition base = segments.getFirst().base();
    RaftLog log =
        RaftLog.open(
            RaftDirectory.currentDirectory(GROUP, directory), SEGMENT_BYTES, segments, base);
    assertThat(log.base()).isEqualTo(base);
    long last = log.lastIndex();
    long term = base.term();
    for (long index = base.index() + 1; index <= last; index++) {
      LogEntry entry = log.entries(index, 1).getFirst();
      assertThat(entry.index()).isEqualTo(index);
      assertThat(entry.term()).isBetween(term, intact.persistent().term());
      term = entry.term();
    }
    log.append(List.of(LogEntry.of(term, last + 1, new byte[9])));
    log.close();
    RaftDirectory again = inspect(directory);
    assertThat(again).isInstanceOf(RaftDirectory.Intact.class);
    assertThat(((RaftDirectory.Intact) again).lastIndex()).isEqualTo(last + 1);
    return last;
  }

  private static void readVote(byte[] input) throws IOException {
    Path directory = new SimulatedDisk().root().resolve("raft");
    Files.write(createFiles(directory).resolve(VoteFile.NAME), input);
    if (inspect(directory) instanceof RaftDirectory.Intact intact) {
      assertThat(intact.persistent().term()).isNotNegative();
    }
  }

  private static void readName(byte[] input) throws IOException {
    Path directory = new SimulatedDisk().root().resolve("raft");
    Path file;
    try {
      file = createFiles(directory).resolve(new String(input, ISO_8859_1).replace('/', '_'));
    } catch (InvalidPathException e) {
      // No disk can contain this name.
      return;
    }
    if (!Files.exists(file)) {
      Files.write(file, FIRST_SEGMENT);
    }
    assertThat(inspect(directory)).isNotInstanceOf(RaftDirectory.Absent.class);
    assertThat(
            RaftDirectory.replaceDamaged(GROUP, directory, MEMBER, new LogPosition(9, -1)).unused())
        .isEmpty();
  }

  private static final byte[] FIRST_SEGMENT = firstSegment();

  private static byte[] firstSegment() {
    try {
      return segments().getFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @DisplayName("Each changed log is intact or damaged, and its intact entries can be used")
  void changedLogsAreIntactOrDamaged() throws IOException {
    FuzzTarget target = RaftFilesFuzzTest::readLog;
    target.readMutations(logs().toList(), MUTATIONS);
  }

  @Test
  @DisplayName("Each changed vote is read or reported as damaged")
  void changedVotesAreReadOrReported() throws IOException {
    FuzzTarget target = RaftFilesFuzzTest::readVote;
    target.readMutations(votes().toList(), MUTATIONS);
  }

  @Test
  @DisplayName("A file with any name is ignored or reported as damage")
  void anyFileNameIsIgnoredOrReported() {
    FuzzTarget target = RaftFilesFuzzTest::readName;
    target.readMutations(names().toList(), MUTATIONS);
  }

  @Test
  @DisplayName("A segment whose name is damaged is reported, and can be replaced")
  void damagedNameIsReported() throws IOException {
    for (String name : List.of("log_5", "log_5-", "log_9223372036854775808-9223372036854775809")) {
      Path directory = new SimulatedDisk().root().resolve("raft");
      Path files = createFiles(directory);
      Files.write(files.resolve("log_0-4"), FIRST_SEGMENT);
      Files.write(files.resolve(name), FIRST_SEGMENT);

      assertThat(inspect(directory))
          .isEqualTo(
              new RaftDirectory.Damaged(
                  files.resolve(name)
                      + " is damaged: its name does not say which entries it holds"));
      assertThat(
              RaftDirectory.replaceDamaged(GROUP, directory, MEMBER, new LogPosition(9, -1))
                  .lastIndex())
          .isEqualTo(4);
    }
  }

  @EnabledIfEnvironmentVariable(named = "JAZZER_FUZZ", matches = ".+")
  @MethodSource("logs")
  @FuzzTest(maxDuration = "1h")
  void fuzzLogs(byte[] input) {
    FuzzTarget target = RaftFilesFuzzTest::readLog;
    target.readWithinLimits(input);
  }

  @EnabledIfEnvironmentVariable(named = "JAZZER_FUZZ", matches = ".+")
  @MethodSource("votes")
  @FuzzTest(maxDuration = "1h")
  void fuzzVotes(byte[] input) {
    FuzzTarget target = RaftFilesFuzzTest::readVote;
    target.readWithinLimits(input);
  }

  @EnabledIfEnvironmentVariable(named = "JAZZER_FUZZ", matches = ".+")
  @MethodSource("names")
  @FuzzTest(maxDuration = "1h")
  void fuzzNames(byte[] input) {
    FuzzTarget target = RaftFilesFuzzTest::readName;
    target.readWithinLimits(input);
  }
}
