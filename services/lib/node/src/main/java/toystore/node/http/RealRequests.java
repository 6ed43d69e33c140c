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
 * Notices the requests to which a rehearsal yields (docs/internals/design/opening.md). Those who
 * only watch a store never stop asking, so they do not count. Thread-safe.
 *
 * <p>A page that polls products once a second takes a third of the rehearsal's time, and buyers who
 * poll all the time end the rehearsal.
 */
public final class RealRequests implements Filter {
  /** Longer than the interval at which a rehearsal asks, so that it misses no request. */
  static final Duration AFTERMATH = Duration.ofMillis(250);

  static final Set<String> OF_WATCHERS = Set.of(ApiPaths.STATUS, ApiPaths.CLUSTER);

  /** What backups, archives and comparisons read. The other reads of a replica come from nodes. */
  private static final Set<String> OF_OPERATORS =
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
    if (!counts(method, path)) {
      answer.run();
    } else if (path.startsWith(ApiPaths.STREAMS)) {
      // A stream stays open for hours, and then costs next to nothing.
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

  private boolean counts(Method method, String path) {
    return role == Role.FRONTEND
        ? !OF_WATCHERS.contains(path)
        : method.equals(Method.POST) || OF_OPERATORS.contains(path);
  }

  private void touch() {
    quietFrom = clock.getAsLong() + AFTERMATH.toNanos();
  }

  /** Whether a request is in progress, or has just ended. */
  public boolean arePresent() {
    return inProgress.get() > 0 || clock.getAsLong() - quietFrom < 0;
  }
}
