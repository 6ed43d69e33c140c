package toystore.frontend;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Refusal;
import toystore.protocol.codec.Json;
import toystore.protocol.message.NodeReply;
import toystore.protocol.sale.SalePaths;

/** Passes the errors of other nodes on to clients. */
final class NodeErrors {
  private NodeErrors() {}

  /** Returns the body of a successful reply, and otherwise throws its error. */
  static byte[] bodyOf(NodeReply reply) throws IOException {
    if (reply.ok()) {
      return reply.body();
    }
    JsonNode error = Json.tree(reply.body()).path("error");
    String message = error.path("message").asText();
    // Released versions begin their message for an unknown path with these words.
    boolean older = reply.status() == 404 && message.startsWith("there is no");
    if (older || reply.status() == SalePaths.NOT_UPGRADED) {
      throw ApiException.unavailable(
          "this request needs all replicas upgraded, and had no effect: "
              + (older ? "one runs an older version" : message));
    }
    if (reply.status() == 401 || reply.status() == 403) {
      // This concerns the certificate of the front end, not its client.
      throw ApiException.unavailable("another node answered " + reply.status());
    }
    throw ApiException.refused(
        new ApiProblem(
            reply.status(),
            message,
            error.path("requested").textValue(),
            error.path("suggestion").textValue()),
        Refusal.in(error));
  }
}
