package toystore.internal.stored.checkout;

import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.stream.Stream;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RunningHash;

/**
 * Derives the ids of checkouts and of their holds from other values. No formula may change, because
 * stored data depends on each of them.
 */
public final class CheckoutIds {
  private static final long NUMBER_BITS = (1L << 40) - 1;
  private static final long VERSION_BITS = 0xf000;

  private CheckoutIds() {}

  /**
   * Builds the id of a checkout from 88 random bits and the number of the checkout's first journal
   * record. The number is XORed with a mask that is derived from the random bits. The store can
   * compute the record's number from the id, so it needs no index of random ids.
   */
  public static UUID checkout(UUID random, long number) {
    long high = random.getMostSignificantBits();
    return new UUID(
        high,
        (random.getLeastSignificantBits() & ~NUMBER_BITS)
            | ((number ^ mask(random)) & NUMBER_BITS));
  }

  /**
   * Extracts the number of a checkout's first journal record from its id; the reverse of {@link
   * #checkout}.
   */
  public static long number(UUID checkout) {
    return (checkout.getLeastSignificantBits() ^ mask(checkout)) & NUMBER_BITS;
  }

  private static long mask(UUID id) {
    return (id.getMostSignificantBits() * 0x9e3779b97f4a7c15L) >>> 24;
  }

  /** Returns the id of the hold for the line at this index of a basket. */
  public static UUID line(UUID basketHold, int index) {
    return new UUID(
        basketHold.getMostSignificantBits(), basketHold.getLeastSignificantBits() ^ index);
  }

  /** Returns whether {@code hold} is the hold of one of the lines of a basket. */
  public static boolean isLine(UUID hold, UUID basketHold, int lines) {
    return hold.getMostSignificantBits() == basketHold.getMostSignificantBits()
        && Long.compareUnsigned(
                hold.getLeastSignificantBits() ^ basketHold.getLeastSignificantBits(), lines)
            < 0;
  }

  /**
   * Converts the catalog's id of a hold into the hold id that an order of a checkout stores. The
   * result has the UUID version 8. This version marks the order as placed by a journal record, and
   * not by a plain purchase.
   */
  public static UUID inOrder(UUID hold) {
    return withVersion(hold, 8);
  }

  /** Returns whether the order with this hold id was placed by a journal record. */
  public static boolean isFromJournal(UUID holdOfOrder) {
    return holdOfOrder.version() == 8 && holdOfOrder.variant() == 2;
  }

  /**
   * Converts the hold id in an order into the id that the catalog uses; the reverse of {@link
   * #inOrder}.
   */
  public static UUID inCatalog(UUID holdOfOrder) {
    return isFromJournal(holdOfOrder) ? withVersion(holdOfOrder, 7) : holdOfOrder;
  }

  static UUID withVersion(UUID id, int version) {
    return new UUID(
        (id.getMostSignificantBits() & ~VERSION_BITS) | ((long) version << 12),
        id.getLeastSignificantBits());
  }

  /** Derives an id by hashing these texts in this order. */
  public static UUID of(String... texts) {
    return digest(out -> Stream.of(texts).forEach(out::text));
  }

  /** Derives an id by hashing the encoding of a value. */
  public static UUID digest(CborValue value) {
    ByteBuffer hash =
        ByteBuffer.wrap(
            new RunningHash()
                .next(RunningHash.initial(), ByteBuffer.wrap(CborWriter.bytes(value))));
    return new UUID(hash.getLong(), hash.getLong());
  }
}
