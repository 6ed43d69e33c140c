package toystore.internal.stored.journal;

import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborTag;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.RequestKey;
import toystore.protocol.api.Added;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.TicketEvent;

/** A change of one ticket. No entry has a code. */
public sealed interface TicketEntry extends JournalEntry {
  @Override
  RequestKey key();

  long order();

  int unit();

  /** The place of an admission or its undo. A replacement has none. */
  default @Nullable String at() {
    return null;
  }

  /** The name of the client, if it had one. */
  @Nullable String by();

  /** Null unless this entry repeats a change that a restore has dropped. */
  @Nullable Original original();

  /**
   * The record that first made a change. A repetition keeps its time and its code.
   *
   * @param hash the running hash of that record
   * @param wallMs the leader's wall clock at that record
   */
  record Original(String hash, long wallMs) {
    /** The record that first made the change in this one, which may be this record itself. */
    public static Original of(JournalRecord record) {
      Original earlier = record.entry() instanceof TicketEntry entry ? entry.original() : null;
      return earlier == null ? new Original(record.hash(), record.stamp().wallMs()) : earlier;
    }
  }

  @Override
  default int bytes() {
    // The name of a place and that of a client are short.
    return 3 * ByteBudget.FIXED;
  }

  /** The ticket has got in at a pool, of which it took this many places. */
  @CborTag(6)
  record TicketAdmitted(
      RequestKey key,
      long order,
      int unit,
      String at,
      int places,
      @Nullable String by,
      @Added @Nullable Original original)
      implements TicketEntry {
    @Override
    public FeedEvent event(String id, JournalRecord.Stamp stamp) {
      return new FeedEvent(
          id, FeedEvent.TICKET_ADMITTED, new TicketEvent(order, unit, at, places, by, null), null);
    }
  }

  /** The ticket can be admitted at this place again. */
  @CborTag(7)
  record TicketUndone(
      RequestKey key,
      long order,
      int unit,
      String at,
      int places,
      @Nullable String by,
      @Added @Nullable Original original)
      implements TicketEntry {
    @Override
    public FeedEvent event(String id, JournalRecord.Stamp stamp) {
      return new FeedEvent(
          id, FeedEvent.TICKET_UNDONE, new TicketEvent(order, unit, at, places, by, null), null);
    }
  }

  /**
   * The ticket has a new code, which depends on the running hash of this record or its original.
   */
  @CborTag(8)
  record TicketReplaced(
      RequestKey key, long order, int unit, @Nullable String by, @Added @Nullable Original original)
      implements TicketEntry {
    @Override
    public FeedEvent event(String id, JournalRecord.Stamp stamp) {
      return new FeedEvent(
          id, FeedEvent.TICKET_REPLACED, new TicketEvent(order, unit, null, null, by, null), null);
    }
  }
}
