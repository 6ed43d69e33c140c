package toystore.internal.stored.token;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import toystore.db.log.files.BoundedInput;
import toystore.internal.codec.Json;

/**
 * The secrets of access tokens that were revoked or replaced according to the backups. Restoring an
 * older state could make such a secret valid again. To prevent that, the restore writes the hashes
 * of these secrets into a file in the data directory. The order leader then repeats the changes
 * that revoked or replaced them (docs/internals/design/node.md#tokens).
 *
 * <p>The leader does this before it answers any front end's poll for the tokens. The secrets become
 * invalid at once, without the grace period that a replaced token usually has.
 *
 * @param byHash the change that has revoked or replaced each secret, by the hash of that secret
 */
public record EndedTokens(Map<String, TokenChange> byHash) {
  /** The name of the file in the data directory. */
  public static final String FILE = "ended-tokens.json";

  public static final EndedTokens NONE = new EndedTokens(Map.of());

  /** Reads the file. Returns {@link #NONE} if it does not exist, as in most stores. */
  public static EndedTokens read(Path file) throws IOException {
    return Files.exists(file)
        ? Json.fromJson(BoundedInput.NOTE.bytes(file), EndedTokens.class)
        : NONE;
  }

  /**
   * Returns the changes that must be repeated, because they revoke or replace secrets that are
   * still valid in the table. Repeating a replacement adds a new secret, which may itself have been
   * revoked or replaced later. So after these changes are applied, this method can return further
   * changes.
   */
  public List<TokenChange> dueIn(TokenTable table) {
    return table.tokens().stream()
        .filter(token -> token.untilMs() == null)
        .map(token -> byHash.get(token.hash()))
        .filter(Objects::nonNull)
        .toList();
  }
}
