package toystore.internal.stored.journal;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.UUID;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborTag;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.checkout.StockMove;
import toystore.protocol.api.FeedEvent;

/**
 * The content of a journal record: the change that has happened, and its effects on the stock and
 * on the feed. An entry that has a {@link CborTag} is encoded with the fields of its declaration.
 * An entry without a tag is mapped to the fixed fields of {@link StoredRecord}.
 *
 * <p>To add a kind of entry:
 *
 * <ol>
 *   <li>Declare a record with the next free {@code @CborTag} in {@code
 *       toystore.internal.stored.journal}, and permit it in {@code JournalEntry}. Override {@code
 *       key}, {@code move}, {@code event} or {@code bytes} if it has a key, moves stock, appears in
 *       the feed or contains texts. Backups contain the names of the record and its fields, so
 *       these names must never change.
 *   <li>Append it in the rules of your feature, with {@code JournalWriter.append}. Require a new
 *       feature level before you propose the command that causes it.
 * </ol>
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
public sealed interface JournalEntry
    permits JournalEntry.Begun,
        JournalEntry.Restored,
        JournalEntry.LevelRaised,
        CheckoutEntry,
        OrderCancelled,
        ExtensionNoted,
        Extension,
        PoolDrawn,
        PoolCalledOff,
        PaidOut,
        TokensChanged,
        TicketSecret,
        TicketEntry,
        WentBack {
  /**
   * Returns the key of the request that caused this entry, or null if repetitions of that request
   * need not be recognised by a key.
   */
  default @Nullable RequestKey key() {
    return null;
  }

  /**
   * Returns the change of stock that this entry causes.
   *
   * @param orders the number of orders before this entry
   */
  default StockMove move(long orders) {
    return new StockMove(StockMove.Way.NONE, null, orders, List.of(), null, null);
  }

  /** Returns the id of the order that this entry places for the line with this hold. */
  default UUID orderId(UUID hold) {
    return hold;
  }

  /**
   * Returns the entry on which the feed calls {@link #event}. This is usually the entry itself. An
   * entry that stores only a difference can return a complete entry instead.
   *
   * @param earlier returns the entry of an earlier record, given its number
   */
  default JournalEntry inFeed(LongFunction<JournalEntry> earlier) {
    return this;
  }

  /**
   * Returns the feed's event for this entry, with the given id and without a time. Returns null if
   * the entry has no event. An {@link OrderCancelled} also returns null: its event depends on other
   * entries, so the feed builds that event itself.
   */
  default @Nullable FeedEvent event(String id, JournalRecord.Stamp stamp) {
    return null;
  }

  /**
   * Returns whether a restore has added this entry. All entries that one restore adds have the same
   * Raft index.
   */
  default boolean fromRestore() {
    return false;
  }

  /** Returns the size of this entry for a {@link ByteBudget}. */
  default int bytes() {
    return ByteBudget.FIXED;
  }

  /**
   * Marks the start of a history of the store. This is the first record of the journal, and the
   * store writes it once all replicas support checkouts. The store writes another such record
   * whenever it begins to run after a restore.
   */
  record Begun() implements JournalEntry {}

  /** The store was restored. Changes after the previous record may have been lost. */
  record Restored() implements JournalEntry {
    @Override
    public boolean fromRestore() {
      return true;
    }
  }

  /**
   * The store has risen to this {@link FeatureLevel}, which all replicas support. Only levels above
   * {@link FeatureLevel#CHECKOUTS} are recorded in this way.
   */
  @CborTag(0)
  record LevelRaised(int level) implements JournalEntry {}
}
