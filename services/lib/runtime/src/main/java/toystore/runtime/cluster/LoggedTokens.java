package toystore.runtime.cluster;

import java.util.List;
import java.util.Locale;
import java.util.UUID;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.runtime.authority.AccessToken;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.authority.TokenRole;

/**
 * Converts access tokens to and from the form in which the Raft log of the order replicas stores
 * them.
 */
public final class LoggedTokens {
  private LoggedTokens() {}

  public static StoredToken stored(AccessToken token) {
    return new StoredToken(token.name(), token.role().word(), token.created(), token.hash(), null);
  }

  public static AccessToken token(StoredToken token) {
    return new AccessToken(token.name(), role(token), token.created(), token.hash());
  }

  public static TokenRole role(StoredToken token) {
    return TokenRole.valueOf(token.role().toUpperCase(Locale.ROOT));
  }

  public static TokenChange create(UUID id, AccessToken token) {
    return new TokenChange(id, null, 0, List.of(stored(token)));
  }

  public static TokenChange change(TokenFile.Change change) {
    AccessToken created = change.created();
    return created == null
        ? TokenChange.revoke(change.id(), change.name())
        : create(change.id(), created);
  }
}
