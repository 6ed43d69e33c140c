package toystore.frontend.leader;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.LostPeriod;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Restore;

/**
 * Reads the list of the store's restores, oldest first, and caches it briefly. The list also
 * contains the data losses that an operator has accepted after a rollback. Thread-safe.
 */
public final class RestoreReader {
  /**
   * How long the list is cached. A restore stops, rewrites and restarts the order replicas, which
   * takes longer than this. So a list from before a restore has always expired by the time the
   * restored store answers.
   *
   * <p>An operator can accept a data loss while the store runs. The cache then delays the news of
   * that loss by up to this time. The delay is harmless: once a client that reads orders learns of
   * the loss, it reads again from the first order number that the loss affects.
   */
  private static final Duration CACHE_TIME = Duration.ofMillis(500);

  private record Known(List<Restore> restores, Deadline until) {}

  private final OrderReader orders;
  private volatile Known known = new Known(List.of(), Deadline.in(Duration.ZERO));

  public RestoreReader(OrderReader orders) {
    this.orders = orders;
  }

  public List<Restore> all() throws IOException, InterruptedException {
    Known last = known;
    if (last.until().passed()) {
      Deadline until = Deadline.in(CACHE_TIME);
      last = new Known(List.of(orders.read(OrderCalls.RESTORES.with(NOTHING))), until);
      known = last;
    }
    return last.restores();
  }

  public List<LostPeriod> lostPeriods() throws IOException, InterruptedException {
    return all().isEmpty()
        ? List.of()
        : List.of(orders.read(OrderCalls.LOST_PERIODS.with(NOTHING)));
  }
}
