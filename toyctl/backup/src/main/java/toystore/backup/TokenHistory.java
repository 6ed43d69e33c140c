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
 * Finds the secrets that a restore must not bring back. The hash of a secret is unique, so the
 * backups of other stores and histories can neither end a valid token nor add one.
 */
final class TokenHistory {
  private final Map<String, TokenChange> ended = new HashMap<>();
  private TokenTable kept = TokenTable.NONE;
  private TokenTable table = TokenTable.NONE;

  /** Takes the next record of the restored journal, which comes before all other histories. */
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
          // If two histories have given a secret different ends, neither successor is trusted.
          ended.merge(
              token.hash(),
              new TokenChange(change.id(), token.name(), 0, change.added()),
              (one, other) -> one.equals(other) ? one : TokenChange.revoke(one.id(), token.name()));
        }
      }
      table = TokensChanged.after(table, record);
    }
  }

  /** The names that have a valid secret at the restored moment, and will have none. */
  List<String> revoked() {
    TokenTable left = kept;
    for (int round = 0; round < ended.size(); round++) {
      for (TokenChange change : new EndedTokens(ended).dueIn(left)) {
        left = left.after(change, 0, 0, "");
      }
    }
    return kept.tokens().stream().map(StoredToken::name).filter(not(left::has)).toList();
  }

  /** Leaves the ended secrets for the order leader of the restored store. */
  void save(Path data) throws IOException {
    if (!ended.isEmpty()) {
      DurableFiles.replace(data.resolve(EndedTokens.FILE), Json.toJson(new EndedTokens(ended)));
    }
  }
}
