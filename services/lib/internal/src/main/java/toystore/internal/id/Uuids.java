package toystore.internal.id;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.UUID;
import toystore.internal.codec.Sha256;
import toystore.internal.http.ApiException;

/** Creates UUIDs (RFC 9562) as ids of orders and of holds. */
public final class Uuids {
  /** The maximum length of an {@code Idempotency-Key}, in characters. */
  public static final int MAX_KEY_LENGTH = 255;

  private static final TimeOrderedIds BY_WALL_CLOCK = new TimeOrderedIds();

  private Uuids() {}

  /**
   * Creates an id that contains the current wall-clock time of this host ({@link TimeOrderedIds}).
   */
  public static UUID fresh() {
    return BY_WALL_CLOCK.next(System.currentTimeMillis());
  }

  /**
   * Returns whether an id of {@link TimeOrderedIds} contains a time before the given time.
   *
   * @param timeMs the given time, in milliseconds since 1970
   */
  public static boolean createdBefore(UUID id, long timeMs) {
    return id.getMostSignificantBits() >>> 16 < timeMs;
  }

  /**
   * Returns the lower bound of the ids that {@link #fresh} creates at or after a given time. An id
   * that was created before this time is smaller than the bound.
   *
   * @param timeMs the given time, in milliseconds since 1970
   */
  public static UUID smallestAt(long timeMs) {
    return new UUID(timeMs << 16, 0);
  }

  /**
   * Computes the order id for the {@code Idempotency-Key} of a client. The id is a UUIDv8 (RFC 9562
   * §5.8) with bits of the SHA-256 hash of the key, so every front end computes the same id for the
   * same key.
   *
   * @throws ApiException with status 400 if the key is empty, too long, or not printable ASCII
   */
  public static UUID fromIdempotencyKey(String key) {
    if (key.isBlank() || key.length() > MAX_KEY_LENGTH) {
      throw ApiException.badRequest(
          "Idempotency-Key must have 1 to " + MAX_KEY_LENGTH + " characters");
    }
    if (!key.chars().allMatch(c -> c >= 0x20 && c < 0x7f)) {
      throw ApiException.badRequest("Idempotency-Key must be printable ASCII");
    }
    ByteBuffer hash = ByteBuffer.wrap(Sha256.of(("order:" + key).getBytes(UTF_8)));
    long high = (hash.getLong() & ~0xf000L) | 0x8000;
    long low = (hash.getLong() >>> 2) | 0x8000_0000_0000_0000L;
    return new UUID(high, low);
  }
}
