package toystore.internal.stored.journal;

import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.stored.token.TokenTable;

/** A journal entry for a change of the access tokens. */
public record TokensChanged(TokenChange change) implements JournalEntry {
  /**
   * Applies a record to a table of tokens. Returns the table unchanged if the record is of another
   * kind.
   */
  public static TokenTable after(TokenTable before, JournalRecord record) {
    return record.entry() instanceof TokensChanged made
        ? before.after(made.change(), record.stamp().wallMs(), record.orders(), record.hash())
        : before;
  }

  @Override
  public RequestKey key() {
    return new RequestKey(change.id(), change.id());
  }

  @Override
  public int bytes() {
    return ByteBudget.FIXED * (1 + change.added().size());
  }
}
