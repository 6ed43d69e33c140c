package toystore.protocol.token;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.tls.AccessToken;
import toystore.tls.TokenFile;

/**
 * Ends all tokens with a name, adds tokens, or both. The log applies each id once, so a repeated
 * change never brings back a token that was revoked in between.
 *
 * @param ended the name of the tokens that end
 * @param overlapMs how long these tokens stay valid
 */
public record TokenChange(
    UUID id, @Nullable String ended, long overlapMs, List<StoredToken> added) {
  public TokenChange {
    added = List.copyOf(added);
  }

  public static TokenChange create(UUID id, AccessToken token) {
    return new TokenChange(id, null, 0, List.of(StoredToken.of(token)));
  }

  public static TokenChange revoke(UUID id, String name) {
    return new TokenChange(id, name, 0, List.of());
  }

  public static TokenChange of(TokenFile.Change change) {
    AccessToken created = change.created();
    return created == null ? revoke(change.id(), change.name()) : create(change.id(), created);
  }
}
