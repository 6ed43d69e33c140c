package toystore.lab.grade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;
import toystore.lab.grade.nodes.LoopbackPort;

/**
 * A minimal HTTP client for testing students' servers. It opens a new connection for each request,
 * and sends the request in a single write.
 *
 * <p>The JDK's HTTP clients are unsuitable for this. They retry requests, and they reuse
 * connections that an HTTP/1.0 server has closed. They also send the body in a second packet, which
 * a server that calls {@code recv} only once never reads.
 */
final class PlainHttp {
  private static final int MOST_BYTES = 1 << 20;
  private static final Pattern STATUS = Pattern.compile("HTTP/\\S+ +(\\d{3})");
  private static final Pattern END_OF_HEAD = Pattern.compile("\r?\n\r?\n");
  private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d{1,9}) *$");
  private static final Pattern CHUNKED = Pattern.compile("(?im)^transfer-encoding: *chunked");
  private static final Pattern CHUNK = Pattern.compile("\\s*(\\p{XDigit}{1,7})[^\n]*\n");

  /**
   * An HTTP response.
   *
   * @param endsWithClose whether the response had neither a content length nor chunked encoding, so
   *     that its body ended when the server closed the connection
   */
  record Answer(int status, String body, boolean endsWithClose) {}

  private PlainHttp() {}

  /**
   * Sends one request on a new connection, and reads its answer.
   *
   * @throws SocketTimeoutException if the answer takes longer than the limit
   */
  static Answer send(LoopbackPort port, String request, Duration limit) throws IOException {
    Deadline deadline = Deadline.in(limit);
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try (Socket socket = port.connect(limit)) {
      socket.getOutputStream().write(request.getBytes(UTF_8));
      InputStream in = socket.getInputStream();
      byte[] buffer = new byte[16_384];
      while (!deadline.passed() && received.size() < MOST_BYTES) {
        socket.setSoTimeout((int) deadline.timeLimit().toMillis());
        int length = read(in, buffer);
        received.write(buffer, 0, Math.max(0, length));
        Answer answer = parse(received.toString(ISO_8859_1), length < 0);
        if (answer != null) {
          return answer;
        }
        if (length < 0) {
          throw new IOException(
              received.size() == 0
                  ? "the connection was closed"
                  : "the connection was closed after " + received.toString(UTF_8));
        }
      }
    }
    throw deadline.passed() ? new SocketTimeoutException() : new IOException("over 1 MiB came");
  }

  /**
   * Reads from the connection, and treats a reset as the end of the stream. A server that closes
   * the connection without having read the whole request causes a reset after its response.
   */
  private static int read(InputStream in, byte[] buffer) throws IOException {
    try {
      return in.read(buffer);
    } catch (SocketException _) {
      return -1;
    }
  }

  /**
   * Parses a response, or returns null if it is incomplete.
   *
   * @param bytes the bytes received so far, with one character for each byte (ISO 8859-1)
   * @param closed whether the server has closed the connection
   */
  static @Nullable Answer parse(String bytes, boolean closed) {
    Matcher status = STATUS.matcher(bytes);
    Matcher end = END_OF_HEAD.matcher(bytes);
    if (!status.lookingAt() || !end.find()) {
      return null;
    }
    String head = bytes.substring(0, end.start());
    String rest = bytes.substring(end.end());
    Matcher length = LENGTH.matcher(head);
    boolean endsWithClose = false;
    String body;
    if (CHUNKED.matcher(head).find()) {
      body = joinChunks(rest);
    } else if (length.find()) {
      int size = Integer.parseInt(length.group(1));
      body = rest.length() < size ? null : rest.substring(0, size);
    } else {
      endsWithClose = true;
      body = closed ? rest : null;
    }
    return body == null
        ? null
        : new Answer(
            Integer.parseInt(status.group(1)),
            new String(body.getBytes(ISO_8859_1), UTF_8),
            endsWithClose);
  }

  private static @Nullable String joinChunks(String chunks) {
    StringBuilder body = new StringBuilder();
    Matcher size = CHUNK.matcher(chunks);
    while (size.lookingAt()) {
      int end = size.end() + Integer.parseInt(size.group(1), 16);
      if (end == size.end()) {
        return body.toString();
      }
      if (end > chunks.length()) {
        break;
      }
      body.append(chunks, size.end(), end);
      size.region(end, chunks.length());
    }
    return null;
  }
}
