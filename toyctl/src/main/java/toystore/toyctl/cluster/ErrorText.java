package toystore.toyctl.cluster;

import toystore.client.StoreResult;
import toystore.protocol.api.FailureText;

/** Describes failures of requests and operations as text for users. */
public final class ErrorText {
  private ErrorText() {}

  /** Describes in one line why a request to the store failed. */
  public static String reason(StoreResult.Failed<?> failed) {
    return switch (failed) {
      case StoreResult.Refused<?> refused -> refused.message();
      case StoreResult.Unanswered<?> unanswered ->
          unanswered.reason() == StoreResult.Reason.MALFORMED
              ? "the answer does not conform to the API of the store"
              : unanswered.message();
    };
  }

  /** Describes in one line why an operation failed, without the path of the file concerned. */
  public static String reason(Throwable e) {
    return FailureText.reason(e);
  }
}
