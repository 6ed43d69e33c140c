package toystore.db.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.tests.support.random.Seeds;

class RaftMessageCodecTest {
  private static final int DAMAGED_MESSAGES = 20_000;
  private static final LogPosition LAST = new LogPosition(6, 41);

  @FunctionalInterface
  private interface Decoder {
    Object decode(byte[] message) throws IOException;
  }

  /** A valid message with its encoding. */
  private record Sample(Object message, byte[] encoded, Decoder decoder) {}

  private static AppendEntries append(long term, long commit, LogEntry... entries) {
    return new AppendEntries("member-3", term, LAST, commit, List.of(entries));
  }

  private static List<Sample> samples() {
    AppendEntries append =
        append(7, 40, LogEntry.of(6, 42, new byte[9]), LogEntry.of(7, 43, new byte[0]));
    AppendEntriesResponse appended = new AppendEntriesResponse(7, true, 43);
    RequestVote vote = new RequestVote("member-1", 8, LAST, true);
    RequestVoteResponse voted = new RequestVoteResponse(8, true, LAST);
    InstallState install = new InstallState("member-3", 7, 1_000);
    TimeoutNow timeoutNow = new TimeoutNow("member-3", 7);
    CommitIndexResponse commitIndex = new CommitIndexResponse(7, true, -1);
    return List.of(
        new Sample(append, RaftMessageCodec.encode(append), RaftMessageCodec::decodeAppendEntries),
        new Sample(
            appended,
            RaftMessageCodec.encode(appended),
            RaftMessageCodec::decodeAppendEntriesResponse),
        new Sample(vote, RaftMessageCodec.encode(vote), RaftMessageCodec::decodeRequestVote),
        new Sample(
            voted, RaftMessageCodec.encode(voted), RaftMessageCodec::decodeRequestVoteResponse),
        new Sample(install, RaftMessageCodec.encode(install), RaftMessageCodec::decodeInstallState),
        new Sample(
            timeoutNow, RaftMessageCodec.encode(timeoutNow), RaftMessageCodec::decodeTimeoutNow),
        new Sample(
            commitIndex,
            RaftMessageCodec.encode(commitIndex),
            RaftMessageCodec::decodeCommitIndexResponse));
  }

  @Test
  @DisplayName("A decoded message equals the encoded one")
  void decodedMessageEqualsTheEncodedOne() throws IOException {
    for (Sample sample : samples()) {
      assertThat(sample.decoder().decode(sample.encoded()))
          .usingRecursiveComparison()
          .isEqualTo(sample.message());
    }
  }

  @Test
  @DisplayName("A damaged message decodes or is rejected, and causes no other failure")
  void damagedMessageDecodesOrIsRejected() {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    List<Sample> samples = samples();
    int rejected = 0;
    for (int i = 0; i < DAMAGED_MESSAGES; i++) {
      Sample sample = samples.get(random.nextInt(samples.size()));
      byte[] damaged = damage(sample.encoded(), random);
      try {
        assertThat(sample.decoder().decode(damaged)).isNotNull();
      } catch (IOException e) {
        rejected++;
      } catch (RuntimeException | Error e) {
        throw new AssertionError(Arrays.toString(damaged) + ", seed " + seed, e);
      }
    }
    assertThat(rejected).isGreaterThan(DAMAGED_MESSAGES / 10);
  }

  /** Changes some bytes, and sometimes the length. */
  private static byte[] damage(byte[] message, Random random) {
    byte[] damaged =
        random.nextInt(4) == 0
            ? Arrays.copyOf(message, random.nextInt(message.length + 10))
            : message.clone();
    for (int changes = random.nextInt(4); changes > 0 && damaged.length > 0; changes--) {
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
    }
    return damaged;
  }

  @Test
  @DisplayName("A request whose entries cannot be in the log of its leader is rejected")
  void impossibleEntriesAreRejected() {
    for (AppendEntries impossible :
        List.of(
            append(7, 40, LogEntry.of(7, 43, new byte[0])),
            append(7, 40, LogEntry.of(5, 42, new byte[0])),
            append(7, 40, LogEntry.of(8, 42, new byte[0])),
            append(7, 40, LogEntry.of(7, 42, new byte[0]), LogEntry.of(6, 43, new byte[0])),
            append(7, 40, LogEntry.segmentHeader(7, 42)),
            append(5, 40),
            append(-1, 40),
            append(7, -2))) {
      assertThatThrownBy(
              () -> RaftMessageCodec.decodeAppendEntries(RaftMessageCodec.encode(impossible)))
          .isInstanceOf(IOException.class);
    }
  }
}
