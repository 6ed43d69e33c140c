package toystore.frontend.http;

import io.helidon.http.HttpException;
import io.helidon.webserver.CloseConnectionException;
import java.io.UncheckedIOException;
import toystore.internal.http.ApiException;

/**
 * Maps the exception of a failed request to the HTTP status under which the metrics count the
 * request.
 */
public final class FailureStatus {
  private FailureStatus() {}

  public static int of(Throwable error) {
    return switch (error) {
      case ApiException known -> known.status();
      case HttpException known -> known.status().code();
      // A broken client connection is counted as a client error, so that it raises no alert.
      case CloseConnectionException _, UncheckedIOException _ -> 400;
      default -> 503;
    };
  }
}
