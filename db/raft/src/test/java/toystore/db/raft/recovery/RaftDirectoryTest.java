package toystore.db.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogPosition;
import toystore.db.raft.BuiltinLogEngine;
import toystore.tests.support.conformance.LogSummary;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.random.Seeds;

/** Tests the checks of a Raft directory that run before the member starts. */
@Timeout(60)
class RaftDirectoryTest {
  private static final int FLIPS = 100;

  @TempDir Path directory;

  @Test
  @DisplayName("A missing directory counts as a directory without a log")
  void missingDirectoryIsAbsent() {
    TestGroup group = TestGroup.of(new BuiltinLogEngine(), directory, 1);

    assertThat(inspect(group)).isEqualTo(new CheckedLogFiles.Absent());
  }

  @Test
  @DisplayName("The directory of a new member contains no vote, and the member can start with it")
  void directoryOfANewMemberCanBeStarted() {
    try (TestGroup group = TestGroup.of(new BuiltinLogEngine(), directory, 1)) {
      RaftDirectory.createForNewMember(group.id(), group.members(), group.raftDirectory(1));
      assertThat(inspect(group)).isEqualTo(new LogSummary(0, -1, -1));

      group.start(1);
      group.submit(7);
      group.awaitAllEqual();
    }
  }

  // Published bug that this test would find:
  // - A member cuts a damaged log and continues to vote.
  //   https://github.com/nats-io/nats-server/pull/7587
  @Test
  @Tag("slow")
  @DisplayName("After a member has stopped, every flipped bit and every truncation is detected")
  void flippedBitsAndTruncationAreDetected() throws IOException {
    Random random = Seeds.random();
    TestGroup group = stopped();
    LogSummary intact = (LogSummary) inspect(group);
    assertThat(intact.firstIndex()).isZero();
    assertThat(intact.lastIndex()).isGreaterThanOrEqualTo(100);
    Path segment = segments(group).getLast();
    byte[] bytes = Files.readAllBytes(segment);
    for (int i = 0; i < FLIPS; i++) {
      byte[] damaged = bytes.clone();
      int at = random.nextInt(bytes.length);
      damaged[at] ^= (byte) (1 << random.nextInt(8));
      Object found = inspect(group, damaged);
      if (found instanceof LogSummary log) {
        assertThat(log.lastIndex()).isEqualTo(intact.lastIndex());
        assertThat(log.firstIndex()).as("bit flipped in byte %d", at).isPositive();
      }
    }
    for (int i = 0; i < FLIPS; i++) {
      int length = random.nextInt(bytes.length);
      assertThat(inspect(group, Arrays.copyOf(bytes, length)))
          .as("truncated to %d bytes", length)
          .isInstanceOf(CheckedLogFiles.Damaged.class);
    }
    assertThat(inspect(group, bytes)).isEqualTo(intact);
  }

  /** Inspects a directory whose only segment has this content. */
  private static Object inspect(TestGroup group, byte[] content) throws IOException {
    Path segment = segments(group).getFirst();
    Files.write(segment, content);
    Object found = inspect(group);
    for (Path copy : segments(group)) {
      if (!copy.equals(segment)) {
        Files.delete(copy);
      }
    }
    return found;
  }

  @Test
  @DisplayName(
      "If the state contains the changes of damaged entries, the member starts without them")
  void damagedOldEntriesAreLeftOut() throws IOException {
    try (TestGroup group = stopped()) {
      Path segment = segments(group).getFirst();
      byte[] damaged = Files.readAllBytes(segment);
      damaged[damaged.length / 2] ^= 1;
      Files.write(segment, damaged);

      group.start(1);
      group.submit(1_000);
      group.awaitAllEqual();

      assertThat(group.member(1).ledger().size()).isEqualTo(101);

      group.stop(1);
      assertThat(((LogSummary) inspect(group)).firstIndex()).isGreaterThan(20);
      assertThat(current(group))
          .isDirectoryContaining(file -> file.toString().contains(".quarantine-"));
    }
  }

  @Test
  @DisplayName("The only member of a group can continue with the entries before the damage")
  void onlyMemberContinuesBeforeTheDamage() throws IOException {
    try (TestGroup group = stopped()) {
      LogSummary intact = (LogSummary) inspect(group);
      Path segment = segments(group).getFirst();
      byte[] damaged = Files.readAllBytes(segment);
      damaged[damaged.length - 1] ^= 1;
      Files.write(segment, damaged);
      assertThat(LogSummary.damage(group, 1))
          .contains("entry " + intact.lastIndex() + " and all later entries are lost");

      CheckedLogFiles.Intact remains =
          new BuiltinLogEngine()
              .replaceDamaged(group.asMember(1), group.raftDirectory(1), LogPosition.NONE);

      assertThat(remains.firstIndex()).isZero();
      assertThat(remains.lastIndex()).isEqualTo(intact.lastIndex() - 1);
      group.start(1);
      group.submit(1_000);
      group.awaitAllEqual();
      assertThat(group.member(1).ledger().size()).isEqualTo(101);
    }
  }

  @Test
  @DisplayName("An incomplete last write, as a crash leaves it, is not damage")
  void incompleteLastWriteIsNotDamage() throws IOException {
    TestGroup group = stopped();
    LogSummary intact = (LogSummary) inspect(group);
    Path segment = segments(group).getLast();
    byte[] bytes = Files.readAllBytes(segment);
    Files.delete(segment);
    // Five bytes of an entry of 80 bytes, followed by the zeros of the preallocated space.
    byte[] torn = Arrays.copyOf(bytes, bytes.length + 4096);
    torn[bytes.length] = 80;
    Arrays.fill(torn, bytes.length + 1, bytes.length + 5, (byte) 7);
    Files.write(segment.resolveSibling("log_inprogress_0"), torn);

    assertThat(inspect(group)).isEqualTo(intact);
    assertThat(inspect(group)).as("after another start").isEqualTo(intact);
  }

  @Test
  @DisplayName("A missing segment is detected")
  void missingSegmentIsDetected() throws IOException {
    TestGroup group = stopped();
    try (group) {
      group.start(1);
      group.submitMany(1_000, 60, 20_000);
      group.stop(1);
    }
    List<Path> segments = segments(group);
    assertThat(segments).hasSizeGreaterThan(1);
    Files.move(segments.getFirst(), directory.resolve("first"));
    assertThat(inspect(group)).isInstanceOf(LogSummary.class);
    Files.move(directory.resolve("first"), segments.getFirst());
    Files.createFile(segments.getFirst().resolveSibling("log_5000-5001"));

    assertThat(LogSummary.damage(group, 1)).contains("entry 5000 and all later entries");
  }

  @Test
  @DisplayName("A missing or invalid vote is detected")
  void missingOrInvalidVoteIsDetected() throws IOException {
    TestGroup group = stopped();
    Path meta = current(group).resolve("raft-meta");
    String vote = Files.readString(meta);

    Files.writeString(meta, vote.replace("member-1", "member-7"));
    assertThat(inspect(group)).isInstanceOf(CheckedLogFiles.Damaged.class);
    Files.writeString(meta, vote.replaceFirst("term=\\d+", "term=0"));
    assertThat(inspect(group)).isInstanceOf(CheckedLogFiles.Damaged.class);
    Files.writeString(meta, "garbage");
    assertThat(inspect(group)).isInstanceOf(CheckedLogFiles.Damaged.class);
    Files.delete(meta);
    assertThat(LogSummary.damage(group, 1)).contains("is missing");
  }

  @Test
  @DisplayName("A damaged list of members is detected, and a lost vote beside an intact list too")
  void damagedListOfMembersIsDetected() throws IOException {
    TestGroup group = stopped();
    Path file = current(group).resolve("raft-members");
    String list = Files.readString(file);
    for (String damaged : List.of("", list.replace("member-1", "member-2"), list.substring(1))) {
      Files.writeString(file, damaged);
      assertThat(LogSummary.damage(group, 1)).contains("raft-members is damaged");
    }
    Files.writeString(file, list);
    assertThat(inspect(group)).isInstanceOf(LogSummary.class);

    Files.delete(current(group).resolve("raft-meta"));
    for (Path segment : segments(group)) {
      Files.delete(segment);
    }
    assertThat(inspect(group)).isInstanceOf(CheckedLogFiles.Damaged.class);
  }

  private TestGroup stopped() {
    TestGroup group = TestGroup.of(new BuiltinLogEngine(), directory, 1);
    group.start(1);
    group.submitMany(0, 100, 0);
    // A ledger that is closed loses what it has not written yet, and the tests count the entries.
    TestGroup.get(group.member(1).ledger().persist());
    group.stopAll();
    return group;
  }

  private static Object inspect(TestGroup group) {
    return LogSummary.read(group, 1);
  }

  private static Path current(TestGroup group) {
    UUID id = group.id();
    return group.raftDirectory(1).resolve(id.toString()).resolve("current");
  }

  private static List<Path> segments(TestGroup group) throws IOException {
    return FileTrees.children(current(group)).stream()
        .filter(file -> String.valueOf(file.getFileName()).startsWith("log_"))
        .sorted()
        .toList();
  }

  @Test
  @DisplayName("After a change of the members, the settings do not replace a lost list of members")
  void lostListOfAChangedGroupIsDamage() throws IOException {
    TestGroup group = stopped().afterChange();
    Files.delete(current(group).resolve("raft-members"));
    assertThat(inspect(group)).isInstanceOf(CheckedLogFiles.Damaged.class);
  }
}
