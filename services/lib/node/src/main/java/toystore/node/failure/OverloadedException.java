package toystore.node.failure;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Thrown when a request exceeds a limit of this node. The request had no effect, and the client may
 * send it again later.
 */
public final class OverloadedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final int MAX_RETRY_SECONDS = 5;

  private final int retryAfterSeconds;

  public OverloadedException(String message) {
    this(message, 1);
  }

  private OverloadedException(String message, int retryAfterSeconds) {
    super(message, null, false, false);
    this.retryAfterSeconds = retryAfterSeconds;
  }

  /**
   * Creates an exception for a request that is refused along with many others. The time for {@code
   * Retry-After} is random, so that the refused clients do not all retry at once.
   */
  public static OverloadedException byCrowd(String message) {
    return new OverloadedException(
        message, 1 + ThreadLocalRandom.current().nextInt(MAX_RETRY_SECONDS));
  }

  public int retryAfterSeconds() {
    return retryAfterSeconds;
  }
}
