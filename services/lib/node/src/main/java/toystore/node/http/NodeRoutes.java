package toystore.node.http;

import static java.util.Objects.requireNonNull;
import static toystore.internal.call.Call.Option.OBSERVE_PORT;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.HttpPrologue;
import io.helidon.http.Method;
import io.helidon.http.PathMatcher;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.PeerRole;
import toystore.internal.call.Call;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ApiProblem;
import toystore.internal.text.Spelling;
import toystore.node.access.Access;
import toystore.node.access.AccessControl;
import toystore.node.access.TokenRegistry;
import toystore.node.failure.ErrorResponses;
import toystore.node.failure.MisdirectedException;
import toystore.node.failure.OverloadedException;
import toystore.node.overload.ConnectionState;
import toystore.node.overload.Entrance;
import toystore.node.requestlog.RequestLog;
import toystore.node.rpc.CallHandler;
import toystore.node.rpc.CallServer;
import toystore.node.rpc.StampGuard;

/**
 * The routes of a listener: a handler for each path and HTTP method. The response to a request with
 * an unknown path has status 404. If the path is known but has no handler for the method, the
 * status is 405.
 *
 * <p>Each route requires a permission ({@link Access}). The default is {@link Access#OPERATE}, so
 * that no new route is open to clients by mistake.
 */
public final class NodeRoutes {
  private static final HeaderName LEADER = HeaderNames.create(ApiPaths.LEADER);

  /** A handler for one path and one HTTP method. */
  private record Endpoint(Access access, AtomicReference<Handler> current) {
    Handler handler() {
      return (request, response) -> requireNonNull(current.get()).handle(request, response);
    }
  }

  private final Map<String, Map<String, Endpoint>> byPath = new LinkedHashMap<>();
  private final Map<String, String> misplaced = new LinkedHashMap<>();
  private final CallServer calls = new CallServer();
  private final Map<String, HttpCalls> httpCalls = new HashMap<>();
  private Observer observer = (route, handler) -> handler;
  private ErrorAnswer errorAnswer = (_, _, _) -> false;
  private @Nullable Filter first;
  private RequestLog requestLog = RequestLog.OFF;
  private @Nullable TokenRegistry tokens;
  private Entrance entrance = Entrance.NONE;
  private @Nullable RealRequests realRequests;
  private @Nullable NodeRoutes observeRoutes;

  /**
   * Wraps the handlers of all routes. The wrapper sees a request only after the request has passed
   * the check of its permission.
   */
  @FunctionalInterface
  public interface Observer {
    /**
     * Returns a handler that calls the given one.
     *
     * @param route the template of the path, for example {@code /products/{name}}
     */
    Handler observe(String route, Handler handler);
  }

  public void observeWith(Observer observer) {
    this.observer = observer;
  }

  /**
   * A hook that can answer a failed request with its own response instead of the standard error
   * response.
   */
  @FunctionalInterface
  public interface ErrorAnswer {
    /**
     * Returns true if this method has sent a response, or false if the standard error response must
     * be sent.
     */
    boolean send(ServerRequest request, ServerResponse response, ApiProblem problem);
  }

  public NodeRoutes answerErrorsWith(ErrorAnswer answer) {
    errorAnswer = answer;
    return this;
  }

  /** Lets a filter see each request before a limit or a missing permission can refuse it. */
  public NodeRoutes filterFirst(Filter filter) {
    first = filter;
    return this;
  }

  /**
   * Logs each answered request, including requests that are refused because of a limit or a missing
   * permission.
   */
  public NodeRoutes logTo(RequestLog log) {
    requestLog = log;
    return this;
  }

  /**
   * Sets the {@link Entrance}, which limits how many new purchases and checkouts this listener
   * processes at a time.
   */
  public NodeRoutes limitSalesWith(Entrance sales) {
    entrance = sales;
    return this;
  }

  /**
   * Sets the filter that tracks the requests of this listener. A rehearsal, which is a simulated
   * sale that warms up the JVM, pauses while real requests are served.
   */
  public void trackRequestsWith(RealRequests requests) {
    realRequests = requests;
  }

  /**
   * Returns the routes of the node's observe listener, which serves health and metrics and is not
   * meant for buyers.
   */
  public NodeRoutes onObservePort() {
    if (observeRoutes == null) {
      observeRoutes = new NodeRoutes();
    }
    return observeRoutes;
  }

  /**
   * Registers a path that another listener serves. The 404 response for this path then tells the
   * client where to find it.
   */
  void pointTo(String path, String location) {
    misplaced.put(path, path + " is on " + location);
  }

  Entrance entrance() {
    return entrance;
  }

  /** Adds the filters that must see a request before a limit can refuse it. */
  void addFirstFilters(HttpRouting.Builder routing) {
    if (requestLog.isOn()) {
      routing.addFilter(new RequestLines(requestLog, byPath.keySet()));
    }
    if (first != null) {
      routing.addFilter(first);
    }
  }

  /** Lets clients identify themselves with these tokens. Otherwise no token is valid. */
  public NodeRoutes accept(TokenRegistry registry) {
    tokens = registry;
    return this;
  }

  @Nullable TokenRegistry tokens() {
    return tokens;
  }

  public NodeRoutes get(String path, Handler handler) {
    return get(Access.OPERATE, path, handler);
  }

  public NodeRoutes get(Access access, String path, Handler handler) {
    return add("GET", path, access, handler);
  }

  public NodeRoutes post(String path, Handler handler) {
    return post(Access.OPERATE, path, handler);
  }

  public NodeRoutes post(Access access, String path, Handler handler) {
    return add("POST", path, access, handler);
  }

  /**
   * Registers the handler for a call from other nodes or from toyctl. The declaration of the call
   * determines its transport, its listener and the roles that may make it.
   */
  public <Q, A> NodeRoutes serve(Call<Q, A> call, CallHandler<Q, A> handler) {
    var served = new CallServer.Served<>(call, handler);
    calls.add(served);
    if (call.transport() != Call.Transport.MESSAGE) {
      NodeRoutes listener = call.has(OBSERVE_PORT) ? onObservePort() : this;
      String method = call.transport().name();
      String path = call.path().split("\\?", 2)[0];
      HttpCalls atPath =
          listener.httpCalls.computeIfAbsent(method + path, _ -> new HttpCalls(calls));
      atPath.add(served);
      listener.add(
          method,
          path,
          call.callers().contains(PeerRole.OPERATOR) ? Access.OPERATE : Access.NODE,
          atPath);
    }
    return this;
  }

  public <Q, A> NodeRoutes serve(Call<Q, A> call, CallHandler.Plain<Q, A> handler) {
    return serve(call, (request, _) -> handler.answer(request));
  }

  /**
   * Enables the features that a member of a Raft group needs: the check that rejects outdated
   * messages, and the calls that only the leader may answer (see {@link CallServer#serveAsMember}).
   */
  public NodeRoutes serveAsMember(StampGuard stamps, CallServer.Leadership member) {
    calls.serveAsMember(stamps, member);
    return this;
  }

  private NodeRoutes add(String method, String path, Access access, Handler handler) {
    byPath
        .computeIfAbsent(path, p -> new LinkedHashMap<>())
        .put(method, new Endpoint(access, new AtomicReference<>(handler)));
    return this;
  }

  /**
   * Adds all routes to the routing of a Helidon listener. Helidon tries the routes in the order in
   * which they were added to this object, so add frequently used routes first.
   *
   * @param control decides which clients may use a route
   * @param metrics measures the requests of each route; null if no metrics are wanted
   */
  void addTo(HttpRouting.Builder routing, AccessControl control, @Nullable HttpMetrics metrics) {
    routing.addFilter(new RequestFilter());
    if (realRequests != null) {
      routing.addFilter(realRequests);
    }
    byPath.forEach((path, endpoints) -> {
      Map<String, Handler> handlers = new LinkedHashMap<>();
      endpoints.forEach((method, endpoint) -> {
        Handler guarded =
            control.require(endpoint.access(), observer.observe(path, endpoint.handler()));
        handlers.put(method, metrics == null ? guarded : metrics.measured(method, path, guarded));
      });
      addPath(routing, new RoutePath(path), handlers);
    });
    routing.any((request, response) -> {
      String path = request.prologue().uriPath().rawPath();
      String pointer = misplaced.get(path);
      throw pointer == null
          ? ApiException.notFound("there is nothing at this path", path, similarPath(path))
          : ApiException.notFound(pointer, path, null);
    });
    routing.error(Throwable.class, this::answerError);
  }

  /**
   * Replaces the first segment of a path with the most similar first segment of a route. Returns
   * null if no other segment is similar.
   */
  private @Nullable String similarPath(String path) {
    String first = firstSegment(path);
    String similar =
        Spelling.nearest(
            first,
            byPath.keySet().stream()
                .map(NodeRoutes::firstSegment)
                .filter(known -> !known.equals("/"))
                .toList());
    return similar == null || similar.equals(first)
        ? null
        : similar + path.substring(first.length());
  }

  private static String firstSegment(String path) {
    int end = path.indexOf('/', 1);
    return end < 0 ? path : path.substring(0, end);
  }

  private static void addPath(
      HttpRouting.Builder routing, PathMatcher path, Map<String, Handler> handlers) {
    StringJoiner allowed = new StringJoiner(", ");
    handlers.forEach((method, handler) -> {
      allowed.add(method);
      if (method.equals("GET")) {
        allowed.add("HEAD");
        routing.route(Method.GET, path, handler);
        routing.route(Method.HEAD, path, handler);
      } else {
        routing.route(Method.POST, path, unansweredIfInterrupted(conditional(handler)));
      }
    });
    allowed.add("OPTIONS");
    Header allow = HeaderValues.create(HeaderNames.ALLOW, allowed.toString());
    routing.route(
        method -> true,
        path,
        (request, response) -> {
          if (request.prologue().method().equals(Method.OPTIONS)) {
            ApiResponses.sendOptions(response, allowed.toString());
          } else {
            response.header(allow);
            ApiResponses.sendProblem(
                request, response, new ApiProblem(405, "this path allows " + allowed));
          }
        });
  }

  /**
   * Wraps the handler of a write, so that an interrupt closes the connection without a response.
   * The interrupted write may already be on its way to a leader, and may still take effect.
   *
   * <p>An error response would mislead the client. Suppose that the client retries at another front
   * end, and is refused there. If its first attempt got an error response, the client takes that
   * refusal as final, although the first attempt may still succeed. If its first attempt got no
   * response, the client correctly reports the outcome as unknown.
   */
  private static Handler unansweredIfInterrupted(Handler handler) {
    return (request, response) -> {
      try {
        handler.handle(request, response);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CloseConnectionException("the request was interrupted", e);
      }
    };
  }

  /**
   * Wraps the handler of a write, so that it runs only if the request's preconditions, such as
   * {@code If-Match}, are met.
   */
  private static Handler conditional(Handler handler) {
    return (request, response) -> {
      if (Conditions.areMet(request, response, null)) {
        handler.handle(request, response);
      }
    };
  }

  /**
   * Drops the references to all handlers, so that the parts of a stopped node can be
   * garbage-collected. Helidon 4.5 keeps the routes of a stopped server for ever.
   */
  public void forgetHandlers() {
    Handler stopped =
        (_, _) -> {
          throw ApiException.unavailable("the node has stopped");
        };
    byPath
        .values()
        .forEach(
            endpoints -> endpoints.values().forEach(endpoint -> endpoint.current().set(stopped)));
    httpCalls.clear();
    calls.forgetHandlers();
  }

  CallServer calls() {
    return calls;
  }

  private void answerError(ServerRequest request, ServerResponse response, Throwable error) {
    String id = ErrorFormat.id(request.headers(), response.headers());
    ApiProblem problem = ErrorResponses.problem(error, () -> describe(request, id));
    response.headers().clear();
    response.header(ErrorFormat.ID, id);
    if (error instanceof OverloadedException || problem.code() == 429) {
      holdBack(ConnectionState.current().refuse());
    }
    if (problem.code() == 401) {
      // Pass the two challenges as separate values, so that Helidon writes two header lines.
      // Chromium ignores a line that contains two challenges.
      response.header(HeaderNames.WWW_AUTHENTICATE, "Basic realm=\"toystore\"", "Bearer");
    }
    if (errorAnswer.send(request, response, problem)) {
      return;
    }
    if (error instanceof MisdirectedException e && e.leader() != null) {
      response.header(LEADER, e.leader());
    }
    if (error instanceof OverloadedException e) {
      response.header(HeaderNames.RETRY_AFTER, Integer.toString(e.retryAfterSeconds()));
    }
    if (problem.code() == 415 && RequestBody.isEncoded(request)) {
      response.header(HeaderNames.ACCEPT_ENCODING, "identity");
    }
    ApiResponses.sendProblem(request, response, problem, error);
  }

  private static void holdBack(Duration pause) {
    try {
      Thread.sleep(pause);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Describes a request for the node's log file. Uses the percent-encoded path, which contains no
   * control characters and so cannot forge a new line in that file.
   */
  private static String describe(ServerRequest request, String id) {
    HttpPrologue prologue = request.prologue();
    return prologue.method()
        + " "
        + ErrorResponses.forLog(prologue.uriPath().rawPath())
        + " with the id "
        + id;
  }
}
