package toystore.frontend.leader;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.CheckoutPaths;
import toystore.internal.message.NodeReply;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.Refusal;

/** Passes the errors of other nodes on to clients. */
public final class NodeErrors {
  private NodeErrors() {}

  /**
   * Returns the body of a successful reply to a GET request, and otherwise throws its error. Status
   * 404 names what was not found. An older node, which lacks the route, names the path itself.
   */
  public static byte[] bodyOfGet(String address, NodeReply reply) throws IOException {
    if (reply.ok()) {
      return reply.body();
    }
    String path = address.split("\\?", 2)[0];
    // A parameter can name a product that is called like the path.
    boolean ambiguous = address.contains("=" + ApiPaths.encode(path) + "&");
    throw error(reply, requested -> path.equals(requested) && !ambiguous);
  }

  /**
   * Like {@link #bodyOfGet} for a message. Every handler that answers with status 404 names what it
   * did not find. An older node, which lacks the handler, names nothing.
   */
  public static byte[] bodyOfMessage(NodeReply reply) throws IOException {
    if (reply.ok()) {
      return reply.body();
    }
    throw ofMessage(reply);
  }

  /** The error in a reply to a message that has failed. */
  public static ApiException ofMessage(NodeReply reply) throws IOException {
    return error(reply, Objects::isNull);
  }

  /**
   * Whether a node has executed nothing of a message, because it cannot read it. The release before
   * answers so to a value in a field that it does not know.
   */
  public static boolean isUnreadable(NodeReply reply) throws IOException {
    return reply.status() == 400
        && Json.tree(reply.body()).at("/error/message").asText().matches("not a valid .* message");
  }

  /** The error for a request that an older node cannot execute. */
  public static ApiException olderNode() {
    return notUpgraded("one runs an older version");
  }

  private static ApiException notUpgraded(String why) {
    return ApiException.unavailable("this request needs all replicas upgraded: " + why);
  }

  private static ApiException error(NodeReply reply, Predicate<@Nullable String> lacksRoute)
      throws IOException {
    JsonNode error = Json.tree(reply.body()).path("error");
    String message = error.path("message").asText();
    String requested = error.path("requested").textValue();
    boolean older = (reply.status() == 404 && lacksRoute.test(requested)) || isUnreadable(reply);
    if (older || reply.status() == CheckoutPaths.NOT_UPGRADED) {
      // An upgraded leader may have executed an earlier attempt, whose answer was lost.
      return older ? olderNode() : notUpgraded(message);
    }
    if (reply.status() == WentBack.LEADER_REFUSAL.code()) {
      return new ApiException(WentBack.REFUSAL);
    }
    if (reply.status() == 401 || reply.status() == 403) {
      // This concerns the certificate of the front end, not its client.
      return ApiException.unavailable("another node answered " + reply.status());
    }
    return ApiException.refused(
        new ApiProblem(reply.status(), message, requested, error.path("suggestion").textValue()),
        refusalIn(error));
  }

  /** The refusal in an error, or null if it has no reason that this release knows. */
  private static @Nullable Refusal refusalIn(JsonNode error) {
    try {
      return error.hasNonNull("reason") ? Json.lenient(error, Refusal.class) : null;
    } catch (IOException _) {
      return null;
    }
  }
}
