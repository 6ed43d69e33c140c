package toystore.protocol.token;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import toystore.tls.AccessToken;
import toystore.tls.TokenRole;

/**
 * An {@link AccessToken} in the order log.
 *
 * @param untilMs when the overlap of a replaced token ends, on the wall clock of the order leader
 */
public record StoredToken(
    String name, String role, String created, String hash, @Nullable Long untilMs) {
  public StoredToken {
    var _ = role(role);
  }

  public static StoredToken of(AccessToken token) {
    return new StoredToken(token.name(), token.role().word(), token.created(), token.hash(), null);
  }

  private static TokenRole role(String word) {
    return TokenRole.valueOf(word.toUpperCase(Locale.ROOT));
  }

  public AccessToken token() {
    return new AccessToken(name, role(role), created, hash);
  }

  boolean isValidAt(long wallMs) {
    return untilMs == null || wallMs < untilMs;
  }

  StoredToken endingBy(long wallMs) {
    return isValidAt(wallMs) ? new StoredToken(name, role, created, hash, wallMs) : this;
  }
}
