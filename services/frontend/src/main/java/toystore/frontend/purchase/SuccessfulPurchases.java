package toystore.frontend.purchase;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeDetails;
import toystore.node.metrics.TimerBuckets;

/**
 * The histogram {@code toystore_purchase_seconds}. Each bucket has the number of its newest order
 * as an exemplar, so that an operator can look up a slow purchase. Thread-safe.
 *
 * <p>The histograms of the libraries cannot do this. Micrometer's exemplars can refer only to a
 * trace. The Prometheus client samples its exemplars, and so misses a slow order among many fast
 * orders.
 */
final class SuccessfulPurchases implements Collector {
  private static final double[] BOUNDS =
      DoubleStream.concat(
              TimerBuckets.REQUEST.bounds().stream()
                  .mapToDouble(bound -> Unit.nanosToSeconds(bound.toNanos())),
              DoubleStream.of(Double.POSITIVE_INFINITY))
          .toArray();

  private record Example(long order, double seconds) {}

  private final AtomicLongArray counts = new AtomicLongArray(BOUNDS.length);
  private final LongAdder totalNanos = new LongAdder();
  private final AtomicReferenceArray<@Nullable Example> examples =
      new AtomicReferenceArray<>(BOUNDS.length);

  void add(long order, long nanos) {
    double seconds = Unit.nanosToSeconds(nanos);
    int bucket = 0;
    while (seconds > BOUNDS[bucket]) {
      bucket++;
    }
    counts.incrementAndGet(bucket);
    totalNanos.add(nanos);
    examples.set(bucket, new Example(order, seconds));
  }

  NodeDetails.Purchases totals() {
    return new NodeDetails.Purchases(LongStream.of(counts()).sum(), totalNanos.sum() / 1e6);
  }

  private long[] counts() {
    return IntStream.range(0, BOUNDS.length).mapToLong(counts::get).toArray();
  }

  @Override
  public HistogramSnapshot collect() {
    return HistogramSnapshot.builder()
        .name("toystore_purchase_seconds")
        .help("Time that the front end needed for a purchase that succeeded.")
        .unit(Unit.SECONDS)
        .dataPoint(
            HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS, counts()))
                .sum(Unit.nanosToSeconds(totalNanos.sum()))
                .exemplars(exemplars())
                .build())
        .build();
  }

  private Exemplars exemplars() {
    List<Exemplar> exemplars = new ArrayList<>();
    for (int i = 0; i < BOUNDS.length; i++) {
      if (examples.get(i) instanceof Example(long order, double seconds)) {
        Labels labels = Labels.of("order", Long.toString(order));
        exemplars.add(Exemplar.builder().value(seconds).labels(labels).build());
      }
    }
    return Exemplars.of(exemplars);
  }
}
