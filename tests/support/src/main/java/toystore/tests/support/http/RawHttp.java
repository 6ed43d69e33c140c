package toystore.tests.support.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends raw bytes to an HTTP server and parses its responses. Tests use it for malformed or unusual
 * requests that an ordinary HTTP client would not send.
 */
public final class RawHttp {
  private static final int READ_TIMEOUT_MS = 60_000;

  private RawHttp() {}

  /**
   * A response.
   *
   * @param headers the header fields, whose names are compared without regard to case
   * @param body the bytes of the body, as characters of ISO 8859-1
   */
  public record Response(int status, Map<String, String> headers, String body) {
    /**
     * Throws an {@link AssertionError} if this response breaks one of the rules that apply to all
     * HTTP responses of the store.
     */
    public void assertWellFormed() {
      require("Transfer-Encoding is absent", !headers.containsKey("Transfer-Encoding"));
      if (status < 200) {
        require("an interim response has no body", !headers.containsKey("Content-Length"));
        return;
      }
      require("Date is present", headers.containsKey("Date"));
      require("a 405 response has Allow", status != 405 || headers.containsKey("Allow"));
      boolean codingRefused = body.contains("Content-Encoding");
      require(
          "Accept-Encoding is present exactly if a Content-Encoding is refused",
          codingRefused == headers.containsKey("Accept-Encoding"));
      if (status >= 400) {
        require("errors are JSON", "application/json".equals(headers.get("Content-Type")));
        require(
            "errors have the format of the API",
            body.isEmpty()
                || body.matches(
                    "\\{\"error\":\\{\"code\":" + status + ",\"message\":\"[^\"]+.*}}"));
      }
    }

    private void require(String rule, boolean holds) {
      if (!holds) {
        throw new AssertionError(rule + ": " + this);
      }
    }
  }

  /**
   * Sends bytes, closes the connection for writing, and reads until the server closes the
   * connection.
   *
   * @param bytes the bytes, as characters of ISO 8859-1
   */
  public static List<Response> exchange(int port, String bytes) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(READ_TIMEOUT_MS);
      socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
      socket.shutdownOutput();
      return parse(
          new String(socket.getInputStream().readAllBytes(), ISO_8859_1),
          bytes.replaceFirst("^(\r\n)+", "").startsWith("HEAD "));
    }
  }

  /**
   * Splits the output of a server into responses.
   *
   * @param firstIsHead whether the first request was HEAD, so that its response has no body
   * @throws AssertionError if the text does not consist of responses
   */
  private static List<Response> parse(String text, boolean firstIsHead) {
    List<Response> responses = new ArrayList<>();
    boolean withoutBody = firstIsHead;
    for (String rest = text; !rest.isEmpty(); ) {
      int end = rest.indexOf("\r\n\r\n");
      if (end < 0 || !rest.matches("(?s)HTTP/1\\.1 [1-5][0-9][0-9] .*")) {
        throw new AssertionError("not a response: '" + rest + "' in '" + text + "'");
      }
      int status = Integer.parseInt(rest.substring(9, 12));
      Map<String, String> headers = headers(rest.substring(0, end));
      boolean interim = status < 200;
      int length =
          interim || withoutBody || status == 304
              ? 0
              : Integer.parseInt(headers.getOrDefault("Content-Length", "none"));
      int body = end + 4;
      responses.add(new Response(status, headers, rest.substring(body, body + length)));
      rest = rest.substring(body + length);
      withoutBody &= interim;
    }
    return responses;
  }

  private static Map<String, String> headers(String head) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    head.lines()
        .skip(1)
        .forEach(line -> {
          int colon = line.indexOf(':');
          String name = line.substring(0, colon);
          if (headers.put(name, line.substring(colon + 1).strip()) != null) {
            throw new AssertionError("the header " + name + " is repeated: " + head);
          }
        });
    return headers;
  }
}
