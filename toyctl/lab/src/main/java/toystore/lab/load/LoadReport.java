package toystore.lab.load;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code toyctl load}.
 *
 * @param queries the number of product queries
 * @param orders the number of purchases that were answered with an order number
 * @param outOfStock the number of purchases that were refused because the stock was too small
 * @param errors the number of requests without an answer or with an unexpected answer
 * @param verified the number of orders that were unchanged when a client read them at the end
 * @param mismatches the number of orders that were missing or changed when a client read them at
 *     the end
 * @param retries the number of requests that repeated a purchase with the same key
 * @param seed the seed of the random choices of the clients
 */
public record LoadReport(
    long queries,
    long orders,
    long outOfStock,
    long errors,
    long verified,
    long mismatches,
    long retries,
    int clients,
    long seed,
    double seconds,
    Latencies latencyMs) {

  /**
   * The latencies of each kind of request.
   *
   * @param order the latencies of the order queries with which clients check their orders at the
   *     end
   */
  public record Latencies(Latency query, Latency buy, Latency order) {}

  /** The latencies, in milliseconds, that clients observe. The time of retries is included. */
  public record Latency(long count, double p50, double p90, double p99, double max) {
    /**
     * The smallest number of requests that must lie above a percentile for that percentile to be
     * reliable. With fewer requests, the percentile is mostly noise.
     */
    private static final int SLOWER = 10;

    /** Returns the 90th percentile, or null if there were too few requests for a reliable value. */
    public @Nullable Double reliableP90() {
      return count >= SLOWER * 10 ? p90 : null;
    }

    /** Returns the 99th percentile, or null if there were too few requests for a reliable value. */
    public @Nullable Double reliableP99() {
      return count >= SLOWER * 100 ? p99 : null;
    }

    private String text() {
      return text("p50", p50)
          + ", "
          + text("p90", reliableP90())
          + ", "
          + text("p99", reliableP99())
          + ", "
          + text("max", max);
    }

    private static String text(String name, @Nullable Double ms) {
      return ms == null ? name + " -" : String.format(Locale.ROOT, "%s %.2f ms", name, ms);
    }
  }

  /** Returns whether the run had no errors and no mismatches. */
  public boolean clean() {
    return errors == 0 && mismatches == 0;
  }

  public String text() {
    return String.format(
        Locale.ROOT,
        """
        %d clients, %.1f s, seed %d
        queries  %d (%.0f/s): %s
        orders   %d (%.0f/s): %s
        out of stock %d, errors %d, retries %d
        verified %d of %d orders, %d mismatches\
        """,
        clients,
        seconds,
        seed,
        queries,
        perSecond(queries),
        latencyMs.query.text(),
        orders,
        perSecond(orders),
        latencyMs.buy.text(),
        outOfStock,
        errors,
        retries,
        verified,
        orders,
        mismatches);
  }

  private double perSecond(long count) {
    return seconds > 0 ? count / seconds : 0;
  }
}
