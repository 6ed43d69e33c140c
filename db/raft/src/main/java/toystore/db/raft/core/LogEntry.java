package toystore.db.raft.core;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Checksum;

/**
 * One entry of the Raft log, in the encoding that both files and messages use. An encoded entry is
 * called a record. It consists of a varint with the length of the body, the body, and a four-byte
 * CRC-32C of the varint and the body. The leader that proposes an entry encodes it once, with its
 * checksum. Every reader verifies the checksum.
 *
 * <p>The body consists of a kind (one byte), the term and the index (eight bytes each) and the
 * command. The first record of a segment file has the same encoding, but is not an entry: it is a
 * header that contains the log position before the segment's first entry.
 *
 * @param encoded the whole record; callers must not modify it
 * @param commandStart offset of the command in {@code encoded}
 */
public record LogEntry(long term, long index, byte[] encoded, int commandStart) {
  /**
   * The size of the largest command, in bytes. An entry must be small enough for one message
   * between members.
   */
  static final int MAX_COMMAND_BYTES = 8 << 20;

  public static final int CHECKSUM_BYTES = Integer.BYTES;
  public static final int MAX_VARINT_BYTES = 5;
  private static final int BODY_HEADER_BYTES = 1 + 2 * Long.BYTES;

  private static final byte SEGMENT_HEADER = 0;
  private static final byte ENTRY = 1;
  private static final byte MEMBER_LIST = 2;

  /**
   * Creates an entry. An entry with an empty command is a no-op, which changes nothing when it is
   * applied.
   */
  public static LogEntry of(long term, long index, byte[] command) {
    if (command.length > MAX_COMMAND_BYTES) {
      throw new IllegalArgumentException("a command of " + command.length + " bytes is too long");
    }
    return encode(ENTRY, term, index, command);
  }

  /** Creates an entry that changes the members of the group; see {@link MemberListCodec}. */
  static LogEntry ofMembers(long term, long index, byte[] members) {
    return encode(MEMBER_LIST, term, index, members);
  }

  /** Creates the first record of a segment file whose entries follow this position. */
  public static LogEntry segmentHeader(long term, long index) {
    return encode(SEGMENT_HEADER, term, index, new byte[0]);
  }

  /**
   * Like {@link #segmentHeader(long, long)}, but the header also stores the segment's secret. The
   * secret is a random number that masks the segment's sync marks, so that the bytes of a command
   * cannot imitate a mark. A sync mark records up to which index the log was durable (see {@code
   * SyncMark}).
   */
  public static LogEntry segmentHeader(long term, long index, long secret) {
    return encode(
        SEGMENT_HEADER, term, index, ByteBuffer.allocate(Long.BYTES).putLong(secret).array());
  }

  /**
   * Returns whether a record whose body begins with this kind byte is an entry, rather than a
   * segment header or a record of unknown kind.
   */
  public static boolean isKindOfEntry(byte kind) {
    return kind == ENTRY || kind == MEMBER_LIST;
  }

  private static LogEntry encode(byte kind, long term, long index, byte[] command) {
    int length = BODY_HEADER_BYTES + command.length;
    int digits = varintLength(length);
    ByteBuffer bytes = ByteBuffer.allocate(digits + length + CHECKSUM_BYTES);
    putVarint(bytes, length);
    bytes.put(kind).putLong(term).putLong(index);
    int commandStart = bytes.position();
    bytes.put(command);
    bytes.putInt(checksum(bytes.array(), 0, bytes.position()));
    return new LogEntry(term, index, bytes.array(), commandStart);
  }

  private static int varintLength(int value) {
    return Math.max(1, (Integer.SIZE - Integer.numberOfLeadingZeros(value) + 6) / 7);
  }

  private static void putVarint(ByteBuffer to, int value) {
    int rest = value;
    while (rest > 0x7f) {
      to.put((byte) ((rest & 0x7f) | 0x80));
      rest >>>= 7;
    }
    to.put((byte) rest);
  }

  private static int checksum(byte[] bytes, int from, int length) {
    return Checksum.of(ByteBuffer.wrap(bytes, from, length));
  }

  /**
   * The decoded fields of a record, without a copy of its bytes. The fields {@code start}, {@code
   * commandStart} and {@code end} are offsets in the array of the buffer that contains the record.
   */
  public record Header(byte kind, long term, long index, int start, int commandStart, int end) {
    public boolean isSegmentHeader() {
      return kind == SEGMENT_HEADER;
    }

    public int size() {
      return end - start;
    }
  }

  /**
   * Verifies the record at the buffer's position and moves the position to the end of the record.
   *
   * @param from a buffer that is backed by an array and begins at offset 0 of this array
   * @return null if no record starts here: the buffer is at its end, or the next byte is zero
   * @throws IOException if the bytes are not a record or their checksum is wrong
   */
  public static @Nullable Header readHeader(ByteBuffer from) throws IOException {
    if (!from.hasRemaining() || from.get(from.position()) == 0) {
      return null;
    }
    int start = from.position();
    int length = varint(from);
    int body = from.position();
    int end = body + length;
    if (length < BODY_HEADER_BYTES || length > from.remaining() - CHECKSUM_BYTES) {
      throw new IOException("the bytes at offset " + start + " are not a log record");
    }
    if (Checksum.of(from.duplicate().position(start).limit(end)) != from.getInt(end)) {
      throw new IOException("the record at offset " + start + " has a wrong checksum");
    }
    byte kind = from.get();
    if (kind != ENTRY && kind != SEGMENT_HEADER && kind != MEMBER_LIST) {
      throw new IOException("the record at offset " + start + " is of unknown kind " + kind);
    }
    long term = from.getLong();
    long index = from.getLong();
    from.position(end + CHECKSUM_BYTES);
    return new Header(kind, term, index, start, body + BODY_HEADER_BYTES, end + CHECKSUM_BYTES);
  }

  /** Like {@link #readHeader}, but returns a copy of the record. */
  public static @Nullable LogEntry read(ByteBuffer from) throws IOException {
    Header header = readHeader(from);
    if (header == null) {
      return null;
    }
    byte[] encoded = new byte[header.size()];
    from.get(header.start(), encoded);
    return new LogEntry(
        header.term(), header.index(), encoded, header.commandStart() - header.start());
  }

  private static int varint(ByteBuffer from) throws IOException {
    int value = 0;
    for (int i = 0; i < MAX_VARINT_BYTES && from.hasRemaining(); i++) {
      byte next = from.get();
      value |= (next & 0x7f) << (7 * i);
      if (next >= 0) {
        return value;
      }
    }
    throw new IOException("a record does not start with a valid length");
  }

  /** Whether this record is the header of a segment file rather than an entry. */
  public boolean isSegmentHeader() {
    return encoded[commandStart - BODY_HEADER_BYTES] == SEGMENT_HEADER;
  }

  /** Whether this entry changes the members of the group. */
  public boolean isMemberList() {
    return encoded[commandStart - BODY_HEADER_BYTES] == MEMBER_LIST;
  }

  /** Whether this entry contains no command for the state machine. */
  public boolean isEmpty() {
    return commandStart == encoded.length - CHECKSUM_BYTES || isMemberList();
  }

  public byte[] command() {
    return Arrays.copyOfRange(encoded, commandStart, encoded.length - CHECKSUM_BYTES);
  }

  /** Length of the encoded record, in bytes. */
  public int size() {
    return encoded.length;
  }
}
