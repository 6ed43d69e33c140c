package toystore.node.rpc;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The times at which clients' requests arrived at a front end. The front end sends these times to
 * the leader in the same message as the requests, after the {@link CallStamp}.
 *
 * <p>The leader needs them when it has refused a request and then receives another attempt with the
 * same idempotency key. The arrival time tells {@link RecentRefusals} whether that is a delayed
 * attempt from before the refusal, or a new attempt.
 *
 * @param byKey the arrival time for each idempotency key. At the front end, these are values of
 *     {@link System#nanoTime}. In a message, they are milliseconds on the leader's monotonic clock
 */
public record Arrivals(Map<UUID, Long> byKey) {
  /**
   * The part of a message's path that shows that the message contains arrival times. It comes
   * directly after {@link CallStamp#PREFIX}.
   */
  static final String PREFIX = "/arrived";

  static final Arrivals NONE = new Arrivals(Map.of());

  private static final ScopedValue<Arrivals> SENDING = ScopedValue.newInstance();

  /**
   * Returns the arrival times of the requests in a batch. The arrival time of a request is the time
   * at which its deadline was set. Requests without an idempotency key are left out.
   */
  public static <R> Arrivals of(List<DeadlineItem<R>> batch, Function<R, @Nullable UUID> keys) {
    Map<UUID, Long> byKey = new HashMap<>();
    for (DeadlineItem<R> each : batch) {
      UUID key = keys.apply(each.item());
      if (key != null) {
        byKey.merge(
            key, each.deadline().nanoTime() - each.deadline().length().toNanos(), Math::max);
      }
    }
    return new Arrivals(byKey);
  }

  /**
   * Runs the given operation, and attaches these times to each message that this thread sends to a
   * leader meanwhile.
   */
  public <T, X extends Throwable> T sendWith(ScopedValue.CallableOp<T, X> calls) throws X {
    return ScopedValue.where(SENDING, this).call(calls);
  }

  static Arrivals toSend() {
    return SENDING.orElse(NONE);
  }

  /**
   * Encodes these times, converted to the leader's clock, and returns them with the body appended.
   */
  byte[] before(byte[] body, LongUnaryOperator toLeaderMs) {
    ByteBuffer out =
        ByteBuffer.allocate(Integer.BYTES + 3 * Long.BYTES * byKey.size() + body.length);
    out.putInt(byKey.size());
    byKey.forEach((key, nanos) ->
        out.putLong(key.getMostSignificantBits())
            .putLong(key.getLeastSignificantBits())
            .putLong(toLeaderMs.applyAsLong(nanos)));
    return out.put(body).array();
  }

  /**
   * Reads the arrival times, and leaves the body of the message in the buffer.
   *
   * @throws java.nio.BufferUnderflowException if the times are truncated
   */
  static Arrivals read(ByteBuffer in) {
    Map<UUID, Long> byKey = new HashMap<>();
    for (int left = in.getInt(); left > 0; left--) {
      byKey.put(new UUID(in.getLong(), in.getLong()), in.getLong());
    }
    return new Arrivals(byKey);
  }
}
