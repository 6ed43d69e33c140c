package toystore.backup;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.TokensChanged;
import toystore.internal.stored.token.EndedTokens;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.stored.token.TokenTable;

/**
 * Finds the secrets of access tokens that were revoked or replaced in any backup, so that a restore
 * does not make them valid again. Each change is matched by the hash of the secret that it ended,
 * and that hash is unique. So the backups of other stores and histories can neither revoke an
 * unrelated token nor add one.
 */
final class TokenHistory {
  private final Map<String, TokenChange> ended = new HashMap<>();
  private TokenTable kept = TokenTable.NONE;
  private TokenTable table = TokenTable.NONE;

  /**
   * Reads the next journal record of the restored backup. Pass all these records before those of
   * any other history.
   */
  void keep(JournalRecord record) {
    add(record);
    kept = table;
  }

  void beginHistory() {
    table = TokenTable.NONE;
  }

  void add(JournalRecord record) {
    if (record.entry() instanceof TokensChanged(var change)) {
      for (StoredToken token : table.tokens()) {
        if (token.name().equals(change.ended()) && token.untilMs() == null) {
          // If two histories have ended the same secret in different ways, revoke the token, and
          // trust neither of the replacement secrets.
          ended.merge(
              token.hash(),
              new TokenChange(change.id(), token.name(), 0, change.added()),
              (one, other) -> one.equals(other) ? one : TokenChange.revoke(one.id(), token.name()));
        }
      }
      table = TokensChanged.after(table, record);
    }
  }

  /**
   * Returns the names of the tokens that are valid in the restored backup, but will have no valid
   * secret after the later changes are applied.
   */
  List<String> revoked() {
    TokenTable left = kept;
    for (int round = 0; round < ended.size(); round++) {
      for (TokenChange change : new EndedTokens(ended).dueIn(left)) {
        left = left.after(change, 0, 0, "");
      }
    }
    return kept.tokens().stream().map(StoredToken::name).filter(not(left::has)).toList();
  }

  /**
   * Writes the revoked and replaced secrets to a file in the data directory, from which the order
   * leader of the restored store applies these changes.
   */
  void save(Path data) throws IOException {
    if (!ended.isEmpty()) {
      DurableFiles.replace(data.resolve(EndedTokens.FILE), Json.toJson(new EndedTokens(ended)));
    }
  }
}
