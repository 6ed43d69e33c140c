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

/** A node has replied to a {@link Call} with an error. Its message is the sentence of the node. */
public final class RefusedCallException extends IOException {
  private static final long serialVersionUID = 1L;

  /** The status with which a node says that not all replicas are upgraded. Nobody retries it. */
  public static final int NOT_UPGRADED = 501;

  private static final String KIND = "kind";
  private static final String UNREADABLE = "unreadable";

  /**
   * Nodes of release 2.0.0 send and recognise only this sentence, so nodes use both it and the kind
   * until the release after 2.1.0.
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
    // Each handler that answers a message with status 404 names what it has not found.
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

  /** The refusal in an error, or null if it has no reason that this release knows. */
  private static @Nullable Refusal refusalIn(JsonNode error) {
    try {
      return error.hasNonNull("reason") ? Json.lenient(error, Refusal.class) : null;
    } catch (IOException _) {
      return null;
    }
  }

  /** The error with which a node refuses a message that it cannot read. */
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
   * Whether the node has executed nothing of a message, because it cannot read it. The release
   * before answers so to a value in a field that it does not know.
   */
  public boolean isUnreadable() {
    return unreadable;
  }

  /** Whether the handler of the call has judged the request, and refuses it. */
  public boolean isVerdict() {
    return status() < 500 && !unreadable && !lacksCall && status() != 401 && status() != 403;
  }

  /** The error that a front end gives to the client for whom it has made the call. */
  public ApiException forClient() {
    if (unreadable || lacksCall || status() == NOT_UPGRADED) {
      // An upgraded leader may have executed an earlier attempt, whose answer was lost.
      String why = status() == NOT_UPGRADED ? problem.message() : "one runs an older version";
      return ApiException.unavailable("this request needs all replicas upgraded: " + why);
    }
    if (status() == WentBack.LEADER_REFUSAL.code()) {
      return new ApiException(WentBack.REFUSAL);
    }
    if (status() == 401 || status() == 403) {
      // This concerns the certificate of the front end, not its client.
      return ApiException.unavailable("another node answered " + status());
    }
    return ApiException.refused(problem, refusal);
  }
}
