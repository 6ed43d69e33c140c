package toystore.node.metrics;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * The metric that counts batches and the items in them. The number of items divided by the number
 * of batches is the average size of a batch.
 */
public final class BatchSizes {
  private BatchSizes() {}

  /**
   * Registers the distribution summary for the sizes of one kind of batch, and returns it.
   *
   * @param hop the kind of item that is sent in these batches, for example {@code purchases}
   */
  public static DistributionSummary of(MeterRegistry registry, String hop) {
    return DistributionSummary.builder("toystore.batch.size")
        .description("Sizes of the batches that this node has sent.")
        .tag("hop", hop)
        .register(registry);
  }
}
