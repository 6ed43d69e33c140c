package toystore.internal.call;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.NodeReply;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.Refusal;

/**
 * Signals that a node has replied to a {@link Call} with an error. The message of this exception is
 * the node's error message.
 */
public final class RefusedCallException extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * The status with which a node refuses a call because not all replicas are upgraded yet. Callers
   * do not retry after this status.
   */
  public static final int NOT_UPGRADED = 501;

  private static final String KIND = "kind";
  private static final String UNREADABLE = "unreadable";

  /**
   * A pattern for the error text with which a node refuses a message that it cannot decode. Newer
   * nodes also mark this error with the field "kind", but nodes of release 2.0.0 send and recognise
   * only the text. So nodes use both the text and the field until the release after 2.1.0.
   */
  private static final String UNREADABLE_SENTENCE = "not a valid .* message";

  private final transient ApiProblem problem;
  private final transient @Nullable Refusal refusal;
  private final boolean unreadable;
  private final boolean lacksCall;

  private RefusedCallException(int status, JsonNode error, Call.Transport transport) {
    super(error.path("message").asString("HTTP status " + status));
    String message = requireNonNull(getMessage());
    String requested = error.path("requested").stringValue(null);
    problem =
        new ApiProblem(status, message, requested, error.path("suggestion").stringValue(null));
    refusal = refusalIn(error);
    boolean ofMessage = transport == Call.Transport.MESSAGE;
    unreadable =
        ofMessage
            && status == 400
            && (error.path(KIND).asString().equals(UNREADABLE)
                || message.matches(UNREADABLE_SENTENCE));
    // Status 404 has two meanings for a message. If the call's handler has not found the requested
    // item, it always sets the error's field "requested". If that field is missing, the node has no
    // handler for the call.
    lacksCall = ofMessage && status == 404 && requested == null;
  }

  static RefusedCallException of(NodeReply reply, Call.Transport transport) {
    JsonNode error;
    try {
      error = Json.tree(reply.body()).path("error");
    } catch (IOException _) {
      error = MissingNode.getInstance();
    }
    return new RefusedCallException(reply.status(), error, transport);
  }

  /**
   * Decodes the machine-readable {@link Refusal} from the JSON of an error. Returns null if the
   * error has no field "reason", or if this release does not know the reason.
   */
  private static @Nullable Refusal refusalIn(JsonNode error) {
    try {
      return error.hasNonNull("reason") ? Json.lenient(error, Refusal.class) : null;
    } catch (IOException _) {
      return null;
    }
  }

  /** Returns the error with which a node refuses a message that it cannot decode. */
  public static ApiException unreadable(String path) {
    return ApiException.withField(400, "not a valid " + path + " message", KIND, UNREADABLE);
  }

  public int status() {
    return problem.code();
  }

  public ApiProblem problem() {
    return problem;
  }

  /**
   * Returns whether the node could not decode the message, and therefore executed no part of it. A
   * node of the previous release answers in this way if the message has a value in a field that the
   * node does not know.
   */
  public boolean isUnreadable() {
    return unreadable;
  }

  /**
   * Returns whether the handler of the call has examined the request and refused it. Returns false
   * for a server error, an undecodable message, an unknown call, and a caller that is not
   * authorized.
   */
  public boolean isVerdict() {
    return status() < 500 && !unreadable && !lacksCall && status() != 401 && status() != 403;
  }

  /** Returns the error that a front end sends to the client on whose behalf it made the call. */
  public ApiException forClient() {
    if (unreadable || lacksCall || status() == NOT_UPGRADED) {
      // The client gets 503 (outcome unknown), because an upgraded leader may have executed an
      // earlier attempt whose answer was lost.
      String why = status() == NOT_UPGRADED ? problem.message() : "one runs an older version";
      return ApiException.unavailable("this request needs all replicas upgraded: " + why);
    }
    if (status() == WentBack.LEADER_REFUSAL.code()) {
      return new ApiException(WentBack.REFUSAL);
    }
    if (status() == 401 || status() == 403) {
      // The node has refused the front end's certificate, not the client's credentials.
      return ApiException.unavailable("another node answered " + status());
    }
    return ApiException.refused(problem, refusal);
  }
}
