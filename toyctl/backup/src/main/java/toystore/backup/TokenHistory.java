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
 * does not make them valid again.
 *
 * <p>Each revocation or replacement is stored under the hash of the old secret, which is unique.
 * The restored store repeats the change only if it has a valid token with exactly that secret. So a
 * backup of another store or history can neither revoke an unrelated token nor add a token.
 */
final class TokenHistory {
  private final Map<String, TokenChange> ended = new HashMap<>();
  private TokenTable kept = TokenTable.NONE;
  private TokenTable table = TokenTable.NONE;

  /**
   * Processes the next journal record of the backup that is being restored. Pass all records of
   * that backup to this method before passing the records of any other backup to {@link #add}.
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
          // If two backups disagree about how the same secret was revoked or replaced, revoke the
          // token. Neither backup's replacement secret then becomes valid.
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
