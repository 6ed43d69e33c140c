package toystore.internal.stored.token;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The access tokens that result from the journal's records about tokens. The first of these records
 * is the <i>takeover</i>, which copies the tokens from the hosts' files into the journal
 * (docs/internals/design/node.md#tokens).
 *
 * @param ordersBefore the number of orders before the takeover
 * @param recordHash the running hash of the last record about tokens; empty before the takeover
 */
public record TokenTable(long ordersBefore, String recordHash, List<StoredToken> tokens) {
  public static final TokenTable NONE = new TokenTable(Long.MAX_VALUE, "", List.of());

  public boolean takenOver() {
    return !recordHash.isEmpty();
  }

  /**
   * Returns the table after one more record about tokens.
   *
   * @param orders the number of orders before the record
   */
  public TokenTable after(TokenChange change, long wallMs, long orders, String hash) {
    Map<String, StoredToken> byHash = new LinkedHashMap<>();
    for (StoredToken token : tokens) {
      byHash.put(
          token.hash(),
          token.name().equals(change.ended())
              ? token.endingBy(wallMs + change.overlapMs())
              : token);
    }
    change.added().forEach(token -> byHash.putIfAbsent(token.hash(), token));
    return new TokenTable(Math.min(ordersBefore, orders), hash, List.copyOf(byHash.values()))
        .at(wallMs);
  }

  /** Returns this table without the replaced tokens that have expired by this wall-clock time. */
  public TokenTable at(long wallMs) {
    return new TokenTable(
        ordersBefore, recordHash, tokens.stream().filter(t -> t.isValidAt(wallMs)).toList());
  }

  public boolean has(String name) {
    return tokens.stream().anyMatch(token -> token.name().equals(name));
  }

  /** Returns a version tag for this table. Tables with the same tag have the same tokens. */
  public String tag() {
    return recordHash + "-" + tokens.size();
  }
}
