package toystore.internal.codec;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The running hash of the rows of a log: a hash for each row, which also depends on all earlier
 * rows. The hash of a row is the first 16 bytes of SHA-256 over the hash of the previous row and
 * the bytes of the row. A changed row therefore changes every later hash, and two logs with the
 * same last hash contain the same rows. The running hash detects damage that H2 cannot detect,
 * because the pages of H2 have no checksum of their content.
 *
 * <p>Not thread-safe.
 */
public final class RunningHash {
  /** The length of one hash in bytes, which is enough to detect accidental damage. */
  public static final int BYTES = 16;

  /** The hash of an empty log, in hex. */
  public static final String START = "00".repeat(BYTES);

  private final MessageDigest digest = Sha256.newDigest();

  /** Returns the value that the first row uses as its previous hash. */
  public static byte[] initial() {
    return new byte[BYTES];
  }

  /**
   * Computes the hash of a row.
   *
   * @param previous the hash of the previous row
   * @param row a buffer whose bytes from position to limit are the row
   */
  public byte[] next(byte[] previous, ByteBuffer row) {
    digest.update(previous);
    digest.update(row);
    return Arrays.copyOf(digest.digest(), BYTES);
  }

  public static String hex(byte[] hash) {
    return HexFormat.of().formatHex(hash);
  }
}
