package toystore.node.http.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import toystore.node.overload.ConnectionState;
import toystore.node.overload.SlowClientTimeout;

/**
 * Writes responses to a client. Writes a long response in parts, so that the {@link
 * SlowClientTimeout} begins again whenever the client has received a part.
 */
final class ResponseWriter implements DataWriter {
  private static final int MAX_PART = 64 << 10;

  private static final String UNKNOWN_LENGTH = "\r\nContent-Length: 0\r\n";

  private final DataWriter socket;
  private final SlowClientTimeout wait;

  /** Whether the next bytes begin the response to a request. */
  private boolean begins;

  private boolean toHeadRequest;

  ResponseWriter(DataWriter socket, SlowClientTimeout wait) {
    this.socket = socket;
    this.wait = wait;
  }

  /**
   * Prepares for the response to the next request.
   *
   * @param isHead whether the method of the request is HEAD
   */
  void beginResponse(boolean isHead) {
    begins = true;
    toHeadRequest = isHead;
  }

  @Override
  public void write(BufferData... buffers) {
    writeNow(buffers);
  }

  @Override
  public void write(BufferData buffer) {
    writeNow(buffer);
  }

  @Override
  public void writeNow(BufferData... buffers) {
    writeNow(BufferData.create(buffers));
  }

  @Override
  public void writeNow(BufferData response) {
    BufferData buffer = begins ? withoutUnknownLength(response) : response;
    while (buffer.available() > MAX_PART) {
      byte[] part = new byte[MAX_PART];
      int length = buffer.read(part);
      wait.during(() -> socket.writeNow(BufferData.create(part, 0, length)));
    }
    wait.during(() -> socket.writeNow(buffer));
  }

  /**
   * Processes the first bytes of a response in two ways. First, if the request counts towards the
   * limit on concurrent sales, this method releases its slot. Second, it removes {@code
   * Content-Length: 0} from a response to HEAD or with status 304. Helidon 4.5 adds this field to
   * these responses, but the field must be absent, or contain the length of the body that a GET
   * request would receive (RFC 9110 §8.6).
   */
  private BufferData withoutUnknownLength(BufferData response) {
    String status = new String(new char[] {at(response, 9), at(response, 10), at(response, 11)});
    if (status.startsWith("1")) {
      // This is an interim response, such as 100 Continue. The final response is still to come.
      ConnectionState.current().beforeInterimResponse();
      return response;
    }
    begins = false;
    ConnectionState.current().leave();
    if (!toHeadRequest && !status.equals("304")) {
      return response;
    }
    String head = new String(response.readBytes(), ISO_8859_1);
    return BufferData.create(head.replace(UNKNOWN_LENGTH, "\r\n").getBytes(ISO_8859_1));
  }

  private static char at(BufferData response, int index) {
    return (char) response.get(index);
  }
}
