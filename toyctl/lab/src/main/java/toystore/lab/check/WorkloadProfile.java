package toystore.lab.check;

import java.time.Duration;

/**
 * Describes the behaviour of the clients of a workload.
 *
 * @param purchases the fraction of requests that are purchases; all other requests are reads
 * @param orderReads the fraction of reads that read an order; all other reads read a product
 * @param repeats the fraction of purchases that repeat an earlier purchase with the same key
 * @param maxQuantity the largest quantity of a purchase
 * @param pause the pause between two requests of a client
 */
public record WorkloadProfile(
    double purchases, double orderReads, double repeats, int maxQuantity, Duration pause) {
  /** A profile with mostly purchases, for experiments that check orders. */
  public static final WorkloadProfile BUYERS =
      new WorkloadProfile(0.7, 0.5, 0.05, 3, Duration.ofMillis(10));

  /** A profile with mostly reads, as in a typical store. */
  public static final WorkloadProfile READERS =
      new WorkloadProfile(0.2, 0.1, 0.05, 3, Duration.ofMillis(5));

  public WorkloadProfile withPause(Duration other) {
    return new WorkloadProfile(purchases, orderReads, repeats, maxQuantity, other);
  }
}
