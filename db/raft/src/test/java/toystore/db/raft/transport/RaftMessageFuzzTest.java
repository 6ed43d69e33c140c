package toystore.db.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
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
import toystore.db.log.framing.LengthPrefix;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.RecordChecksums;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.db.raft.transport.RaftConnection.Frame;
import toystore.db.raft.transport.RaftConnection.Kind;
import toystore.tests.support.fuzz.FuzzTarget;

/**
 * Everything that arrives over a connection of another member is read or rejected.
 *
 * <p>To search for new input, run one method with {@code JAZZER_FUZZ=1} in the environment. {@code
 * -Dseed} repeats an ordinary run.
 */
class RaftMessageFuzzTest {
  private static final int MUTATIONS = 3_000;
  private static final Member RECEIVER = new Member("a", 1, "localhost", 1);
  private static final Member SENDER = new Member("b", 2, "localhost", 2);
  private static final LogGroup GROUP =
      new LogGroup(new UUID(1, 2), RECEIVER, List.of(RECEIVER, SENDER));
  private static final LogPosition LAST = new LogPosition(6, 41);

  /** Whether an input asks for valid checksums. Random changes seldom produce one. */
  private static final int VALID_CHECKSUMS = 0x80;

  @FunctionalInterface
  private interface Decoder {
    Object decode(byte[] message) throws IOException;
  }

  /** The first byte of an input is the number of its decoder in this list. */
  private static final List<Decoder> DECODERS =
      List.of(
          RaftMessageCodec::decodeAppendEntries,
          RaftMessageCodec::decodeAppendEntriesResponse,
          RaftMessageCodec::decodeRequestVote,
          RaftMessageCodec::decodeRequestVoteResponse,
          RaftMessageCodec::decodeInstallState,
          RaftMessageCodec::decodeTimeoutNow,
          RaftMessageCodec::decodeCommitIndexResponse,
          RaftMessageCodec::decodeFlag);

  private static final AppendEntries APPEND =
      new AppendEntries(
          "b",
          7,
          LAST,
          40,
          List.of(LogEntry.of(6, 42, new byte[200]), LogEntry.of(7, 43, new byte[0])));

  /** The index after the largest one is negative. */
  private static final AppendEntries OVERFLOW =
      new AppendEntries(
          "b",
          7,
          new LogPosition(6, Long.MAX_VALUE),
          40,
          List.of(LogEntry.of(6, Long.MIN_VALUE, new byte[0])));

  static Stream<byte[]> messages() {
    return Stream.of(
        message(0, RaftMessageCodec.encode(OVERFLOW)),
        message(0, RaftMessageCodec.encode(APPEND)),
        message(VALID_CHECKSUMS, RaftMessageCodec.encode(APPEND)),
        message(1, RaftMessageCodec.encode(new AppendEntriesResponse(7, true, 43))),
        message(2, RaftMessageCodec.encode(new RequestVote("b", 8, LAST, true))),
        message(3, RaftMessageCodec.encode(new RequestVoteResponse(8, true, LAST))),
        message(4, RaftMessageCodec.encode(new InstallState("b", 7, 1_000))),
        message(5, RaftMessageCodec.encode(new TimeoutNow("b", 7))),
        message(6, RaftMessageCodec.encode(new CommitIndexResponse(7, true, -1))),
        message(7, RaftMessageCodec.encode(true)));
  }

  private static byte[] message(int decoder, byte[] encoded) {
    return ByteBuffer.allocate(1 + encoded.length).put((byte) decoder).put(encoded).array();
  }

  /** What a connection receives: a greeting, and a frame with each message. */
  static Stream<byte[]> connections() throws IOException {
    byte[] greeting =
        new Greeting(GROUP.id(), MemberHistory.of(GROUP.members()), SENDER.name(), RECEIVER.name())
            .encode();
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(greeting);
    for (int kind = 1; kind <= Kind.values().length; kind++) {
      byte[] body = RaftMessageCodec.encode(APPEND);
      all.writeBytes(
          new LengthPrefix(0, body.length)
              .allocate(body.length, 1)
              .put((byte) kind)
              .put(body)
              .array());
    }
    return Stream.of(greeting, all.toByteArray());
  }

  private static void decode(byte[] input) {
    if (input.length == 0) {
      return;
    }
    byte[] message = Arrays.copyOfRange(input, 1, input.length);
    if ((input[0] & VALID_CHECKSUMS) != 0 && message.length > 0) {
      int entries = 1 + Byte.toUnsignedInt(message[0]) + 4 * Long.BYTES;
      RecordChecksums.correct(message, entries);
    }
    try {
      Object decoded = DECODERS.get((input[0] & 0x7f) % DECODERS.size()).decode(message);
      if (decoded instanceof AppendEntries request) {
        assertPossible(request);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageNotContaining("null");
    }
  }

  private static void assertPossible(AppendEntries request) {
    long term = request.prevLog().term();
    long index = request.prevLog().index();
    for (LogEntry entry : request.entries()) {
      assertThat(entry.index()).isGreaterThan(index).isEqualTo(index + 1);
      assertThat(entry.term()).isBetween(term, request.term());
      assertThat(entry.command().length).isLessThan(entry.size());
      index = entry.index();
      term = entry.term();
    }
  }

  private static void receive(byte[] input) {
    int received = 0;
    try (RaftConnection connection = RaftConnection.accept(new ReceivedFrames(input), GROUP)) {
      assertThat(connection.sender()).isEqualTo(SENDER.name());
      while (true) {
        Frame frame = connection.receive();
        received += LengthPrefix.BYTES + 1 + frame.body().length;
      }
    } catch (IOException e) {
      assertThat(received).isLessThanOrEqualTo(input.length);
    }
  }

  @Test
  @DisplayName("Each changed message decodes or is rejected")
  void changedMessagesDecodeOrAreRejected() {
    FuzzTarget target = RaftMessageFuzzTest::decode;
    target.readMutations(messages().toList(), MUTATIONS);
  }

  @Test
  @DisplayName("Each changed greeting and frame is read, or ends the connection")
  void changedFramesAreReadOrEndTheConnection() throws IOException {
    FuzzTarget target = RaftMessageFuzzTest::receive;
    target.readMutations(connections().toList(), MUTATIONS);
  }

  @EnabledIfEnvironmentVariable(named = "JAZZER_FUZZ", matches = ".+")
  @MethodSource("messages")
  @FuzzTest(maxDuration = "1h")
  void fuzzMessages(byte[] input) {
    FuzzTarget target = RaftMessageFuzzTest::decode;
    target.readWithinLimits(input);
  }

  @EnabledIfEnvironmentVariable(named = "JAZZER_FUZZ", matches = ".+")
  @MethodSource("connections")
  @FuzzTest(maxDuration = "1h")
  void fuzzConnections(byte[] input) {
    FuzzTarget target = RaftMessageFuzzTest::receive;
    target.readWithinLimits(input);
  }
}
