package toystore.protocol.journal;

import toystore.protocol.checkout.ByteBudget;
import toystore.protocol.checkout.RequestKey;
import toystore.protocol.token.TokenChange;
import toystore.protocol.token.TokenTable;

/** The access tokens have changed. */
public record TokensChanged(TokenChange change) implements JournalEntry {
  /** The tokens after any record. */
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
