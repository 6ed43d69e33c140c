package toystore.node.http;

import io.helidon.http.Method;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.ApiPaths;
import toystore.settings.Role;

/**
 * Tracks whether a node is serving real requests, so that a rehearsal can pause for them. A
 * rehearsal is a simulated sale that warms up the JVM (docs/internals/design/opening.md). Requests
 * for the status of the store are ignored, because monitoring tools send them all the time.
 * Thread-safe.
 *
 * <p>A pause lasts until at least 250 ms after the last request. For example, a web page that polls
 * products once a second makes the rehearsal pause for about a third of its time. Buyers who poll
 * without a break cause one long pause, and the rehearsal then gives up.
 */
public final class RealRequests implements Filter {
  /**
   * How long {@link #arePresent} stays true after a request has ended. This is longer than the
   * interval at which a rehearsal polls for real requests, so that the rehearsal misses no request.
   */
  static final Duration ACTIVE_AFTER_REQUEST = Duration.ofMillis(250);

  static final Set<String> STATUS_PATHS = Set.of(ApiPaths.STATUS, ApiPaths.CLUSTER);

  /**
   * The paths at which toyctl reads from a replica to make backups and archives and to compare
   * data. A replica tracks reads only at these paths, because all its other reads come from other
   * nodes.
   */
  private static final Set<String> OPERATOR_READ_PATHS =
      Set.of(
          OrderCalls.LOG.path(),
          OrderCalls.JOURNAL.path(),
          CatalogCalls.STOCK.path(),
          CatalogCalls.FENCED_STOCK.path());

  private final Role role;
  private final LongSupplier clock;
  private final AtomicInteger inProgress = new AtomicInteger();
  private volatile long quietFrom;

  /**
   * @param clock a monotonic clock in nanoseconds
   */
  public RealRequests(Role role, LongSupplier clock) {
    this.role = role;
    this.clock = clock;
    this.quietFrom = clock.getAsLong();
  }

  @Override
  public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
    serve(request.prologue().method(), request.prologue().uriPath().rawPath(), chain::proceed);
  }

  void serve(Method method, String path, Runnable answer) {
    if (!isTracked(method, path)) {
      answer.run();
    } else if (path.startsWith(ApiPaths.STREAMS)) {
      // Track only the beginning of a stream. A stream stays open for hours, and costs almost
      // nothing once it has begun.
      touch();
      answer.run();
    } else {
      inProgress.incrementAndGet();
      try {
        answer.run();
      } finally {
        touch();
        inProgress.decrementAndGet();
      }
    }
  }

  private boolean isTracked(Method method, String path) {
    return role == Role.FRONTEND
        ? !STATUS_PATHS.contains(path)
        : method.equals(Method.POST) || OPERATOR_READ_PATHS.contains(path);
  }

  private void touch() {
    quietFrom = clock.getAsLong() + ACTIVE_AFTER_REQUEST.toNanos();
  }

  /** Whether a request is in progress, or has just ended. */
  public boolean arePresent() {
    return inProgress.get() > 0 || clock.getAsLong() - quietFrom < 0;
  }
}
