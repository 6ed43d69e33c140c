package toystore.lab.faults;

import java.time.Duration;

/**
 * The conditions in one direction of the network between two nodes.
 *
 * @param cut whether the direction is blocked. The sender sees no error. Its bytes are held back
 *     until the cut ends, as if TCP retransmitted them
 * @param delay the delay of every byte. If {@code cut} is true, the delay applies only to the
 *     held-back bytes, and begins when the cut ends. Connections without held-back bytes work again
 *     at once
 * @param jitter the largest random additional delay of a chunk of bytes; chunks still arrive in
 *     order
 * @param loss the probability that a chunk is lost; a lost chunk arrives 200 ms later, like a
 *     retransmission by TCP
 */
public record LinkConditions(boolean cut, Duration delay, Duration jitter, double loss) {
  public static final LinkConditions NORMAL =
      new LinkConditions(false, Duration.ZERO, Duration.ZERO, 0);
  public static final LinkConditions CUT =
      new LinkConditions(true, Duration.ZERO, Duration.ZERO, 0);

  public LinkConditions {
    if (delay.isNegative() || jitter.isNegative() || !(loss >= 0 && loss <= 1)) {
      throw new IllegalArgumentException(
          "delay and jitter must not be negative; loss must be from 0 to 1");
    }
  }

  /**
   * Returns a cut whose held-back bytes are delivered only {@code extraDelay} after the cut has
   * ended. This simulates the time until TCP's next retransmission.
   */
  public static LinkConditions cutWithExtraDelay(Duration extraDelay) {
    return new LinkConditions(true, extraDelay, Duration.ZERO, 0);
  }

  public static LinkConditions slow(Duration delay, Duration jitter) {
    return new LinkConditions(false, delay, jitter, 0);
  }

  public static LinkConditions lossy(double loss) {
    return new LinkConditions(false, Duration.ZERO, Duration.ZERO, loss);
  }

  /**
   * Returns a suffix for the description of a cut that says how long messages keep waiting after
   * the cut ends. Returns an empty string if they do not wait.
   */
  String describeDelayAfterCut() {
    return delay.isZero()
        ? ""
        : "; waiting messages arrive " + delay.toMillis() + " ms after the cut ends";
  }

  /** Describes the conditions, for example as "cut" or "delayed by 50 to 80 ms". */
  String inWords() {
    if (cut) {
      return "cut" + describeDelayAfterCut();
    }
    StringBuilder words = new StringBuilder();
    if (!delay.isZero() || !jitter.isZero()) {
      words.append("delayed by ").append(delay.toMillis());
      if (!jitter.isZero()) {
        words.append(" to ").append(delay.plus(jitter).toMillis());
      }
      words.append(" ms");
    }
    if (loss > 0) {
      words.append(words.isEmpty() ? "" : ", ").append("losing ").append(Math.round(loss * 100));
      words.append(" % of the packets");
    }
    return words.isEmpty() ? "normal" : words.toString();
  }
}
