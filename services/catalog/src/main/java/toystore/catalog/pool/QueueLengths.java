package toystore.catalog.pool;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import toystore.catalog.product.ProductRow;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.Door;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.protocol.api.Pool;
import toystore.replica.LeadershipListener;

/**
 * The number of checkouts that wait in the queue of each pool, as the order leader last reported
 * it. Thread-safe.
 */
public final class QueueLengths implements LeadershipListener {
  private final Duration patience;
  private volatile CountDownLatch firstReport = new CountDownLatch(1);
  private volatile Map<String, Integer> lengths = Map.of();

  /**
   * Creates an instance that has received no report yet.
   *
   * @param patience how long {@link #views} waits for the first report after this catalog has
   *     become leader
   */
  public QueueLengths(Duration patience) {
    this.patience = patience;
  }

  @Override
  public void leadershipEnded() {
    firstReport = new CountDownLatch(1);
  }

  /** Replaces all lengths with those of a new report. A queue that the report omits is empty. */
  public void update(List<PoolChanges.Length> all) {
    lengths =
        all.stream()
            .collect(
                Collectors.toMap(
                    PoolChanges.Length::pool, PoolChanges.Length::waiting, Integer::sum));
    firstReport.countDown();
  }

  /** Returns the pools as clients see them, each with the length of its queue. */
  public List<Pool> views(List<ProductRow> pools) throws InterruptedException {
    if (pools.stream().anyMatch(pool -> pool.saleSetup().queue())) {
      var _ = firstReport.await(patience.toMillis(), TimeUnit.MILLISECONDS);
    }
    Map<String, Integer> waiting = lengths;
    return pools.stream().map(pool -> view(pool, waiting.getOrDefault(pool.name(), 0))).toList();
  }

  private static Pool view(ProductRow pool, int waiting) {
    SaleSetup setup = pool.saleSetup();
    Description described = setup.described();
    return new Pool(
        pool.name(),
        pool.onHand(),
        pool.reservedUnits(),
        pool.sold(),
        pool.unitsPerCustomer(),
        SaleTimes.format(setup.opensAtMs()),
        SaleTimes.format(setup.closesAtMs()),
        setup.state(),
        setup.queue(),
        setup.pace(),
        waiting,
        pool.version(),
        described.title(),
        described.group(),
        SaleTimes.format(described.startsAtMs()),
        described.partOf(),
        Door.of(pool.stocked(), setup).admits(),
        setup.calledOff(),
        pool.held() == 0 ? null : pool.held(),
        described.hasDoorForAll() ? true : null);
  }
}
