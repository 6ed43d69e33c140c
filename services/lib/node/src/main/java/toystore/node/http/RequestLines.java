package toystore.node.http;

import io.helidon.http.Method;
import io.helidon.http.PathMatchers;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import toystore.node.requestlog.RequestLog;

/**
 * Logs each answered request, such as {@code GET /products/Tux 200 in 0.4 ms, cache hit}.
 *
 * <p>A client can put a secret anywhere into its request, even by mistake. So a line shows the
 * template of the route instead of the path. The name of a product or pool, or the number of an
 * order, is filled in only if the request has succeeded. The success shows that the value
 * identifies something in the store, and so is not a secret.
 */
final class RequestLines implements Filter {
  private static final Pattern PUBLIC_PARAMETER = Pattern.compile("\\{(name|number|unit)}");
  private static final Set<Method> STANDARD =
      Set.of(
          Method.GET,
          Method.HEAD,
          Method.POST,
          Method.PUT,
          Method.PATCH,
          Method.DELETE,
          Method.OPTIONS);

  private final RequestLog log;
  private final Map<String, RoutePath> routes = new LinkedHashMap<>();

  /**
   * @param templates the paths of all routes, in the order in which the server tries them
   */
  RequestLines(RequestLog log, Collection<String> templates) {
    this.log = log;
    templates.forEach(template -> routes.put(template, new RoutePath(template)));
  }

  @Override
  public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
    // Do not log requests for the status. Nodes, toyctl and the console poll these paths, and their
    // lines would far outnumber those of clients.
    if (!RealRequests.STATUS_PATHS.contains(request.prologue().uriPath().rawPath())) {
      long begun = System.nanoTime();
      response.whenSent(() -> log.write(() -> line(request, response, System.nanoTime() - begun)));
    }
    chain.proceed();
  }

  private String line(RoutingRequest request, RoutingResponse response, long nanos) {
    Method method = request.prologue().method();
    int status = response.status().code();
    long tenths = (nanos + 50_000) / 100_000;
    CacheStatus cache = CacheStatus.in(response.headers());
    return (STANDARD.contains(method) ? method.text() : "(unknown method)")
        + (" " + route(request, status < 400 && !method.equals(Method.OPTIONS)))
        + (" " + status + " in " + tenths / 10 + "." + tenths % 10 + " ms")
        + (cache == null ? "" : ", " + cache.inWords());
  }

  private String route(RoutingRequest request, boolean withNames) {
    for (Map.Entry<String, RoutePath> route : routes.entrySet()) {
      PathMatchers.MatchResult match = route.getValue().match(request.prologue().uriPath());
      if (match.accepted()) {
        return withNames
            ? PUBLIC_PARAMETER
                .matcher(route.getKey())
                .replaceAll(name ->
                    Matcher.quoteReplacement(match.path().pathParameters().get(name.group(1))))
            : route.getKey();
      }
    }
    return "(unknown path)";
  }
}
