package toystore.node.rpc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.patience.Patience;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.runtime.call.NodeAddress;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SilentNodePolicy;

/**
 * Adds a {@link CallStamp} to each message of a {@link LeaderClient}, so that a message that the
 * client has abandoned cannot take effect after a retry has been answered. Closing the socket would
 * not ensure this, because TCP still delivers the bytes that were written to it. To build stamps,
 * this class first asks the leader for its term and the time on its clock.
 */
public final class StampingCaller implements NodeCaller {
  /**
   * How long a reading of the leader's clock is used. The leader is then asked again, so that the
   * drift between its clock and the local clock stays small.
   */
  private static final Duration MAX_READING_AGE = Duration.ofSeconds(10);

  /**
   * The longest round trip for which a reading of the leader's clock counts as precise. If the
   * request for the reading takes longer, the reading is too imprecise for converting the arrival
   * times of requests ({@link Arrivals}) to the leader's clock.
   */
  private static final Duration MAX_ROUND_TRIP = Duration.ofMillis(50);

  /**
   * The margin that is added to each arrival time when it is converted to the leader's clock. It
   * covers rounding, and the drift between the local clock and the leader's clock during {@link
   * #MAX_READING_AGE}.
   */
  private static final long DRIFT_MS = 10;

  /**
   * The term and the clock reading that a leader has reported.
   *
   * @param askedNanos the local time at which the request for the reading was sent
   * @param nanos the local time at which the answer arrived
   * @param imprecise whether the answer was slow. If so, the leader is asked once more before
   *     arrival times are converted
   */
  private record ClockReading(
      CallStamp.LeaderTime time, long askedNanos, long nanos, boolean imprecise) {
    boolean lastsAt(long nowNanos) {
      return nowNanos - nanos < MAX_READING_AGE.toNanos();
    }
  }

  private final NodeCaller caller;
  private final LongSupplier nanos;
  private final long id = new SecureRandom().nextLong();
  private final Map<String, ClockReading> readings = new ConcurrentHashMap<>();

  // Guarded by this.
  private final Set<Long> awaited = new HashSet<>();
  private long lastNumber;

  public StampingCaller(NodeCaller caller) {
    this(caller, System::nanoTime);
  }

  StampingCaller(NodeCaller caller, LongSupplier nanos) {
    this.caller = caller;
    this.nanos = nanos;
  }

  @Override
  public Patience patience() {
    return caller.patience();
  }

  /**
   * Sends a GET request, which changes nothing and so needs no stamp. A message with a body must
   * use {@link #send}.
   */
  @Override
  public CompletableFuture<NodeReply> call(String url, byte @Nullable [] body, Duration timeout) {
    if (body != null) {
      throw new IllegalArgumentException("a message gets its stamp only from send");
    }
    return caller.call(url, null, timeout);
  }

  @Override
  public NodeReply send(
      String url, byte @Nullable [] body, Duration timeout, SilentNodePolicy silence)
      throws IOException, InterruptedException {
    if (body == null) {
      return caller.send(url, null, timeout, silence);
    }
    Deadline deadline = Deadline.in(timeout);
    long endNanos = nanos.getAsLong() + timeout.toNanos();
    String node = url.substring(0, NodeAddress.endOfAuthority(url));
    Arrivals arrivals = Arrivals.toSend();
    boolean asksAgain = false;
    while (!deadline.passed()) {
      ClockReading reading = readings.get(node);
      if (reading == null || !reading.lastsAt(nanos.getAsLong())) {
        long askedNanos = nanos.getAsLong();
        NodeReply reply =
            caller.send(node + CallStamp.TERM_PATH, new byte[0], deadline.left(), silence);
        if (!reply.ok()) {
          return reply;
        }
        long nowNanos = nanos.getAsLong();
        boolean imprecise = !asksAgain && nowNanos - askedNanos > MAX_ROUND_TRIP.toNanos();
        reading = new ClockReading(time(reply), askedNanos, nowNanos, imprecise);
        readings.put(node, reading);
      }
      CallStamp.LeaderTime time = reading.time();
      String path = url.substring(node.length());
      byte[] content = body;
      if (!arrivals.byKey().isEmpty()) {
        if (reading.imprecise() && !asksAgain) {
          asksAgain = true;
          readings.remove(node, reading);
          continue;
        }
        // Convert the arrival times to the leader's clock, as if the leader had read its clock at
        // askedNanos. It actually read the clock a little later. So a converted time is never too
        // early, and no request seems older than it is.
        long askedNanos = reading.askedNanos();
        path = Arrivals.PREFIX + path;
        content =
            arrivals.before(
                body, at -> time.clockMs() + NANOSECONDS.toMillis(at - askedNanos) + DRIFT_MS);
      }
      // Convert the deadline to the leader's clock, as if the leader had read its clock when its
      // answer arrived here. It actually read the clock a little earlier. So the converted deadline
      // is never later than the real one.
      long expiresMs = time.clockMs() + NANOSECONDS.toMillis(endNanos - reading.nanos());
      CallStamp stamp = nextStamp(time.term(), expiresMs);
      NodeReply reply;
      try {
        reply =
            caller.send(
                node + CallStamp.PREFIX + path, stamp.before(content), deadline.left(), silence);
      } finally {
        stopAwaiting(stamp);
      }
      if (reply.status() != CallStamp.OUTDATED) {
        return reply;
      }
      readings.remove(node, reading);
    }
    throw new SocketTimeoutException("no time is left for a call to " + url);
  }

  private static CallStamp.LeaderTime time(NodeReply reply) throws IOException {
    if (reply.body().length < CallStamp.LeaderTime.BYTES) {
      throw new IOException("the term of the leader is truncated");
    }
    return CallStamp.LeaderTime.read(ByteBuffer.wrap(reply.body()));
  }

  private synchronized CallStamp nextStamp(long term, long expiresMs) {
    CallStamp stamp = new CallStamp(term, expiresMs, id, ++lastNumber, List.copyOf(awaited));
    awaited.add(stamp.number());
    return stamp;
  }

  private synchronized void stopAwaiting(CallStamp stamp) {
    awaited.remove(stamp.number());
  }
}
