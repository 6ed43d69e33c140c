package toystore.runtime.call;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Decides how long a caller waits for a node that sends nothing.
 *
 * @param interval how long the caller waits for data before it asks {@code keepWaiting} again
 * @param keepWaiting returns whether the caller continues to wait
 */
public record SilentNodePolicy(Duration interval, BooleanSupplier keepWaiting) {
  /** A policy with which the caller waits until its deadline. */
  public static final SilentNodePolicy NONE = new SilentNodePolicy(Duration.ofDays(1), () -> true);
}
