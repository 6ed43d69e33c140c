package toystore.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.util.List;
import toystore.protocol.api.FailureText;

/**
 * Sends each request to one front end. After a request without an answer or with a temporary error,
 * the next request goes to the next front end. Thread-safe.
 */
final class FrontEndSelector {
  private final List<String> frontEnds;
  private final int preferred;
  private volatile int current;

  FrontEndSelector(List<String> frontEnds, int preferred) {
    this.frontEnds = List.copyOf(frontEnds);
    this.preferred = preferred;
    this.current = preferred;
  }

  List<String> all() {
    return frontEnds;
  }

  int count() {
    return frontEnds.size();
  }

  void returnToPreferred() {
    current = preferred;
  }

  @FunctionalInterface
  interface Send {
    ApiHttpClient.Response to(String frontEnd) throws IOException, InterruptedException;
  }

  @FunctionalInterface
  interface Decode<T> {
    T value(ApiHttpClient.Response response) throws IOException;
  }

  /**
   * Sends one request to the selected front end. Selects the next front end if no answer arrives or
   * if the answer is a temporary error.
   */
  <T> StoreResult<T> attempt(Send send, Decode<T> decode) throws InterruptedException {
    int used = current;
    ApiHttpClient.Response response;
    try {
      response = send.to(frontEnds.get(used));
    } catch (IOException e) {
      moveFrom(used);
      return new StoreResult.Unanswered<>(reason(e), e);
    }
    if (response.status() == 502 || response.status() == 504) {
      // Only a proxy sends these statuses. Its front end may have received the request.
      moveFrom(used);
      return new StoreResult.Unanswered<>(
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
              RetryAfter.in(response.header("Retry-After"), response.header("Date")));
      if (refused.temporary()) {
        moveFrom(used);
      }
      return refused;
    }
    try {
      return new StoreResult.Answered<>(decode.value(response));
    } catch (IOException e) {
      return new StoreResult.Unanswered<>(StoreResult.Reason.MALFORMED, e);
    }
  }

  private static StoreResult.Reason reason(IOException e) {
    if (e instanceof ConnectException || FailureText.isRefusedCertificate(e)) {
      return StoreResult.Reason.UNREACHABLE;
    }
    return e instanceof HttpTimeoutException
        ? StoreResult.Reason.TIMED_OUT
        : StoreResult.Reason.CONNECTION_LOST;
  }

  /** Selects the next front end, unless another thread has already done so. */
  private synchronized void moveFrom(int failed) {
    if (current == failed) {
      current = (failed + 1) % frontEnds.size();
    }
  }
}
