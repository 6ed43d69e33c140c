package toystore.node.rpc;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * A header that limits when a message to a leader may take effect, so that a delayed message cannot
 * take effect after its sender has given up on it (docs/internals/design/purchase.md). {@link
 * StampingCaller} puts the stamp before the body, and {@link StampGuard} enforces it.
 *
 * <p>An operator's requests to change members or to archive orders have no stamp.
 *
 * @param term the only term in which the message may take effect; the receiver has reported that it
 *     leads in this term
 * @param expiresMs the caller's deadline, as a time of the receiver's monotonic clock
 * @param caller a random number that identifies the calling process
 * @param number the sequence number of the message, which grows with each message of the caller
 * @param awaited the sequence numbers of the earlier messages for which the caller is still waiting
 *     for an answer. If an unanswered earlier message is not in this list, the caller has given up
 *     on it for good
 */
record CallStamp(long term, long expiresMs, long caller, long number, List<Long> awaited) {
  /** The leader answers an empty message to this path with its {@link LeaderTime}. */
  static final String TERM_PATH = "/term";

  /** The prefix of the path of a message that has a stamp. */
  static final String PREFIX = "/stamped";

  /** The status for a message that was not executed because of its stamp. */
  static final int OUTDATED = 412;

  /** The term of a leader, and the time of its monotonic clock. */
  record LeaderTime(long term, long clockMs) {
    static final int BYTES = 2 * Long.BYTES;

    byte[] encode() {
      return ByteBuffer.allocate(BYTES).putLong(term).putLong(clockMs).array();
    }

    static LeaderTime read(ByteBuffer in) {
      return new LeaderTime(in.getLong(), in.getLong());
    }
  }

  /** Encodes this stamp, and returns it with the body appended. */
  byte[] before(byte[] body) {
    ByteBuffer out = ByteBuffer.allocate((5 + awaited.size()) * Long.BYTES + body.length);
    out.putLong(term).putLong(expiresMs).putLong(caller).putLong(number).putLong(awaited.size());
    awaited.forEach(out::putLong);
    return out.put(body).array();
  }

  /**
   * Reads a stamp, and leaves the body in the buffer.
   *
   * @throws java.nio.BufferUnderflowException if the stamp is truncated
   */
  static CallStamp read(ByteBuffer in) {
    return new CallStamp(in.getLong(), in.getLong(), in.getLong(), in.getLong(), numbers(in));
  }

  private static List<Long> numbers(ByteBuffer in) {
    long count = Math.max(0, in.getLong());
    return Stream.generate(in::getLong).limit(Math.min(count, in.remaining() + 1)).toList();
  }
}
