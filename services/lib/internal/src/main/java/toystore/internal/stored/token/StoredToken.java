package toystore.internal.stored.token;

import org.jspecify.annotations.Nullable;

/**
 * An access token as the order log stores it.
 *
 * @param untilMs null unless the token was replaced. A replaced token stays valid until this time
 *     on the wall clock of the order leader
 */
public record StoredToken(
    String name, String role, String created, String hash, @Nullable Long untilMs) {
  public StoredToken {
    if (!role.matches("read|buy|door|sell|operate")) {
      throw new IllegalArgumentException("a token has an unknown role");
    }
  }

  boolean isValidAt(long wallMs) {
    return untilMs == null || wallMs < untilMs;
  }

  StoredToken endingBy(long wallMs) {
    return isValidAt(wallMs) ? new StoredToken(name, role, created, hash, wallMs) : this;
  }
}
