package toystore.db.raft.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.MemberListCodec;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;

/**
 * Encodes and decodes the messages between members. Numbers take eight bytes. A name is preceded by
 * its length in one byte. Entries have the encoding of {@link LogEntry}.
 *
 * <p>Decoding fails if a message contains a number that can never be valid, such as a negative
 * term. The class {@code Raft} checks for numbers that are invalid only in the member's current
 * state.
 */
public final class RaftMessageCodec {
  private static final int MAX_NAME_BYTES = 255;

  private RaftMessageCodec() {}

  @FunctionalInterface
  private interface Decoder<T> {
    T decode(ByteBuffer in) throws IOException;
  }

  private static <T> T decode(byte[] message, Decoder<T> decoder) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(message);
    try {
      T decoded = decoder.decode(in);
      if (in.hasRemaining()) {
        throw new IOException("a message is longer than its content");
      }
      return decoded;
    } catch (BufferUnderflowException e) {
      throw new IOException("a message is cut off", e);
    }
  }

  static byte[] encodeName(String name) {
    byte[] bytes = name.getBytes(UTF_8);
    if (bytes.length > MAX_NAME_BYTES) {
      throw new IllegalArgumentException("the name '" + name + "' is too long");
    }
    return bytes;
  }

  static void putName(ByteBuffer out, byte[] name) {
    out.put((byte) name.length).put(name);
  }

  private static String name(ByteBuffer in) {
    byte[] name = new byte[Byte.toUnsignedInt(in.get())];
    in.get(name);
    return new String(name, UTF_8);
  }

  private static void putFlag(ByteBuffer out, boolean flag) {
    out.put((byte) (flag ? 1 : 0));
  }

  private static boolean flag(ByteBuffer in) throws IOException {
    byte flag = in.get();
    if (flag != 0 && flag != 1) {
      throw new IOException("not a flag: " + flag);
    }
    return flag == 1;
  }

  private static void put(ByteBuffer out, LogPosition position) {
    out.putLong(position.term()).putLong(position.index());
  }

  private static long term(ByteBuffer in) throws IOException {
    return requireAtLeast(0, in.getLong());
  }

  /** Reads the index of an entry, or -1 for the index before the first entry. */
  private static long index(ByteBuffer in) throws IOException {
    return requireAtLeast(-1, in.getLong());
  }

  private static long requireAtLeast(long minimum, long number) throws IOException {
    if (number < minimum) {
      throw new IOException("a message contains the impossible number " + number);
    }
    return number;
  }

  private static LogPosition position(ByteBuffer in) throws IOException {
    return new LogPosition(term(in), index(in));
  }

  public static byte[] encode(AppendEntries request) {
    byte[] leader = encodeName(request.leader());
    int entries = request.entries().stream().mapToInt(LogEntry::size).sum();
    ByteBuffer out = ByteBuffer.allocate(1 + leader.length + 4 * Long.BYTES + entries);
    putName(out, leader);
    out.putLong(request.term());
    put(out, request.prevLog());
    out.putLong(request.leaderCommit());
    request.entries().forEach(entry -> out.put(entry.encoded()));
    return out.array();
  }

  public static AppendEntries decodeAppendEntries(byte[] message) throws IOException {
    return decode(
        message,
        in -> {
          String leader = name(in);
          long term = term(in);
          LogPosition prevLog = position(in);
          long leaderCommit = index(in);
          List<LogEntry> entries = new ArrayList<>();
          long index = prevLog.index();
          long minTerm = prevLog.term();
          LogEntry entry = LogEntry.read(in);
          while (entry != null) {
            // The entries must have consecutive indexes. Also reject a negative index, which
            // ++index would match after an overflow.
            if (entry.isSegmentHeader() || entry.index() < 0 || entry.index() != ++index) {
              throw new IOException("entry " + entry.index() + " instead of entry " + index);
            }
            minTerm = requireAtLeast(minTerm, entry.term());
            if (entry.isMemberList()) {
              var _ = MemberListCodec.read(entry);
            }
            entries.add(entry);
            entry = LogEntry.read(in);
          }
          // No entry of a leader's log has a later term than the leader.
          var _ = requireAtLeast(minTerm, term);
          return new AppendEntries(leader, term, prevLog, leaderCommit, List.copyOf(entries));
        });
  }

  public static byte[] encode(AppendEntriesResponse response) {
    ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES + 1);
    out.putLong(response.term());
    putFlag(out, response.success());
    out.putLong(response.matchIndex());
    return out.array();
  }

  public static AppendEntriesResponse decodeAppendEntriesResponse(byte[] message)
      throws IOException {
    return decode(message, in -> new AppendEntriesResponse(term(in), flag(in), index(in)));
  }

  public static byte[] encode(RequestVote request) {
    byte[] candidate = encodeName(request.candidate());
    ByteBuffer out = ByteBuffer.allocate(1 + candidate.length + 3 * Long.BYTES + 1);
    putName(out, candidate);
    out.putLong(request.term());
    put(out, request.lastLog());
    // The flag is true for a vote, and false for a pre-vote.
    putFlag(out, !request.preVote());
    return out.array();
  }

  public static RequestVote decodeRequestVote(byte[] message) throws IOException {
    return decode(message, in -> new RequestVote(name(in), term(in), position(in), !flag(in)));
  }

  public static byte[] encode(RequestVoteResponse response) {
    ByteBuffer out = ByteBuffer.allocate(3 * Long.BYTES + 1);
    out.putLong(response.term());
    putFlag(out, response.voteGranted());
    put(out, response.lastLog());
    return out.array();
  }

  public static RequestVoteResponse decodeRequestVoteResponse(byte[] message) throws IOException {
    return decode(message, in -> new RequestVoteResponse(term(in), flag(in), position(in)));
  }

  public static byte[] encode(InstallState request) {
    return nameAndNumbers(request.leader(), request.term(), request.firstIndex());
  }

  public static InstallState decodeInstallState(byte[] message) throws IOException {
    return decode(message, in -> new InstallState(name(in), term(in), index(in)));
  }

  public static byte[] encode(TimeoutNow request) {
    return nameAndNumbers(request.leader(), request.term());
  }

  public static TimeoutNow decodeTimeoutNow(byte[] message) throws IOException {
    return decode(message, in -> new TimeoutNow(name(in), term(in)));
  }

  private static byte[] nameAndNumbers(String name, long... numbers) {
    byte[] bytes = encodeName(name);
    ByteBuffer out = ByteBuffer.allocate(1 + bytes.length + numbers.length * Long.BYTES);
    putName(out, bytes);
    for (long number : numbers) {
      out.putLong(number);
    }
    return out.array();
  }

  static byte[] encode(boolean answer) {
    ByteBuffer out = ByteBuffer.allocate(1);
    putFlag(out, answer);
    return out.array();
  }

  static boolean decodeFlag(byte[] message) throws IOException {
    return decode(message, RaftMessageCodec::flag);
  }

  public static byte[] encode(CommitIndexResponse response) {
    ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES + 1);
    out.putLong(response.term());
    putFlag(out, response.leads());
    out.putLong(response.commitIndex());
    return out.array();
  }

  public static CommitIndexResponse decodeCommitIndexResponse(byte[] message) throws IOException {
    return decode(message, in -> new CommitIndexResponse(term(in), flag(in), index(in)));
  }

  static byte[] encode(LogPosition position) {
    ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES);
    put(out, position);
    return out.array();
  }

  static LogPosition decodePosition(byte[] message) throws IOException {
    return decode(message, RaftMessageCodec::position);
  }

  /**
   * Encodes member lists as text. Encodes null, which means that the lists are unknown, as an empty
   * message.
   */
  static byte[] encode(@Nullable MemberHistory members) {
    return members == null ? new byte[0] : MemberListCodec.encode(members).getBytes(UTF_8);
  }

  static @Nullable MemberHistory decodeMembers(byte[] message) throws IOException {
    return message.length == 0 ? null : MemberListCodec.decode(new String(message, UTF_8));
  }
}
