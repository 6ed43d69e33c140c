package toystore.frontend;

import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.protocol.api.ApiException;

/** Remembers why the attempts at one request have not decided it, and tells the client. */
final class UnknownOutcome {
  private final Deadline deadline;
  private @Nullable String reason;

  UnknownOutcome(Deadline deadline) {
    this.deadline = deadline;
  }

  /**
   * Records why an attempt decided nothing. If the attempt failed because the deadline passed, the
   * reason of the previous attempt is more useful to the client.
   */
  void because(String latest) {
    if (reason == null || !deadline.passed()) {
      reason = latest;
    }
  }

  /**
   * Returns the error with status 503.
   *
   * @param keyed whether only the same key makes a repetition safe
   */
  ApiException error(boolean keyed) {
    return ApiException.unavailable(
        "the outcome is not known yet ("
            + (reason == null ? "no answer" : reason)
            + "); repeating the request "
            + (keyed
                ? "with the same Idempotency-Key is safe; without a key, it can take effect twice"
                : "is safe"));
  }
}
