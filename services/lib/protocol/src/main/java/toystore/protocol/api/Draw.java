package toystore.protocol.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.function.Function;

/**
 * The lottery that takes place when the sale of a pool opens. It puts the checkouts that were
 * already waiting in the pool's queue into a random sequence.
 *
 * @param name the name of the pool
 * @param seed the random seed of the draw: 32 bytes as lower-case hexadecimal digits
 * @param entries the number of checkouts that took part in the draw
 */
public record Draw(String name, String seed, int entries) implements FeedEvent.Data {

  /**
   * Returns the lot of a checkout, which is the value that decides the checkout's position in the
   * draw. The lot is the SHA-256 hash of the text {@code seed + ":" + checkoutId}. The draw sorts
   * the checkouts by their lots in ascending order, comparing unsigned bytes.
   */
  public byte[] lot(String checkoutId) {
    return lots().apply(checkoutId);
  }

  /**
   * Returns a function that computes {@link #lot} for many checkouts. It hashes the seed only once,
   * which saves half of the work.
   */
  public Function<String, byte[]> lots() {
    MessageDigest seeded = sha256();
    seeded.update((seed + ":").getBytes(UTF_8));
    return id -> {
      try {
        return ((MessageDigest) seeded.clone()).digest(id.getBytes(UTF_8));
      } catch (CloneNotSupportedException e) {
        throw new IllegalStateException("this provider of SHA-256 cannot copy a digest", e);
      }
    };
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
