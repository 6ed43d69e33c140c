package toystore.node.overload;

import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits how many requests each client may send in a second. A client that has been idle may send a
 * burst of up to one second's worth of requests.
 *
 * <p>This class uses the generic cell rate algorithm of ITU-T I.371, which needs only one timestamp
 * for each client. Each request moves the timestamp forward by the permitted interval between two
 * requests, starting from now if the timestamp is in the past. A request is refused if it would
 * move the timestamp more than a second into the future.
 */
public final class RequestRate {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** If more clients than this are tracked, the entries of idle clients are removed. */
  private static final int MANY_CLIENTS = 10_000;

  private final long nanosPerRequest;
  private final LongSupplier clock;
  private final Map<String, Long> ends = new ConcurrentHashMap<>();

  public RequestRate(int requestsPerSecond) {
    this(requestsPerSecond, System::nanoTime);
  }

  /**
   * @param clock the time in nanoseconds, as {@link System#nanoTime} returns it
   */
  RequestRate(int requestsPerSecond, LongSupplier clock) {
    this.nanosPerRequest = SECOND / requestsPerSecond;
    this.clock = clock;
  }

  /**
   * Returns whether a client may send a request now. If so, the request is charged to the client.
   */
  public boolean permits(SocketAddress client) {
    long now = clock.getAsLong();
    if (ends.size() > MANY_CLIENTS) {
      ends.values().removeIf(end -> end - now <= 0);
    }
    boolean[] permitted = new boolean[1];
    var _ =
        ends.compute(
            ClientAddress.of(client),
            (key, end) -> {
              long begin = end == null || end - now < 0 ? now : end;
              permitted[0] = begin + nanosPerRequest - now <= SECOND;
              return permitted[0] ? begin + nanosPerRequest : begin;
            });
    return permitted[0];
  }
}
