package toystore.node.http.request;

import io.helidon.common.buffers.DataReader;
import java.util.Arrays;
import toystore.node.heap.ConsumedBuffers;
import toystore.node.overload.SlowClientTimeout;

/** The bytes that a client has sent and that have not been passed on to Helidon. */
final class ReceivedBytes {
  private static final byte[] NONE = {};

  private final DataReader in;
  private final ConsumedBuffers consumed = new ConsumedBuffers();
  private final SlowClientTimeout wait;
  private byte[] bytes = NONE;
  private int from;
  private boolean ended;

  /** Whether a part of the current request has been received. */
  private boolean begun;

  /** When the first byte of the current request was received. */
  private long begunNanos;

  ReceivedBytes(DataReader in, SlowClientTimeout wait) {
    this.in = in;
    this.wait = wait;
  }

  int length() {
    return bytes.length - from;
  }

  /** The array that contains the bytes. The first byte is at {@link #from}. */
  byte[] array() {
    return bytes;
  }

  int from() {
    return from;
  }

  /** Whether the client has ended its side of the connection. */
  boolean ended() {
    return ended;
  }

  /** Begins the next request, whose first bytes may already have been received. */
  void beginRequest() {
    begun = length() > 0;
    begunNanos = System.nanoTime();
  }

  /**
   * Waits for further bytes and appends them. All waits for the same request share one time limit,
   * so that a client cannot keep its connection by sending one byte after another.
   *
   * @return false if the client has ended its side of the connection
   */
  boolean receive() {
    try {
      wait.during(begun ? begunNanos : System.nanoTime(), in::ensureAvailable);
    } catch (DataReader.InsufficientDataAvailableException e) {
      ended = true;
      return false;
    }
    if (!begun) {
      begun = true;
      begunNanos = System.nanoTime();
    }
    byte[] next = in.readBytes(in.available());
    consumed.unlink(in);
    int before = length();
    if (before == 0) {
      bytes = next;
    } else {
      byte[] all = Arrays.copyOfRange(bytes, from, from + before + next.length);
      System.arraycopy(next, 0, all, before, next.length);
      bytes = all;
    }
    from = 0;
    return true;
  }

  /** Removes the first bytes and returns them. */
  byte[] take(int length) {
    byte[] taken =
        from == 0 && length == bytes.length
            ? bytes
            : Arrays.copyOfRange(bytes, from, from + length);
    skip(length);
    return taken;
  }

  void skip(int length) {
    from += length;
    if (from == bytes.length) {
      bytes = NONE;
      from = 0;
    }
  }
}
