package toystore.runtime.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/**
 * An access token of a client, in the form in which the store keeps it. The store keeps only the
 * hash of the token's secret. A secret has 256 random bits, so a brute-force search is infeasible
 * and the hash needs no salt.
 *
 * @param name the name by which operators identify the token
 * @param created the day on which the token was created, as {@code YYYY-MM-DD}
 * @param hash the SHA-256 hash of the secret, in hexadecimal digits
 */
public record AccessToken(String name, TokenRole role, String created, String hash) {
  /** The prefix of every secret. It lets secret scanners recognize a token in a file. */
  private static final String PREFIX = "toystore_";

  private static final int SECRET_BYTES = 32;

  /** Creates the secret of a new token. */
  public static String newSecret() {
    byte[] random = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(random);
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  /** Returns the SHA-256 hash of a secret, in hexadecimal digits. */
  public static String hash(String secret) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK supports SHA-256", e);
    }
  }
}
