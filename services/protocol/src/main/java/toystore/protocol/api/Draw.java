package toystore.protocol.api;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The draw that has ordered the checkouts which waited for the opening of a pool.
 *
 * @param seed 32 random bytes in lower-case hex
 * @param entries the number of these checkouts
 */
public record Draw(String name, String seed, int entries) {

  /** The SHA-256 of {@code SEED:ID}. Checkouts are ordered by it, as unsigned bytes. */
  public byte[] lot(String checkoutId) {
    try {
      return MessageDigest.getInstance("SHA-256")
          .digest((seed + ":" + checkoutId).getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
