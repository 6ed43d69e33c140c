package toystore.node.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.common.buffers.BufferData;
import io.helidon.http.DateTime;
import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;

/** A successful response with a body in JSON, which is encoded once and sent many times. */
public final class PreparedResponse {
  private static final byte[] BEFORE_DATE = "HTTP/1.1 200 OK\r\nDate: ".getBytes(ISO_8859_1);

  private final Header tag;
  private final byte[] json;

  /** The header fields after the date, and the empty line. */
  private final byte[] fields;

  /**
   * Prepares a response.
   *
   * @param version the version of the resource, which becomes its entity tag
   * @param json the body, which nobody may change afterwards
   */
  public PreparedResponse(long version, byte[] json) {
    this.tag = HeaderValues.createCached(HeaderNames.ETAG, "\"" + version + "\"");
    this.json = json;
    this.fields =
        ("Content-Length: "
                + json.length
                + "\r\nContent-Type: application/json\r\nETag: "
                + tag.get()
                + "\r\n\r\n")
            .getBytes(ISO_8859_1);
  }

  @Override
  public String toString() {
    return tag.get() + " " + new String(json, UTF_8);
  }

  /** Sends the response through Helidon, or the status 304 or 412 if the request has conditions. */
  public void send(ServerRequest request, ServerResponse response) {
    response.header(tag);
    ApiResponses.sendEncoded(request, response, json);
  }

  /**
   * Returns the whole response to a plain query. Unlike {@link RequestFilter}, it does not confirm
   * {@code Connection: keep-alive}, which only a client of HTTP/1.0 needs.
   */
  BufferData encode() {
    byte[] date = DateTime.http1Bytes();
    BufferData response =
        BufferData.create(BEFORE_DATE.length + date.length + fields.length + json.length);
    response.write(BEFORE_DATE);
    response.write(date);
    response.write(fields);
    response.write(json);
    return response;
  }
}
