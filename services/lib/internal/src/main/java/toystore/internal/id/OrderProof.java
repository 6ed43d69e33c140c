package toystore.internal.id;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;

/**
 * Says which order a request means, because a restore gives the numbers of lost orders to new ones.
 *
 * <p>The text is a digest of the order's hold. Each sale has a new hold with random bits, also one
 * that repeats a lost sale with the same key. An archived order keeps this digest, and it tells
 * nothing about a key or a checkout. Stored data and clients depend on the formula.
 */
public record OrderProof(long order, String text) implements CborRecord {
  /** What a front end passes on for a read whose client has sent no proof. */
  public static final String NONE = "none";

  /** The status of a write that lacks its proof, although a lost order may have had its number. */
  public static final int MISSING = 428;

  /**
   * The proof that a client has sent for an order.
   *
   * @throws ApiException with status 400 if the text cannot be a proof
   */
  public static OrderProof parse(long order, String text) {
    if (!text.matches("[0-9a-f]{16}")) {
      throw ApiException.badRequest(
          ApiPaths.ORDER_PROOF
              + " must be one proof as the store gave it: 16 characters from 0-9 and a-f");
    }
    return new OrderProof(order, text);
  }

  /** The text for the order that names this hold. */
  public static String ofHold(UUID hold) {
    return ofDigest(digestOfHold(hold));
  }

  public static String ofDigest(long holdDigest) {
    return HexFormat.of().toHexDigits(holdDigest);
  }

  /** The first 64 bits of a SHA-256 hash. */
  public static long digestOfHold(UUID hold) {
    ByteBuffer id = ByteBuffer.wrap(CborWriter.bytes(out -> out.id(hold)));
    return ByteBuffer.wrap(new RunningHash().next(RunningHash.initial(), id)).getLong();
  }
}
