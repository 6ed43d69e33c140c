package toystore.runtime.call;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;

/**
 * A connection to another node that carries the store's binary messages instead of HTTP. {@link
 * MessageFrames} defines their format.
 */
final class MessageConnection extends PersistentConnection {
  private final byte[] buffer = new byte[1 << 10];
  private boolean preambleSent;

  /**
   * Opens a connection.
   *
   * @param connectMs the time limit for looking up the host and for connecting, in milliseconds
   */
  MessageConnection(NodeAddress address, int connectMs, int handshakeMs) throws IOException {
    super(address, connectMs, handshakeMs);
  }

  @Override
  protected void write(byte[] request) throws StaleException {
    super.write(preambleSent ? request : withPreamble(request));
    preambleSent = true;
  }

  @Override
  public NodeReply receive(Deadline deadline, SilentNodePolicy silence) throws IOException {
    byte[] answer = buffer;
    int received = 0;
    int expected = MessageFrames.LENGTH;
    while (received < expected) {
      received += read(answer, received, deadline, silence, received == 0);
      if (received >= MessageFrames.LENGTH && expected == MessageFrames.LENGTH) {
        expected += MessageFrames.length(answer);
        if (expected > answer.length) {
          answer = Arrays.copyOf(answer, expected);
        }
      }
    }
    if (received > expected) {
      throw new IOException("more bytes arrived than the response has");
    }
    NodeReply reply =
        MessageFrames.decodeResponse(
            ByteBuffer.wrap(answer, MessageFrames.LENGTH, expected - MessageFrames.LENGTH));
    reusable = true;
    return reply;
  }

  private static byte[] withPreamble(byte[] request) {
    byte[] preamble = MessageFrames.preamble();
    byte[] all = Arrays.copyOf(preamble, preamble.length + request.length);
    System.arraycopy(request, 0, all, preamble.length, request.length);
    return all;
  }
}
