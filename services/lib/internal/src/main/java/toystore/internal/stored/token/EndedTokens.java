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
 * The secrets of access tokens that were revoked or replaced according to the backups. A restore
 * could make such a secret valid again. So it writes these secrets into a file in the data
 * directory, and the order leader repeats the changes that ended them
 * (docs/internals/design/node.md#tokens).
 *
 * <p>The leader ends these secrets before it answers any front end's poll for the tokens. They end
 * at once, without the grace period that a replaced token usually has.
 *
 * @param byHash the change that has ended each secret, by the hash of that secret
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
   * Returns the changes that must be repeated, because they end secrets that are still valid in the
   * table. A change can add a replacement secret that has ended too, so further changes may be due
   * afterwards.
   */
  public List<TokenChange> dueIn(TokenTable table) {
    return table.tokens().stream()
        .filter(token -> token.untilMs() == null)
        .map(token -> byHash.get(token.hash()))
        .filter(Objects::nonNull)
        .toList();
  }
}
