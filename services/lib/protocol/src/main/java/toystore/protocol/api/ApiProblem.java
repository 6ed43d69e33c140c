package toystore.protocol.api;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.JsonWritable;

/**
 * The error in the body of an error response.
 *
 * @param code the HTTP status
 * @param requested the name, number or path that the client asked for; null if the error does not
 *     concern a single name, number or path
 * @param suggestion a similar name or path that exists, or null
 */
@SuppressWarnings("deprecation") // JsonWritable is part of the released API.
public record ApiProblem(
    int code, String message, @Nullable String requested, @Nullable String suggestion) {
  public ApiProblem(int code, String message) {
    this(code, message, null, null);
  }

  /**
   * The body of an error response: {@code
   * {"error":{"code":404,"message":"…","requested":"…","suggestion":"…","request_id":"…"}}}. Fields
   * that are null are omitted.
   *
   * @param requestId the id of the request ({@link RequestIds}), or null if it has none
   */
  public record Body(ApiProblem error, @Nullable String requestId) implements JsonWritable {
    /** The body of a response to a message of another node, which has no id. */
    public Body(ApiProblem error) {
      this(error, null);
    }

    @Override
    public void write(JsonGenerator out) throws IOException {
      out.writeStartObject();
      error.writeError(out, requestId);
      out.writeEndObject();
    }
  }

  /**
   * The body of an error response in the format of RFC 9457, for clients that accept {@code
   * application/problem+json}. It also has the field {@code error} of {@link Body}, because
   * generated clients have one type for both formats.
   *
   * @param title the name of the HTTP status
   */
  public record Details(ApiProblem problem, String title, String requestId)
      implements JsonWritable {
    @Override
    public void write(JsonGenerator out) throws IOException {
      out.writeStartObject();
      out.writeStringField("type", "about:blank");
      out.writeStringField("title", title);
      out.writeNumberField("status", problem.code);
      out.writeStringField("detail", problem.message);
      problem.writeContext(out, requestId);
      problem.writeError(out, requestId);
      out.writeEndObject();
    }
  }

  private void writeError(JsonGenerator out, @Nullable String requestId) throws IOException {
    out.writeObjectFieldStart("error");
    out.writeNumberField("code", code);
    out.writeStringField("message", message);
    writeContext(out, requestId);
    out.writeEndObject();
  }

  private void writeContext(JsonGenerator out, @Nullable String requestId) throws IOException {
    write(out, "requested", requested);
    write(out, "suggestion", suggestion);
    write(out, "request_id", requestId);
  }

  private static void write(JsonGenerator out, String name, @Nullable String value)
      throws IOException {
    if (value != null) {
      out.writeStringField(name, value);
    }
  }
}
