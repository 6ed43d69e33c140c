package toystore.runtime.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/**
 * An access token of a client, as the store keeps it. The store does not keep the secret, only its
 * hash. A secret has 256 random bits, so nobody can find it by trying, and the hash needs no salt.
 *
 * @param name identifies the token for its operator
 * @param created the day on which the token was created, as {@code YYYY-MM-DD}
 * @param hash the SHA-256 hash of the secret, in hexadecimal digits
 */
public record AccessToken(String name, TokenRole role, String created, String hash) {
  /** Programs that search files for secrets recognize a token by its beginning. */
  private static final String PREFIX = "toystore_";

  private static final int SECRET_BYTES = 32;

  /** Creates the secret of a new token. */
  public static String newSecret() {
    byte[] random = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(random);
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  /** The hash of a secret. */
  public static String hash(String secret) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK supports SHA-256", e);
    }
  }
}
