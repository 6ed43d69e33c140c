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
    // Create a stack trace only if the error has a cause. Errors without a cause are ordinary,
    // frequent responses, and a stack trace takes time to create.
    super(problem.message(), cause, false, cause != null);
    this.problem = problem;
  }

  public int status() {
    return problem.code();
  }

  public ApiProblem problem() {
    return problem;
  }

  /** Returns the machine-readable reason for status 409, or null if the error has none. */
  public @Nullable Refusal refusal() {
    return refusal;
  }

  /**
   * Returns an error whose body also contains the fields of {@code refusal}, if that is not null.
   */
  public static ApiException refused(ApiProblem problem, @Nullable Refusal refusal) {
    ApiException error = new ApiException(problem);
    error.refusal = refusal;
    return error;
  }

  /**
   * Returns the additional fields of the error's body, by their JSON names. An error with a {@link
   * #refusal} has no such fields.
   */
  public Map<String, String> fields() {
    return fields;
  }

  /** Returns an error whose body has one additional field. */
  public static ApiException withField(int status, String message, String name, String value) {
    ApiException error = new ApiException(status, message);
    error.fields = Map.of(name, value);
    return error;
  }

  /**
   * Returns the error for a request that has no customer, although the product or pool has a limit
   * for each customer.
   */
  public static ApiException needsCustomer(String name) {
    return new ApiException(
        new ApiProblem(
            400,
            "'" + name + "' has a limit for each customer, so the request needs a customer",
            name,
            null));
  }

  /**
   * Returns the error for a request whose idempotency key was already used by a different request.
   */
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

  /** Returns the error for a product that is no longer sold. */
  public static ApiException retired(String name) {
    return new ApiException(
        new ApiProblem(410, "the product '" + name + "' is no longer sold", name, null));
  }

  /**
   * Returns the error, with status 410, for an order that was archived and dropped from the store.
   * The field "requested" contains the order's number. A reader of the feed uses that field to
   * distinguish this error from the error for a cursor that a restore has made invalid.
   *
   * @param firstKept the number of the first order that the store still has
   */
  public static ApiException archived(long number, long firstKept) {
    String message =
        "order " + number + " is archived; the first order in the store is " + firstKept;
    return new ApiException(new ApiProblem(410, message, Long.toString(number), null));
  }

  public static ApiException unavailable(String message) {
    return new ApiException(503, message);
  }

  /**
   * Returns an error with status 503 and two messages: one for a request with an Idempotency-Key,
   * and one for a request without it.
   */
  public static ApiException unavailableWithKey(String message, String messageWithoutKey) {
    ApiException error = unavailable(message);
    error.withoutKey = new ApiProblem(503, messageWithoutKey);
    return error;
  }

  /**
   * Returns the error that a request without an Idempotency-Key gets instead of {@link #problem},
   * or null if all requests get the same error.
   */
  public @Nullable ApiProblem withoutKey() {
    return withoutKey;
  }
}
