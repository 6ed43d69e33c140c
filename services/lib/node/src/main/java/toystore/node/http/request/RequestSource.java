package toystore.node.http.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.helidon.common.buffers.BufferData;
import io.helidon.http.DateTime;
import io.helidon.http.DirectHandler;
import io.helidon.http.HeaderValues;
import io.helidon.http.RequestException;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.id.RequestIds;
import toystore.node.overload.ConnectionState;
import toystore.node.overload.SlowClientTimeout;

/**
 * Passes the requests of a connection on to Helidon, one at a time. Helidon calls {@link #get} when
 * it needs more bytes of a head or of a body.
 *
 * <p>This class itself responds to a malformed head and then ends the connection, because the next
 * bytes might belong to the same request.
 */
final class RequestSource implements Supplier<byte @Nullable []> {
  /**
   * The thread of a connection yields after each request without a body, but skips every eighth
   * yield in a series of such requests. {@link #yieldAfterRequestWithoutBody} explains both rules.
   */
  private static final int YIELD_CYCLE = 8;

  private static final int BYTES_PER_PAUSE = 32 << 10;
  private static final long PAUSE_NANOS = 500_000;

  private final boolean secure;
  private final KnownHosts hosts;
  private final ResponseWriter responses;
  private final ReceivedBytes received;
  private final HeadScanner scanner = new HeadScanner();

  /** The number of bytes that remain of a body of known length. */
  private long leftOfBody;

  private @Nullable ChunkedBody chunks;

  /**
   * The length of the current body: its declared length, or for a chunked body the number of bytes
   * so far.
   */
  private long bodyBytes;

  private boolean refused;
  private int sincePause;

  /** The number of requests without a body since the last request with a body. */
  private long requestsWithoutBody;

  /**
   * Creates the source of the requests of one connection.
   *
   * @param responses receives the responses to malformed heads
   */
  RequestSource(
      ConnectionContext context,
      ResponseWriter responses,
      SlowClientTimeout wait,
      KnownHosts hosts) {
    this.hosts = hosts;
    this.secure = context.isSecure();
    this.responses = responses;
    this.received = new ReceivedBytes(context.dataReader(), wait);
  }

  /**
   * Returns further bytes of the current request, or null if the client has sent all requests. Also
   * returns null when Helidon tries to read the rest of a malformed request.
   */
  @Override
  public byte @Nullable [] get() {
    if (refused) {
      return null;
    }
    try {
      byte[] part = isComplete() ? nextHead() : nextOfBody();
      if (part != null) {
        ConnectionState.current().received(bodyBytes, isComplete());
      }
      return part;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CloseConnectionException("the server is stopping", e);
    } catch (InvalidRequestException e) {
      refused = true;
      throw RequestException.builder()
          .type(DirectHandler.EventType.BAD_REQUEST)
          .status(Status.create(e.status()))
          .message(e.reason())
          .header(HeaderValues.CONNECTION_CLOSE)
          .setKeepAlive(false)
          .build();
    }
  }

  private boolean isComplete() {
    return leftOfBody == 0 && chunks == null;
  }

  /**
   * Returns the next part of the body. Pauses briefly between the parts of a long body, even if the
   * body is being discarded, so that other connections can run. With a fast client, this virtual
   * thread would otherwise never block. A yield would not be enough, because the JDK resumes
   * threads that have yielded before it runs other threads (see {@link
   * #yieldAfterRequestWithoutBody}).
   */
  private byte[] nextOfBody() throws InvalidRequestException {
    if (sincePause > BYTES_PER_PAUSE) {
      sincePause = 0;
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    byte[] part = receivePart();
    sincePause += part.length;
    return part;
  }

  private byte[] receivePart() throws InvalidRequestException {
    if (chunks != null) {
      byte[] chunk = chunks.next();
      bodyBytes += chunk.length;
      if (chunks.ended()) {
        chunks = null;
      }
      return chunk;
    }
    if (received.length() == 0 && !received.receive()) {
      throw InvalidRequestException.malformed("the request ended before its body was complete");
    }
    return take(0);
  }

  private byte @Nullable [] nextHead() {
    yieldAfterRequestWithoutBody();
    received.beginRequest();
    sincePause = 0;
    try {
      int length = headLength();
      if (length == 0) {
        return null;
      }
      RequestHead head =
          RequestHead.parse(received.array(), received.from(), length, secure, hosts);
      responses.beginResponse(isHeadRequest());
      ConnectionState.current().begin(head.postedTo());
      bodyBytes = Math.max(0, head.bodyLength());
      requestsWithoutBody = head.bodyLength() == 0 ? requestsWithoutBody + 1 : 0;
      if (head.bodyLength() == RequestHead.CHUNKED) {
        chunks = new ChunkedBody(received);
      } else {
        leftOfBody = head.bodyLength();
      }
      if (head.replacement() == null) {
        return take(length);
      }
      received.skip(length);
      return head.replacement();
    } catch (InvalidRequestException e) {
      refuse(e);
      throw new CloseConnectionException("malformed request: " + e.reason());
    }
  }

  /**
   * Yields after a request without a body, so that other connections run before this connection
   * reads its next request. When this thread resumes, the next request has usually arrived. That
   * saves a read that finds no data, and a registration with the JDK's I/O poller.
   *
   * <p>The JDK runs the virtual threads that have yielded until none is left, and only then runs
   * other threads. If busy connections always yielded and never blocked, they could keep the
   * threads of purchases waiting without limit. So a connection sometimes skips the yield, and
   * blocks in its read instead.
   */
  // The yield affects only the speed. Correctness does not depend on the scheduler.
  @SuppressWarnings("ThreadPriorityCheck")
  private void yieldAfterRequestWithoutBody() {
    if (requestsWithoutBody % YIELD_CYCLE != 0) {
      Thread.yield();
    }
  }

  /** Removes the head and the received part of the body from the buffer, and returns them. */
  private byte[] take(int headLength) {
    int body = (int) Math.min(leftOfBody, received.length() - headLength);
    leftOfBody -= body;
    return received.take(headLength + body);
  }

  /**
   * Waits for the next head. Ignores empty lines before the head (RFC 9112 §2.2).
   *
   * @return the length of the head, or 0 if the client has sent all requests
   */
  private int headLength() throws InvalidRequestException {
    while (true) {
      while (startsWithEmptyLine()) {
        received.skip(2);
      }
      int length = received.length() == 0 ? -1 : scanner.find(received);
      if (length > 0) {
        return length;
      }
      if (!received.receive()) {
        if (received.length() == 0) {
          return 0;
        }
        throw InvalidRequestException.malformed("the request ended before its header was complete");
      }
    }
  }

  private boolean startsWithEmptyLine() {
    return received.length() >= 2
        && received.array()[received.from()] == '\r'
        && received.array()[received.from() + 1] == '\n';
  }

  private void refuse(InvalidRequestException refusal) {
    refused = true;
    ApiProblem problem = new ApiProblem(refusal.status(), refusal.reason());
    String id = RequestIds.create();
    byte[] body = Json.toJson(new ApiProblem.Body(problem, id));
    String head =
        "HTTP/1.1 "
            + Status.create(refusal.status())
            + "\r\nDate: "
            + new String(DateTime.http1Bytes(), ISO_8859_1)
            + ApiPaths.REQUEST_ID
            + ": "
            + id
            + "\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: "
            + body.length
            + "\r\n\r\n";
    BufferData response = BufferData.growing(head.length() + body.length);
    response.write(head.getBytes(ISO_8859_1));
    if (!isHeadRequest()) {
      response.write(body);
    }
    responses.writeNow(response);
  }

  private boolean isHeadRequest() {
    int from = received.from();
    return received.length() > 5
        && new String(received.array(), from, 5, ISO_8859_1).equals("HEAD ");
  }

  /**
   * Reads and discards what the client is still sending: the rest of the current request, or
   * everything if the end of the current request is unknown. If the socket were closed before that,
   * the kernel would reset the connection, and the client might lose the response (RFC 9112 §9.6).
   */
  void discardRest() {
    try {
      while (!refused && !isComplete()) {
        nextOfBody();
      }
    } catch (InvalidRequestException e) {
      refused = true;
    }
    while (refused && !received.ended()) {
      received.skip(received.length());
      received.receive();
    }
  }
}
