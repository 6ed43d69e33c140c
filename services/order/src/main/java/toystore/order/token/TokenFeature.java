package toystore.order.token;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.KeyIds;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.TokensChanged;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.stored.token.TokenTable;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalWriter;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLogCommand;

/**
 * Keeps the access tokens in one order replica. It writes each change of the tokens to the journal,
 * and derives the current tokens from these records.
 */
public final class TokenFeature implements OrderFeature {
  /** The name of the journal's list of all records that change tokens. */
  private static final UUID CHANGES = CheckoutIds.of("tokens");

  private final JournalBook journal;
  private final Set<String> names = ConcurrentHashMap.newKeySet();
  private volatile TokenTable table = TokenTable.NONE;

  public TokenFeature(Journal journal) {
    this.journal = journal.forLog();
    for (long number : this.journal.list(CHANGES, -1, Integer.MAX_VALUE)) {
      add(requireNonNull(this.journal.record(number)));
    }
  }

  /** Returns the tokens as of the newest journal record. */
  public TokenTable table() {
    return table;
  }

  /**
   * Returns whether any token has ever had this name. A name must not be reused, because the store
   * still remembers the idempotency keys that were used under it.
   */
  boolean wasNameUsed(String name) {
    return names.contains(name);
  }

  @Override
  public List<?> apply(OrderLogCommand.ToJournal command, JournalWriter writer) {
    if (command instanceof OrderLogCommand.ChangeTokens tokens) {
      for (TokenChange change : tokens.changes()) {
        if (journal.byKey(change.id()) == null) {
          writer.append(new TokensChanged(change));
        }
      }
    }

    return List.of();
  }

  /**
   * Forbids a new order whose id is derived from an idempotency key alone, without the client's
   * name. This rule applies once the journal has its first record about tokens. From that record
   * on, the store separates the keys by client; see {@link ClientKeys}.
   */
  @Override
  public boolean forbids(UUID orderId, long number) {
    return KeyIds.isShared(orderId) && number >= table.ordersBefore();
  }

  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
    if (record.entry() instanceof TokensChanged) {
      lists.add(CHANGES);
    }
  }

  @Override
  public void add(JournalRecord record) {
    if (record.entry() instanceof TokensChanged(var change)) {
      change.added().forEach(token -> names.add(token.name()));
    }
    table = TokensChanged.after(table, record);
  }
}
