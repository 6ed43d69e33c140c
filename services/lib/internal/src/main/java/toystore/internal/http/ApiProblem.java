package toystore.internal.http;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.RequestIds;

/**
 * The error in the body of an error response.
 *
 * @param code the HTTP status
 * @param requested the name, number or path that the client asked for; null if the error does not
 *     concern a single name, number or path
 * @param suggestion a similar name or path that exists, or null
 */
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
  public record Body(ApiProblem error, @Nullable String requestId) {
    /** Creates a body without a request id, for the response to a message from another node. */
    public Body(ApiProblem error) {
      this(error, null);
    }

    @JsonValue
    Map<String, Object> fields() {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("code", error.code);
      fields.put("message", error.message);
      error.addContext(fields, requestId);
      return Map.of("error", fields);
    }
  }

  /**
   * The body of an error response in the format of RFC 9457, for clients that accept {@code
   * application/problem+json}. It also has the field {@code error} of {@link Body}, because
   * generated clients have one type for both formats.
   *
   * @param title the name of the HTTP status
   */
  public record Details(ApiProblem problem, String title, String requestId) {
    @JsonValue
    Map<String, Object> fields() {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("type", "about:blank");
      fields.put("title", title);
      fields.put("status", problem.code);
      fields.put("detail", problem.message);
      problem.addContext(fields, requestId);
      fields.putAll(new Body(problem, requestId).fields());
      return fields;
    }
  }

  private void addContext(Map<String, Object> fields, @Nullable String requestId) {
    // computeIfAbsent adds no entry for a null value.
    fields.computeIfAbsent("requested", name -> requested);
    fields.computeIfAbsent("suggestion", name -> suggestion);
    fields.computeIfAbsent("request_id", name -> requestId);
  }
}
