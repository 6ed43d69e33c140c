package toystore.frontend.leader;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.LostPeriod;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Restore;

/** Reads the restores of the store, oldest first. Thread-safe. */
public final class RestoreReader {
  /**
   * A restore stops, rewrites and starts the order replicas, which takes longer than this. A reader
   * learns of an accepted loss up to this much later, and still goes back to its first order.
   */
  private static final Duration REUSE = Duration.ofMillis(500);

  private record Known(List<Restore> restores, Deadline until) {}

  private final OrderReader orders;
  private volatile Known known = new Known(List.of(), Deadline.in(Duration.ZERO));

  public RestoreReader(OrderReader orders) {
    this.orders = orders;
  }

  public List<Restore> all() throws IOException, InterruptedException {
    Known last = known;
    if (last.until().passed()) {
      Deadline until = Deadline.in(REUSE);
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
