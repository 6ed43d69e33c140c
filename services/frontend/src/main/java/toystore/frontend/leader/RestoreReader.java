package toystore.frontend.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.LostPeriod;
import toystore.internal.message.NodeReply;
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
      NodeReply reply = orders.get(ApiPaths.RESTORES);
      Restore[] restores =
          Json.fromJson(NodeErrors.bodyOfGet(ApiPaths.RESTORES, reply), Restore[].class);
      last = new Known(List.of(restores), until);
      known = last;
    }
    return last.restores();
  }

  public List<LostPeriod> lostPeriods() throws IOException, InterruptedException {
    return all().isEmpty()
        ? List.of()
        : List.of(Json.fromJson(orders.read(ApiPaths.LOST_PERIODS), LostPeriod[].class));
  }
}
