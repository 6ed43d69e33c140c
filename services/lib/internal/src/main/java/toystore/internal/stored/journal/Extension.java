package toystore.internal.stored.journal;

import java.util.function.LongFunction;
import toystore.internal.codec.CborTag;
import toystore.internal.stored.checkout.RequestKey;

/**
 * A journal entry that extends the reservation of a checkout. It stores the new deadline, but no
 * copy of the checkout. A checkout can be large, and a small request must not add that much data to
 * the journal.
 *
 * @param checkout the number of the checkout's first record
 * @param base the number of the newest record that contains the whole checkout
 * @param count the number of extensions since the record {@code base}, including this extension
 * @param longer whether this extension has moved the deadline to a later time
 */
@CborTag(1)
public record Extension(
    RequestKey key, long checkout, long base, int count, long deadlineMs, boolean longer)
    implements JournalEntry {
  /**
   * Returns this extension as an entry that contains the whole checkout.
   *
   * @param earlier returns the entry of an earlier record, given its number
   */
  public CheckoutEntry whole(LongFunction<JournalEntry> earlier) {
    CheckoutEntry before = (CheckoutEntry) earlier.apply(base);
    return new CheckoutEntry.Extended(key, before.checkout().until(deadlineMs));
  }

  @Override
  public JournalEntry inFeed(LongFunction<JournalEntry> earlier) {
    return longer ? whole(earlier) : this;
  }
}
