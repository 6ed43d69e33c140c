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
 * The secrets that the backups know as revoked or replaced. A restore writes them into the data
 * directory, and the order leader repeats these changes (docs/internals/design/node.md#tokens).
 *
 * <p>The file is {@code ended-tokens.json}. The leader ends these secrets before it answers a poll,
 * and without an overlap.
 *
 * @param byHash the change that has ended each secret, by the hash of that secret
 */
public record EndedTokens(Map<String, TokenChange> byHash) {
  /** The name of the file in the data directory. */
  public static final String FILE = "ended-tokens.json";

  public static final EndedTokens NONE = new EndedTokens(Map.of());

  /** Reads the file, which most stores do not have. */
  public static EndedTokens read(Path file) throws IOException {
    return Files.exists(file)
        ? Json.fromJson(BoundedInput.NOTE.bytes(file), EndedTokens.class)
        : NONE;
  }

  /** The changes that this table still lacks. The secrets that they add may have ended too. */
  public List<TokenChange> dueIn(TokenTable table) {
    return table.tokens().stream()
        .filter(token -> token.untilMs() == null)
        .map(token -> byHash.get(token.hash()))
        .filter(Objects::nonNull)
        .toList();
  }
}
