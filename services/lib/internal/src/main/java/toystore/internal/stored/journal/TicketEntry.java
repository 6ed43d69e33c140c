package toystore.internal.stored.journal;

import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborTag;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.RequestKey;
import toystore.protocol.api.Added;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.TicketEvent;

/** A journal entry for a change of one ticket. The entries never contain the ticket's code. */
public sealed interface TicketEntry extends JournalEntry {
  @Override
  RequestKey key();

  long order();

  int unit();

  /**
   * Returns the door of an admission or of its undo. Returns null for the replacement of a code.
   */
  default @Nullable String at() {
    return null;
  }

  /** Returns the name of the client that made the change, or null if the client had no name. */
  @Nullable String by();

  /**
   * Returns the record that first made this change, if this entry repeats it after a restore. The
   * leader repeats the changes of tickets that a restore has dropped. Returns null for a new
   * change.
   */
  @Nullable Original original();

  /**
   * Identifies the record that first made a change. When the leader repeats the change after a
   * restore, it takes the time from {@code wallMs}. If the change replaced the ticket's code, the
   * new code is derived from {@code hash}. So the repeated change has the same time and gives the
   * same code as the original change.
   *
   * @param hash the running hash of that record
   * @param wallMs the time of that record on the leader's wall clock
   */
  record Original(String hash, long wallMs) {
    /**
     * Identifies the record that first made the change in {@code record}. That is {@code record}
     * itself, unless it repeats a change that a restore has dropped.
     */
    public static Original of(JournalRecord record) {
      Original earlier = record.entry() instanceof TicketEntry entry ? entry.original() : null;
      return earlier == null ? new Original(record.hash(), record.stamp().wallMs()) : earlier;
    }
  }

  @Override
  default int bytes() {
    // A fixed size is enough, because the names of a door and of a client are short.
    return 3 * ByteBudget.FIXED;
  }

  /**
   * The ticket was admitted at the door of the pool {@code at}. {@code places} is the number of
   * units that the ticket took from that pool, and so the number of people that it admits.
   */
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

  /** An admission was undone, so the ticket can be admitted at this door again. */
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
   * The ticket's code was replaced. The new code is derived from the running hash of this record,
   * or from the hash in {@code original} if that is set.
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
