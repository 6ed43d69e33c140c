package toystore.lab.demo;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import toystore.internal.http.ApiPaths;

/**
 * Forwards requests to a front end. If this front end does not answer, the proxy switches to the
 * next front end, and also uses that one for later requests. The proxy forwards each part of a
 * response as soon as it arrives, so that live streams work.
 */
final class FrontEndProxy implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The time limits after which the proxy considers a front end unresponsive.
   *
   * @param answer the longest wait for an ordinary response to begin or to continue. A front end
   *     works on a request for up to 10 s (the default of {@code http.request-deadline})
   * @param silence the longest wait for the next event on a page's live stream. A front end sends
   *     an event every second
   */
  record Limits(Duration answer, Duration silence) {
    static final Limits DEFAULT = new Limits(Duration.ofSeconds(12), Duration.ofSeconds(3));
  }

  /**
   * The size limit of a request's body, in bytes. It allows the largest basket that the store
   * accepts.
   */
  private static final int MAX_BODY = 2 << 20;

  /** The headers of a request that a front end needs. */
  private static final List<String> FORWARDED =
      List.of(
          "Accept",
          "Accept-Encoding",
          "Content-Type",
          "Idempotency-Key",
          "If-None-Match",
          "Last-Event-ID");

  /**
   * The response headers that the proxy does not copy, because they describe the connection and not
   * the response.
   */
  private static final Set<String> OF_CONNECTION =
      Set.of("connection", "content-length", "date", "keep-alive", "transfer-encoding");

  private final Limits limits;
  private final ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor();

  /** The URLs of the front ends, in the order in which the proxy tries them. */
  private volatile List<String> frontEnds;

  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(CONNECT_TIMEOUT)
          .build();

  FrontEndProxy(List<String> frontEnds, Limits limits) {
    this.frontEnds = List.copyOf(frontEnds);
    this.limits = limits;
  }

  /**
   * Answers a request with the response of a front end.
   *
   * @throws ActionRefusedException if no front end answers
   */
  void handle(HttpExchange exchange)
      throws ActionRefusedException, IOException, InterruptedException {
    byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY + 1);
    if (body.length > MAX_BODY) {
      throw new ActionRefusedException(413, "the body is too large");
    }
    IOException last = new IOException("there is no front end");
    for (String frontEnd : frontEnds) {
      HttpResponse<InputStream> response;
      try {
        // The request has no timeout of its own; within() limits the wait instead. Since JDK 26, a
        // request's timeout also covers the response body, so it would cut off a live stream.
        HttpRequest request = request(exchange, frontEnd, body);
        response =
            within(exchange, () -> client.send(request, HttpResponse.BodyHandlers.ofInputStream()));
      } catch (IOException e) {
        last = e;
        useLast(frontEnd);
        if (!exchange.getRequestMethod().equals("GET")) {
          // Do not send a write to another front end, because this front end may have received it.
          // If the write is a purchase, the web page in the browser retries it with the same
          // idempotency key.
          break;
        }
        continue;
      }
      try {
        pass(exchange, response);
      } catch (HttpTimeoutException e) {
        useLast(frontEnd);
        throw e;
      }
      return;
    }
    ActionRefusedException refusal = new ActionRefusedException(502, "no front end answers");
    refusal.initCause(last);
    throw refusal;
  }

  /** Moves a front end that does not answer to the end of the list. */
  private synchronized void useLast(String silent) {
    List<String> others = new ArrayList<>(frontEnds);
    others.remove(silent);
    others.add(silent);
    frontEnds = List.copyOf(others);
  }

  private static boolean isStream(HttpExchange exchange) {
    return exchange.getRequestURI().getPath().equals(ApiPaths.STREAMS);
  }

  private HttpRequest request(HttpExchange exchange, String frontEnd, byte[] body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(frontEnd + exchange.getRequestURI()))
            .method(
                exchange.getRequestMethod(),
                body.length == 0
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofByteArray(body));
    for (String name : FORWARDED) {
      String value = exchange.getRequestHeaders().getFirst(name);
      if (value != null) {
        request.header(name, value);
      }
    }
    return request.build();
  }

  private void pass(HttpExchange exchange, HttpResponse<InputStream> response)
      throws IOException, InterruptedException {
    response
        .headers()
        .map()
        .forEach((name, values) -> {
          if (!OF_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
            exchange.getResponseHeaders().put(name, values);
          }
        });
    long length = response.headers().firstValueAsLong("Content-Length").orElse(0);
    boolean empty =
        exchange.getRequestMethod().equals("HEAD")
            || response.statusCode() == 204
            || response.statusCode() == 304;
    try (InputStream in = response.body()) {
      // For the JDK's HTTP server, the length 0 means an unknown length, and -1 means no body.
      exchange.sendResponseHeaders(response.statusCode(), empty ? -1 : length);
      if (!empty) {
        OutputStream out = exchange.getResponseBody();
        byte[] buffer = new byte[8_192];
        Callable<Integer> next = () -> in.read(buffer);
        for (int read = within(exchange, next); read >= 0; read = within(exchange, next)) {
          out.write(buffer, 0, read);
          out.flush();
        }
      }
    }
  }

  /**
   * Runs a blocking call that receives the next part of a response, and returns its result. Throws
   * {@link HttpTimeoutException} if the call exceeds the time limit for this kind of request.
   */
  private <T> T within(HttpExchange exchange, Callable<T> part)
      throws IOException, InterruptedException {
    Duration limit = isStream(exchange) ? limits.silence() : limits.answer();
    Future<T> read = readers.submit(part);
    try {
      return read.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      throw new HttpTimeoutException("the front end sends nothing any more");
    } catch (ExecutionException e) {
      throw new IOException("the front end has ended its response early", e.getCause());
    } finally {
      read.cancel(true);
    }
  }

  @Override
  public void close() {
    readers.shutdownNow();
    client.shutdownNow();
  }
}
