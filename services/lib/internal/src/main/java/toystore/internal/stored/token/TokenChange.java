package toystore.internal.stored.token;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A change of the access tokens: it invalidates all tokens with a given name, adds tokens, or does
 * both. The order log applies each id only once, so a repeated change never brings back a token
 * that was revoked in between.
 *
 * @param ended the name of the tokens to invalidate, or null
 * @param overlapMs how long these tokens stay valid after the change
 */
public record TokenChange(
    UUID id, @Nullable String ended, long overlapMs, List<StoredToken> added) {
  public TokenChange {
    added = List.copyOf(added);
  }

  public static TokenChange revoke(UUID id, String name) {
    return new TokenChange(id, name, 0, List.of());
  }
}
