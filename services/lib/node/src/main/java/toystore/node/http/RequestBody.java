package toystore.node.http;

import io.helidon.common.buffers.DataReader;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.ServerRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import toystore.internal.http.ApiException;
import toystore.node.failure.OverloadedException;
import toystore.node.overload.MemoryBudget;

/** Reads the bodies of HTTP requests. */
public final class RequestBody {
  private RequestBody() {}

  /**
   * Reads the whole body of a request.
   *
   * @throws ApiException with status 413 if the body is longer than {@code maxBytes}, and with
   *     status 415 if it is compressed
   * @throws OverloadedException if the body is long and the {@link MemoryBudget} has no room for it
   */
  public static byte[] read(ServerRequest request, int maxBytes) {
    if (isEncoded(request)) {
      throw new ApiException(415, "the body must not have a Content-Encoding");
    }
    long length = request.headers().contentLength().orElse(maxBytes);
    if (length > maxBytes) {
      throw tooLarge(maxBytes);
    }
    if (!request.content().hasEntity()) {
      return new byte[0];
    }
    try {
      // Leave the stream open. If the body is too long, close() would wait for the rest of it.
      // Helidon discards the unread bytes after the response.
      InputStream in = request.content().inputStream();
      // Ask for at most one byte more than the declared length, because the stream allocates as
      // many bytes as it is asked for.
      byte[] bytes = in.readNBytes((int) Math.min(MemoryBudget.SHORT_BYTES, length + 1));
      if (bytes.length == MemoryBudget.SHORT_BYTES) {
        bytes = withRest(bytes, in, (int) length, maxBytes);
      }
      if (bytes.length > maxBytes) {
        throw tooLarge(maxBytes);
      }
      return bytes;
    } catch (DataReader.InsufficientDataAvailableException | IOException e) {
      throw new CloseConnectionException("the client closed the connection during its request", e);
    }
  }

  /** Whether the body of a request has a coding other than {@code identity}, such as gzip. */
  static boolean isEncoded(ServerRequest request) {
    return request.headers().contains(HeaderNames.CONTENT_ENCODING)
        && !ListField.elements(request.headers(), HeaderNames.CONTENT_ENCODING)
            .allMatch("identity"::equalsIgnoreCase);
  }

  private static byte[] withRest(byte[] begin, InputStream in, int length, int maxBytes)
      throws IOException {
    if (!MemoryBudget.RECEIVING.tryReserve(length)) {
      throw new OverloadedException("too many long bodies are being received");
    }
    try {
      return new SequenceInputStream(new ByteArrayInputStream(begin), in).readNBytes(maxBytes + 1);
    } finally {
      MemoryBudget.RECEIVING.release(length);
    }
  }

  private static ApiException tooLarge(int maxBytes) {
    return new ApiException(413, "the body is larger than " + maxBytes + " bytes");
  }

  /**
   * Reads the whole body of a request, which must declare that its body is JSON.
   *
   * @throws ApiException with status 415 if the request does not declare JSON as its content type,
   *     and with status 413 if the body is longer than {@code maxBytes}
   */
  public static byte[] readJson(ServerRequest request, int maxBytes) {
    return requireJson(request, read(request, maxBytes));
  }

  /** Like {@link #readJson}, but an empty body needs no content type. */
  public static byte[] readJsonOrNothing(ServerRequest request, int maxBytes) {
    byte[] bytes = read(request, maxBytes);
    return bytes.length == 0 ? bytes : requireJson(request, bytes);
  }

  private static byte[] requireJson(ServerRequest request, byte[] bytes) {
    if (!declaresJson(request)) {
      throw new ApiException(415, "Content-Type must be application/json");
    }
    return bytes;
  }

  /**
   * Returns whether the content type of the request is JSON. Compares the header as text, because
   * Helidon's parser accepts invalid types.
   */
  private static boolean declaresJson(ServerRequest request) {
    String type = request.headers().value(HeaderNames.CONTENT_TYPE).orElse("");
    int parameters = type.indexOf(';');
    return (parameters < 0 ? type : type.substring(0, parameters))
        .strip()
        .equalsIgnoreCase("application/json");
  }
}
