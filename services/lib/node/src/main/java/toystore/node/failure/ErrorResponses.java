package toystore.node.failure;

import static java.util.Objects.requireNonNullElse;

import io.helidon.http.HttpException;
import java.io.ByteArrayOutputStream;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.protocol.api.Refusal;

/** Converts the exceptions of request handlers to responses. */
public final class ErrorResponses {
  private static final System.Logger LOG = System.getLogger(ErrorResponses.class.getName());

  /**
   * The first bytes of an {@link ApiProblem.Body} in JSON. They distinguish this format from that
   * of RFC 9457.
   */
  private static final byte[] PLAIN = "{\"error\":".getBytes(StandardCharsets.UTF_8);

  private ErrorResponses() {}

  /**
   * Returns the response for a failed request. The details of an unexpected exception are logged
   * but not sent to the client. Other failures with status 503 are logged with the level DEBUG.
   *
   * @param request supplies a description of the request for the node's log file
   */
  public static ApiProblem problem(Throwable error, Supplier<String> request) {
    ApiProblem problem = convert(error, request);
    if (problem.code() == 503 && LOG.isLoggable(Level.DEBUG)) {
      LOG.log(Level.DEBUG, "request " + request.get() + " failed with status 503", error);
    }
    return problem;
  }

  /**
   * Returns a path in which the id of a checkout or the code of a ticket is replaced with a
   * placeholder. Anyone who reads the node's log file could otherwise use that checkout or ticket.
   */
  public static String forLog(String path) {
    return path.replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "{id}")
        .replaceFirst("^" + ApiPaths.TICKETS + "/.*", ApiPaths.TICKETS + "/{code}");
  }

  /**
   * Inserts the details of an error into its encoded JSON body, and returns the new body. The
   * details are the error's {@link Refusal} if it has one, and otherwise its additional fields. The
   * body can be an {@link ApiProblem.Body} or have the format of RFC 9457.
   */
  public static byte[] withRefusal(byte[] body, @Nullable Throwable error) {
    if (!(error instanceof ApiException known)
        || (known.refusal() == null && known.fields().isEmpty())) {
      return body;
    }
    // In both formats, the last field of the body is the object "error", and the details go into
    // that object. The format of RFC 9457 gets a second copy of them at its top level.
    byte[] object = Json.toJson(requireNonNullElse(known.refusal(), known.fields()));
    int copies = Arrays.equals(body, 0, PLAIN.length, PLAIN, 0, PLAIN.length) ? 1 : 2;
    ByteArrayOutputStream out = new ByteArrayOutputStream(body.length + copies * object.length);
    out.write(body, 0, body.length - 2);
    for (int i = 0; i < copies; i++) {
      out.write(',');
      out.write(object, 1, object.length - 1);
    }
    out.write(body, body.length - 2 + copies, 2 - copies);
    return out.toByteArray();
  }

  private static ApiProblem convert(Throwable error, Supplier<String> request) {
    return switch (error) {
      case ApiException e -> e.problem();
      case OverloadedException e -> new ApiProblem(503, String.valueOf(e.getMessage()));
      case MisdirectedException e -> new ApiProblem(421, String.valueOf(e.getMessage()));
      case HttpException e -> new ApiProblem(e.status().code(), e.status().reasonPhrase());
      case Exception e when isInterrupt(e) -> new ApiProblem(503, "the request was interrupted");
      default -> {
        LOG.log(Level.ERROR, "request " + request.get() + " failed", error);
        yield new ApiProblem(500, "internal error");
      }
    };
  }

  /**
   * Returns whether an interrupt caused this error. When a node stops, Helidon interrupts the
   * requests that are still running after a grace period. Helidon can also interrupt a request that
   * arrives just as it closes an idle connection. Interrupted requests get status 503, because
   * clients would not retry after status 500.
   */
  private static boolean isInterrupt(@Nullable Throwable error) {
    return switch (error) {
      case null -> false;
      case InterruptedException _, ClosedByInterruptException _ -> true;
      default -> isInterrupt(error.getCause());
    };
  }
}
