package toystore.node.failure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HttpException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Refusal;
import toystore.protocol.codec.Json;

/** Converts the exceptions of request handlers to responses. */
public final class ErrorResponses {
  private static final System.Logger LOG = System.getLogger(ErrorResponses.class.getName());

  private ErrorResponses() {}

  /**
   * Returns the response for a failed request. The details of an unexpected exception are logged
   * but not sent to the client. Other failures with status 503 are logged with the level DEBUG.
   *
   * @param request describes the request in the log
   */
  public static ApiProblem problem(Throwable error, Supplier<String> request) {
    ApiProblem problem = convert(error, request);
    if (problem.code() == 503 && LOG.isLoggable(Level.DEBUG)) {
      LOG.log(Level.DEBUG, "request " + request.get() + " failed with status 503", error);
    }
    return problem;
  }

  /** Adds the fields of an error's {@link Refusal}, if it has one, to a body of either format. */
  public static byte[] withRefusal(byte[] body, @Nullable Throwable error) {
    Refusal refusal = error instanceof ApiException refused ? refused.refusal() : null;
    if (refusal == null) {
      return body;
    }
    try {
      ObjectNode tree = (ObjectNode) Json.tree(body);
      ObjectNode fields = (ObjectNode) Json.tree(Json.toJson(refusal));
      tree.withObjectProperty("error").setAll(fields);
      if (tree.has("detail")) {
        tree.setAll(fields);
      }
      return Json.toJson(tree);
    } catch (IOException e) {
      throw new UncheckedIOException("this node has written the JSON", e);
    }
  }

  private static ApiProblem convert(Throwable error, Supplier<String> request) {
    return switch (error) {
      case ApiException e -> e.problem();
      case OverloadedException e -> new ApiProblem(503, String.valueOf(e.getMessage()));
      case MisdirectedException e -> new ApiProblem(421, String.valueOf(e.getMessage()));
      case HttpException e -> new ApiProblem(e.status().code(), e.status().reasonPhrase());
      default -> {
        LOG.log(Level.ERROR, "request " + request.get() + " failed", error);
        yield new ApiProblem(500, "internal error");
      }
    };
  }
}
