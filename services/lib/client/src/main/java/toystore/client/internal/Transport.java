package toystore.client.internal;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.protocol.api.Purchase;

/**
 * Sends each request to one of several front ends, and returns its result as a value instead of
 * throwing. After a request that got no answer or a temporary error, the next request goes to the
 * next front end. Thread-safe.
 */
public final class Transport {
  private final ApiHttpClient http;
  private final List<String> frontEnds;
  private final int preferred;
  private volatile int current;

  /**
   * Creates a transport.
   *
   * @param frontEnds the addresses of the front ends, {@code http://host:port}
   * @param preferred the index of the front end to use first
   */
  public Transport(ApiHttpClient http, List<String> frontEnds, int preferred) {
    this.http = http;
    this.frontEnds = List.copyOf(frontEnds);
    this.preferred = preferred;
    this.current = preferred;
  }

  public ApiHttpClient http() {
    return http;
  }

  public List<String> frontEnds() {
    return frontEnds;
  }

  /** Selects the preferred front end for the next request. */
  public void returnToPreferred() {
    current = preferred;
  }

  /** Sends a request to a front end. */
  @FunctionalInterface
  public interface Send {
    ApiHttpClient.Response to(String frontEnd) throws IOException, InterruptedException;
  }

  /** Reads a response with status 200. */
  @FunctionalInterface
  public interface Decode<T> {
    T value(ApiHttpClient.Response response) throws IOException;
  }

  /**
   * A function that sends a request once. The methods that retry requests call it once for each
   * attempt.
   */
  @FunctionalInterface
  public interface Attempt<T> {
    StoreResult<T> within(Duration limit) throws InterruptedException;
  }

  /** Sends one request to the selected front end. */
  public <T> StoreResult<T> attempt(Send send, Decode<T> decode) throws InterruptedException {
    return attempt(current, send, decode);
  }

  /**
   * Asks each front end at most once, beginning with the selected front end, until an answer
   * satisfies {@code wanted}, and returns that answer. If no answer does, returns another
   * successful answer if there was any, and otherwise a failure.
   */
  public <T> StoreResult<T> askInTurn(Send send, Decode<T> decode, Predicate<T> wanted)
      throws InterruptedException {
    int first = current;
    StoreResult<T> best = attempt(first, send, decode);
    for (int i = 1; i < frontEnds.size(); i++) {
      if (best instanceof StoreResult.Answered<T>(T value) && wanted.test(value)) {
        break;
      }
      StoreResult<T> next = attempt((first + i) % frontEnds.size(), send, decode);
      if (next instanceof StoreResult.Answered || best instanceof StoreResult.Unanswered) {
        best = next;
      }
    }
    return best;
  }

  private <T> StoreResult<T> attempt(int used, Send send, Decode<T> decode)
      throws InterruptedException {
    ApiHttpClient.Response response;
    try {
      response = send.to(frontEnds.get(used));
    } catch (IOException e) {
      moveFrom(used);
      return new StoreResult.Unanswered<>(frontEnds.get(used), reason(e), e);
    }
    if (response.status() == 502 || response.status() == 504) {
      // Only a proxy sends these statuses. The front end behind the proxy may have received the
      // request.
      moveFrom(used);
      return new StoreResult.Unanswered<>(
          frontEnds.get(used),
          response.status() == 502
              ? StoreResult.Reason.CONNECTION_LOST
              : StoreResult.Reason.TIMED_OUT,
          new IOException(
              "a proxy got no answer from the front end: HTTP status " + response.status()));
    }
    if (!response.ok()) {
      StoreResult.Refused<T> refused =
          new StoreResult.Refused<>(
              response.status(),
              response.errorMessage(),
              RetryAfter.in(response.header("Retry-After"), response.header("Date")),
              response.error());
      if (refused.temporary()) {
        moveFrom(used);
      }
      return refused;
    }
    try {
      return new StoreResult.Answered<>(decode.value(response));
    } catch (IOException e) {
      return new StoreResult.Unanswered<>(frontEnds.get(used), StoreResult.Reason.MALFORMED, e);
    }
  }

  private static StoreResult.Reason reason(IOException e) {
    if (e instanceof ConnectException || isUntrusted(e)) {
      return StoreResult.Reason.UNREACHABLE;
    }
    return e instanceof HttpTimeoutException
        ? StoreResult.Reason.TIMED_OUT
        : StoreResult.Reason.CONNECTION_LOST;
  }

  /**
   * Returns whether this client has rejected the front end's certificate, in which case it has not
   * sent the request.
   */
  private static boolean isUntrusted(@Nullable Throwable e) {
    return e != null && (e instanceof CertificateException || isUntrusted(e.getCause()));
  }

  /** Selects the next front end, unless another thread has already done so. */
  private synchronized void moveFrom(int failed) {
    if (current == failed) {
      current = (failed + 1) % frontEnds.size();
    }
  }

  /**
   * Sends a read request, and repeats it at the next front end if the connection fails. The method
   * tries each front end at most once.
   */
  public <T> StoreResult<T> readWithFailover(Attempt<T> read, Duration limit)
      throws InterruptedException {
    TimeLimit end = TimeLimit.of(limit);
    for (int attempt = 1; ; attempt++) {
      StoreResult<T> result = read.within(end.forRequest());
      boolean connectionFailed =
          result instanceof StoreResult.Unanswered<T> failure
              && (failure.unsent() || failure.reason() == StoreResult.Reason.CONNECTION_LOST);
      if (!connectionFailed || attempt == frontEnds.size()) {
        return result;
      }
    }
  }

  /**
   * Repeats a request until the store answers it or the time is up. Status 503 does not count as an
   * answer. Use this method only for requests that are safe to repeat, such as reads and requests
   * with an Idempotency-Key.
   *
   * @param waitForStart whether to retry if no front end accepts a connection
   * @return the answer. Without an answer, the failure of the last attempt that may have reached a
   *     front end. If no attempt can have reached a front end, the failure of the last attempt
   */
  public <T> StoreResult<T> sendUntilAnswered(
      Attempt<T> request, Duration limit, boolean waitForStart) throws InterruptedException {
    Retries retries = new Retries(http, frontEnds.size(), limit);
    StoreResult<T> received = null;
    for (int attempt = 1; ; attempt++) {
      StoreResult<T> result = request.within(retries.nextAttempt());
      if (!(result instanceof StoreResult.Failed<T> failure) || !failure.temporary()) {
        return result;
      }
      if (!failure.unsent()) {
        received = failure;
      }
      boolean notRunning = received == null && attempt >= frontEnds.size();
      if ((notRunning && !waitForStart) || !retries.pause(failure)) {
        return received == null ? failure : received;
      }
    }
  }

  private record PurchaseBody(String name, long quantity) {}

  /** Returns the JSON body of a purchase request. */
  public static byte[] purchaseBody(String name, long quantity) {
    return ApiJson.write(new PurchaseBody(name, quantity));
  }

  /** Sends one read request. */
  public <T> StoreResult<T> get(String path, Decode<T> content, Duration limit)
      throws InterruptedException {
    return attempt(frontEnd -> http.get(frontEnd + path, limit), content);
  }

  /**
   * Sends one purchase request.
   *
   * @param key the value of the Idempotency-Key header, or null to send no such header
   */
  public StoreResult<Purchase> buy(String name, long quantity, @Nullable String key, Duration limit)
      throws InterruptedException {
    return buy(purchaseBody(name, quantity), key, Map.of(), limit);
  }

  private StoreResult<Purchase> buy(
      byte[] body, @Nullable String key, Map<String, String> headers, Duration limit)
      throws InterruptedException {
    return attempt(
        frontEnd -> http.buy(frontEnd + "/orders", body, key, headers, limit), Transport::purchase);
  }

  /** Reads the answer to a purchase. */
  public static Purchase purchase(ApiHttpClient.Response response) throws IOException {
    JsonNode number = response.data().path("order_number");
    if (!number.isIntegralNumber() || !number.canConvertToLong()) {
      throw new IOException("the answer has no order number");
    }
    return new Purchase(
        number.longValue(),
        response.version("Product-Version"),
        "true".equals(response.header("Idempotent-Replayed")),
        response.header(ApiHttpClient.ORDER_PROOF));
  }

  /**
   * Repeats a purchase request with the same key until the store decides the purchase or the time
   * is up. The purchase happens at most once, even if several front ends receive the request.
   *
   * @param worthWaiting whether to retry if no front end accepts a connection and no request was
   *     sent yet; if false, the outcome is {@link PurchaseOutcome.Failed}
   */
  public PurchaseOutcome buyUntilDecided(
      String name,
      long quantity,
      String key,
      Map<String, String> headers,
      Duration limit,
      BooleanSupplier worthWaiting)
      throws InterruptedException {
    HeaderText.requireKey(key);
    byte[] body = purchaseBody(name, quantity);
    Retries retries = new Retries(http, frontEnds.size(), limit);
    boolean sent = false;
    boolean lost = false;
    StoreResult.Failed<Purchase> untrusted = null;
    for (int attempt = 1; ; attempt++) {
      StoreResult<Purchase> result = buy(body, key, headers, retries.nextAttempt());
      if (result instanceof StoreResult.Answered<Purchase> answered) {
        return new PurchaseOutcome.Placed(answered.value(), attempt);
      }
      StoreResult.Failed<Purchase> failure = (StoreResult.Failed<Purchase>) result;
      if (!failure.temporary()) {
        // A front end that did not answer an earlier attempt may still be working on it. If the
        // product is restocked, that attempt can succeed although this attempt was refused for lack
        // of stock. So the outcome is unknown.
        return lost
                && failure instanceof StoreResult.Refused<Purchase> refused
                && refused.status() == 409
            ? new PurchaseOutcome.Undecided(failure)
            : new PurchaseOutcome.Failed(failure);
      }
      sent |= !failure.unsent();
      if (failure instanceof StoreResult.Unanswered<Purchase> unanswered) {
        lost |= !failure.unsent();
        untrusted = isUntrusted(unanswered.cause()) ? failure : untrusted;
      }
      if (attempt >= frontEnds.size() && !sent && untrusted != null) {
        return new PurchaseOutcome.Failed(untrusted);
      }
      if (attempt == frontEnds.size() && !sent && !worthWaiting.getAsBoolean()) {
        return new PurchaseOutcome.Failed(failure);
      }
      if (!retries.pause(failure)) {
        return new PurchaseOutcome.Undecided(failure);
      }
    }
  }
}
