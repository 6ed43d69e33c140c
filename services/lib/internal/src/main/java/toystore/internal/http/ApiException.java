package toystore.internal.http;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Refusal;

/** An error response to a client, which consists of an HTTP status and a message. */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient ApiProblem problem;
  private transient @Nullable Refusal refusal;
  private transient @Nullable ApiProblem withoutKey;
  private transient Map<String, String> fields = Map.of();

  public ApiException(int status, String message) {
    this(status, message, null);
  }

  public ApiException(int status, String message, @Nullable Throwable cause) {
    this(new ApiProblem(status, message), cause);
  }

  public ApiException(ApiProblem problem) {
    this(problem, null);
  }

  private ApiException(ApiProblem problem, @Nullable Throwable cause) {
    // An error response without a cause is frequent and needs no stack trace, which would take time
    // to create.
    super(problem.message(), cause, false, cause != null);
    this.problem = problem;
  }

  public int status() {
    return problem.code();
  }

  public ApiProblem problem() {
    return problem;
  }

  /** The reason for status 409, or null if the error has none. */
  public @Nullable Refusal refusal() {
    return refusal;
  }

  /** An error that also has the fields of a refusal, unless that is null. */
  public static ApiException refused(ApiProblem problem, @Nullable Refusal refusal) {
    ApiException error = new ApiException(problem);
    error.refusal = refusal;
    return error;
  }

  /** The further fields of an error that is no refusal, by their names in JSON. */
  public Map<String, String> fields() {
    return fields;
  }

  /** An error with one further field. */
  public static ApiException withField(int status, String message, String name, String value) {
    ApiException error = new ApiException(status, message);
    error.fields = Map.of(name, value);
    return error;
  }

  /** The error for a purchase without a customer of a product that has a limit. */
  public static ApiException needsCustomer(String name) {
    return new ApiException(
        new ApiProblem(
            400,
            "'" + name + "' has a limit for each customer, so the request needs a customer",
            name,
            null));
  }

  /** The error for a request whose key another request has used. */
  public static ApiException keyReused() {
    return new ApiException(
        422, "this Idempotency-Key was used for a request with another body; use a new key");
  }

  public static ApiException badRequest(String message) {
    return new ApiException(400, message);
  }

  /**
   * Returns an error with status 404.
   *
   * @param requested the name, number or path that does not exist
   * @param suggestion a similar name or path that exists, or null
   */
  public static ApiException notFound(
      String message, String requested, @Nullable String suggestion) {
    return new ApiException(new ApiProblem(404, message, requested, suggestion));
  }

  /** The error for a product that is no longer sold. */
  public static ApiException retired(String name) {
    return new ApiException(
        new ApiProblem(410, "the product '" + name + "' is no longer sold", name, null));
  }

  /**
   * The error for an order that the store no longer has. It names the number as requested, by which
   * a reader of the feed tells it from a place that a restore has lost.
   *
   * @param firstKept the number of the first order that the store has
   */
  public static ApiException archived(long number, long firstKept) {
    String message =
        "order " + number + " is archived; the first order in the store is " + firstKept;
    return new ApiException(new ApiProblem(410, message, Long.toString(number), null));
  }

  public static ApiException unavailable(String message) {
    return new ApiException(503, message);
  }

  /** An error with status 503 that has another message for a request without an Idempotency-Key. */
  public static ApiException unavailableWithKey(String message, String messageWithoutKey) {
    ApiException error = unavailable(message);
    error.withoutKey = new ApiProblem(503, messageWithoutKey);
    return error;
  }

  /** What a request without a key gets instead of {@link #problem}, or null if it gets the same. */
  public @Nullable ApiProblem withoutKey() {
    return withoutKey;
  }
}
