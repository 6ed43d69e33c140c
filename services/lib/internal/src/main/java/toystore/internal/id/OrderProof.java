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
 * An order number together with the proof that identifies the order. The number alone can be
 * ambiguous, because a restore gives the numbers of lost orders to new orders.
 *
 * <p>The proof is a digest of the id of the order's hold. Each sale has a new hold id with random
 * bits, even a sale that repeats a lost sale with the same key. The store keeps the digest when it
 * archives the order. The digest reveals nothing about a key or a checkout. The formula must not
 * change, because stored data and clients depend on it.
 */
public record OrderProof(long order, String text) implements CborRecord {
  /**
   * The placeholder that a front end sends to a replica as the proof, if a client reads an order's
   * tickets without giving a proof. Null cannot serve for this, because a front end of release
   * 2.0.0 sends null even if the client has given a proof.
   */
  public static final String NONE = "none";

  /**
   * The HTTP status with which the store refuses a write to an order because the request lacks a
   * proof. The proof is required if the order's number may earlier have belonged to another order,
   * which was lost.
   */
  public static final int MISSING = 428;

  /**
   * Parses the proof that a client has sent for an order.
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

  /** Returns the proof of the order that has this hold id. */
  public static String ofHold(UUID hold) {
    return ofDigest(digestOfHold(hold));
  }

  public static String ofDigest(long holdDigest) {
    return HexFormat.of().toHexDigits(holdDigest);
  }

  /** Returns the first 64 bits of a SHA-256 hash of the hold id. */
  public static long digestOfHold(UUID hold) {
    ByteBuffer id = ByteBuffer.wrap(CborWriter.bytes(out -> out.id(hold)));
    return ByteBuffer.wrap(new RunningHash().next(RunningHash.initial(), id)).getLong();
  }
}
