package toystore.client.internal;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import toystore.protocol.api.UnsendableTextException;

/**
 * Sends HTTP requests. Each request has one time limit, which lasts from connecting to the last
 * byte of the response.
 */
public final class ApiHttpClient implements AutoCloseable {
  static final String ORDER_PROOF = "Order-Proof";
  private static final String LOST = "the connection was lost";

  /**
   * The JDK's client for addresses that begin with "http:". This class creates each client on first
   * use, because the creation takes a fifth of the time of a short {@code toyctl} command.
   */
  private @Nullable HttpClient plain;

  /** The JDK's client for addresses that begin with "https:". */
  private @Nullable HttpClient encrypted;

  /**
   * The JDK clients that have received at least one response. Only these clients can have idle
   * keep-alive connections.
   */
  private final Set<HttpClient> used =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private final CountDownLatch closed = new CountDownLatch(1);

  /** The requests that {@link #close} must end. */
  private final Set<CompletableFuture<?>> inProgress = ConcurrentHashMap.newKeySet();

  private final @Nullable Credentials access;
  private final @Nullable SilentHostCheck silence;
  private final boolean expectsDrops;

  /** Creates a client that identifies itself with the default certificate of the JVM, if any. */
  public ApiHttpClient() {
    this(null);
  }

  /**
   * Creates a client for a short-lived program.
   *
   * @param access the certificate and the token for a store that needs them, or null
   */
  public ApiHttpClient(@Nullable Credentials access) {
    this(access, null, false);
  }

  /**
   * Creates a client for a long-running program. This client expects that a firewall may silently
   * drop its idle connections.
   *
   * @param frontEnds the number of front ends. If there are several, a request to an unresponsive
   *     host fails before its time limit; see {@link SilentHostCheck}. If there is only one, an
   *     unanswered request may be sent a second time; see {@link RequestCopy}
   */
  public static ApiHttpClient lasting(@Nullable Credentials access, int frontEnds) {
    return new ApiHttpClient(access, frontEnds > 1 ? new SilentHostCheck() : null, true);
  }

  ApiHttpClient(
      @Nullable Credentials access, @Nullable SilentHostCheck silence, boolean expectsDrops) {
    this.access = access;
    this.silence = silence;
    this.expectsDrops = expectsDrops;
  }

  /** An HTTP response with any status. */
  public record Response(int status, HttpHeaders headers, byte[] body) {
    public boolean ok() {
      return status == 200;
    }

    public @Nullable String header(String name) {
      return headers.firstValue(name).orElse(null);
    }

    /**
     * Returns the error message in the body, or a text with the status if the body contains no
     * error.
     */
    public String errorMessage() {
      return error().path("message").asString("HTTP status " + status);
    }

    JsonNode error() {
      try {
        return ApiJson.tree(body).path("error");
      } catch (IOException e) {
        return MissingNode.getInstance();
      }
    }

    /**
     * Returns the field {@code data} of the body, which is the content of a successful response.
     */
    public JsonNode data() throws IOException {
      return ApiJson.tree(body).path("data");
    }

    /**
     * Returns the version number in the given header, or null if the header is missing or not a
     * valid number.
     */
    public @Nullable Long version(String name) {
      String digits = headers.firstValue(name).orElse("").replace("\"", "");
      return digits.matches("[0-9]{1,18}") ? Long.valueOf(digits) : null;
    }
  }

  public Response get(String url, Duration limit) throws IOException, InterruptedException {
    return get(url, Map.of(), limit);
  }

  /**
   * Sends a GET request with additional headers, which {@link HeaderText#headers} has validated.
   */
  public Response get(String url, Map<String, String> headers, Duration limit)
      throws IOException, InterruptedException {
    return send(request(url, headers).GET(), limit, false, RequestCopy.READ);
  }

  /**
   * Like {@link #get}, for a request whose answer may take a long time. A client that was created
   * with {@link #lasting} sends this request on a new connection. A firewall may have silently
   * dropped an idle connection, and the client could not tell that from a slow answer.
   */
  public Response getSlow(String url, Map<String, String> headers, Duration limit)
      throws IOException, InterruptedException {
    return send(request(url, headers).GET(), limit, expectsDrops, null);
  }

  /**
   * Sends a POST request with a JSON body.
   *
   * @param key the value of the Idempotency-Key header, or null to send no such header
   * @throws UnsendableTextException if an HTTP header cannot carry the key unchanged
   */
  public Response post(String url, byte[] json, @Nullable String key, Duration limit)
      throws IOException, InterruptedException {
    return post(url, json, key, Map.of(), limit);
  }

  /**
   * Sends a POST request with a JSON body and additional headers, which {@link HeaderText#headers}
   * has validated.
   */
  public Response post(
      String url, byte[] json, @Nullable String key, Map<String, String> headers, Duration limit)
      throws IOException, InterruptedException {
    return post(url, json, key, headers, limit, RequestCopy.WRITE);
  }

  private Response post(
      String url,
      byte[] json,
      @Nullable String key,
      Map<String, String> headers,
      Duration limit,
      RequestCopy copy)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        request(url, headers)
            .POST(HttpRequest.BodyPublishers.ofByteArray(json))
            .header("Content-Type", "application/json");
    if (key != null) {
      request.header("Idempotency-Key", HeaderText.exact("an Idempotency-Key", key));
    }
    return send(request, limit, false, expectsDrops ? copy : null);
  }

  /** Sends a POST request that places orders; see {@link RequestCopy#PURCHASE}. */
  public Response buy(
      String url, byte[] json, @Nullable String key, Map<String, String> headers, Duration limit)
      throws IOException, InterruptedException {
    return post(url, json, key, headers, limit, RequestCopy.PURCHASE);
  }

  private static HttpRequest.Builder request(String url, Map<String, String> headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
    headers.forEach(request::setHeader);
    return request;
  }

  private synchronized HttpClient client(boolean encrypt) throws IOException {
    if (isClosed()) {
      throw new IOException("the HTTP client is closed");
    }
    HttpClient created = encrypt ? encrypted : plain;
    if (created == null) {
      created = create(encrypt);
      keep(encrypt, created);
    }
    return created;
  }

  private HttpClient create(boolean encrypt) {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    if (!encrypt) {
      return builder.sslContext(trustingNobody()).build();
    }
    return (access == null ? builder : builder.sslContext(access.tls())).build();
  }

  private synchronized void keep(boolean encrypt, @Nullable HttpClient client) {
    if (encrypt) {
      encrypted = client;
    } else {
      plain = client;
    }
  }

  /**
   * Discards a JDK client after a request has gone unanswered, so that later requests use a new
   * client. If a firewall has silently dropped one connection, it has dropped the other idle
   * connections too, and the JDK's client has no way to close only these. The old client's requests
   * in progress continue.
   */
  @SuppressWarnings("ReferenceEquality") // another request may have replaced the client already
  private synchronized void retire(boolean encrypt, HttpClient client) {
    if (expectsDrops && client == (encrypt ? encrypted : plain)) {
      keep(encrypt, null);
      client.shutdown();
    }
  }

  /**
   * Returns an {@link SSLContext} that trusts no certificates. The JDK's client needs a context
   * even if it never encrypts. The default context loads all certificates that the JDK trusts,
   * which takes longer than a request.
   */
  private static SSLContext trustingNobody() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[0], null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports TLS", e);
    }
  }

  /**
   * Sends a request and reads the whole response.
   *
   * @throws ConnectException if no connection was made; the request was not sent
   * @throws HttpTimeoutException if the whole response does not arrive within the limit
   */
  public Response send(HttpRequest.Builder request, Duration limit)
      throws IOException, InterruptedException {
    return send(request, limit, false, null);
  }

  private Response send(
      HttpRequest.Builder request,
      Duration limit,
      boolean onNewConnection,
      @Nullable RequestCopy copy)
      throws IOException, InterruptedException {
    HttpRequest built = authorized(request);
    boolean encrypt = "https".equalsIgnoreCase(built.uri().getScheme());
    HttpClient kept = client(encrypt);
    HttpClient own = onNewConnection ? create(encrypt) : null;
    try {
      boolean mayCopy = expectsDrops && silence == null && used.contains(kept);
      Response response =
          exchange(own == null ? kept : own, built, encrypt, limit, mayCopy ? copy : null);
      used.add(kept);
      return response;
    } catch (HttpTimeoutException e) {
      retire(encrypt, kept);
      throw e;
    } finally {
      shutDownNow(own);
    }
  }

  @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
  private Response exchange(
      HttpClient client,
      HttpRequest built,
      boolean encrypt,
      Duration limit,
      @Nullable RequestCopy copy)
      throws IOException, InterruptedException {
    // Before JDK 26, a time limit in the HttpRequest ends when the response headers arrive. A node
    // that pauses in the middle of a body would then block the caller. Therefore the limit applies
    // to the future, which completes when the whole response has arrived.
    TimeLimit deadline = TimeLimit.of(limit);
    CompletableFuture<HttpResponse<byte[]>> sent = begin(client, built);
    CompletableFuture<HttpResponse<byte[]>> copied = sent;
    try {
      CompletableFuture<HttpResponse<byte[]>> outcome = sent;
      if (copy != null
          && !isDoneWithin(sent, deadline.atMost(copy.patience(limit)))
          && !deadline.left().isZero()) {
        retire(encrypt, client);
        copied = begin(client(encrypt), built);
        outcome = copy.race(sent, copied);
      }
      if (silence != null
          && limit.compareTo(SilentHostCheck.PATIENCE) > 0
          && !isDoneWithin(sent, SilentHostCheck.PATIENCE)) {
        HttpClient current = client(encrypt);
        CompletableFuture<Boolean> silent =
            silence.isSilent(built.uri(), page -> head(current, page));
        if (isDoneWithin(CompletableFuture.anyOf(sent, silent), deadline.left())
            && !sent.isDone()
            && silent.get()) {
          throw new HttpTimeoutException("the host is silent");
        }
      }
      HttpResponse<byte[]> response = outcome.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
      return new Response(response.statusCode(), response.headers(), response.body());
    } catch (TimeoutException e) {
      HttpTimeoutException timeout =
          new HttpTimeoutException("no answer within " + limit.toMillis() + " ms");
      timeout.initCause(e);
      throw timeout;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure && !isLibraryMessage(failure)
          ? failure
          : new IOException(LOST, e);
    } catch (CancellationException e) {
      throw new IOException(LOST, e);
    } finally {
      for (CompletableFuture<?> request : List.of(sent, copied)) {
        if (!request.isDone()) {
          request.cancel(true);
        }
        inProgress.remove(request);
      }
    }
  }

  private CompletableFuture<HttpResponse<byte[]>> begin(HttpClient client, HttpRequest request) {
    CompletableFuture<HttpResponse<byte[]>> sent =
        client.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
    inProgress.add(sent);
    if (isClosed()) {
      // If close() ran just before this request was added to inProgress, it has not cancelled the
      // request.
      sent.cancel(true);
    }
    return sent;
  }

  private HttpRequest authorized(HttpRequest.Builder request) {
    String authorization = access == null ? null : access.authorization();
    if (authorization != null) {
      request.setHeader("Authorization", authorization);
    }
    return request.build();
  }

  private CompletableFuture<?> head(HttpClient client, URI page) {
    return client.sendAsync(
        authorized(HttpRequest.newBuilder(page).HEAD().timeout(SilentHostCheck.PROBE_LIMIT)),
        HttpResponse.BodyHandlers.discarding());
  }

  private static boolean isDoneWithin(CompletableFuture<?> future, Duration time)
      throws InterruptedException, ExecutionException {
    try {
      future.get(time.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  /**
   * Returns whether the message of an exception only describes the internal state of the JDK's
   * client, such as "HTTP/1.1 header parser received no bytes". This is the case for a plain {@link
   * IOException}. The subclasses have messages that say what happened to the connection.
   */
  private static boolean isLibraryMessage(IOException failure) {
    return failure.getClass().equals(IOException.class);
  }

  public boolean isClosed() {
    return closed.getCount() == 0;
  }

  /**
   * Waits until this client is closed, but at most for the given time. Returns whether the client
   * is closed.
   */
  public boolean isClosedWithin(Duration time) throws InterruptedException {
    return closed.await(time.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Closes the client without waiting for requests in progress, which fail. */
  @Override
  public synchronized void close() {
    closed.countDown();
    inProgress.forEach(request -> request.cancel(true));
    shutDownNow(plain);
    shutDownNow(encrypted);
  }

  private static void shutDownNow(@Nullable HttpClient client) {
    if (client != null) {
      client.shutdownNow();
    }
  }
}
