package toystore.sales.order.feed;

import org.jspecify.annotations.Nullable;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.JournalRecord;

/** Which events a reader of the feed gets. All views have the same places. */
public enum FeedView {
  PLAIN,
  /** Also the queues and their draws, and the time of each event. */
  FULL,
  /** Also tickets, refunds of amounts, and each kind of event that a later release adds. */
  ALL;

  /** The event for an entry, without its time, or null if this view has none. */
  @Nullable FeedEvent event(JournalEntry entry, String id, JournalRecord.Stamp stamp) {
    return switch (this) {
      case PLAIN -> entry.event(id, stamp);
      case FULL -> entry.fullEvent(id, stamp);
      case ALL -> entry.anyEvent(id, stamp);
    };
  }
}
