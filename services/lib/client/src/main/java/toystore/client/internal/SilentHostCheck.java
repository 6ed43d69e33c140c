package toystore.client.internal;

import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes an unreachable host from a front end that is waiting for a leader election. Both
 * leave a request unanswered. This class sends a probe to the path {@code /}, which a running front
 * end answers even during an election. A host is <em>silent</em> if the probe times out.
 * Thread-safe.
 */
final class SilentHostCheck {
  /** How long a request may be unanswered before its host is probed. */
  static final Duration PATIENCE = Duration.ofMillis(300);

  /** How long the host may take to answer the probe. */
  static final Duration PROBE_LIMIT = Duration.ofMillis(500);

  /**
   * After one host was found silent, no other host is reported as silent for this long. All hosts
   * may merely be slow, and the client must not abandon each of them in turn.
   */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

  private record Probe(URI page, long begunNanos, CompletableFuture<Boolean> silent) {}

  private @Nullable Probe last;

  /**
   * Returns a future that completes with true if the host of this address is silent. Requests that
   * wait at the same time share one probe.
   *
   * @param send sends the probe to the given URL, and fails with a timeout after {@link
   *     #PROBE_LIMIT}
   */
  synchronized CompletableFuture<Boolean> isSilent(
      URI address, Function<URI, CompletableFuture<?>> send) {
    URI page = address.resolve("/");
    if (last != null) {
      Duration age = Duration.ofNanos(System.nanoTime() - last.begunNanos());
      if (last.page().equals(page)) {
        if (age.compareTo(PROBE_LIMIT) < 0) {
          return last.silent();
        }
      } else if (age.compareTo(GRACE_PERIOD) < 0 && last.silent().getNow(true)) {
        return CompletableFuture.completedFuture(false);
      }
    }
    CompletableFuture<Boolean> silent =
        send.apply(page)
            .handle((response, failure) ->
                failure != null && failure.getCause() instanceof HttpTimeoutException);
    last = new Probe(page, System.nanoTime(), silent);
    return silent;
  }
}
