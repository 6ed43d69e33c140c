package toystore.node.metrics;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts batches and the items in them. Their quotient is the average size of a batch. */
public final class BatchSizes {
  private final DistributionSummary sizes;

  /**
   * @param step what is sent in batches, for example {@code purchases}
   * @param hop the name of this step in {@code toystore_batch_size}
   */
  public BatchSizes(MeterRegistry registry, String step, String hop) {
    this.sizes =
        DistributionSummary.builder("toystore.batch.size")
            .description("Sizes of the batches that this node has sent.")
            .tag("hop", hop)
            .register(registry);
    Meters.counterOf(
        registry,
        "toystore.batches",
        "Batches that this node has sent.",
        sizes,
        DistributionSummary::count,
        "step",
        step);
    Meters.counterOf(
        registry,
        "toystore.batch.items",
        "Items in the batches that this node has sent.",
        sizes,
        DistributionSummary::totalAmount,
        "step",
        step);
  }

  public void record(int size) {
    sizes.record(size);
  }
}
