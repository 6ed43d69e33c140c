package toystore.order.feed;

import org.jspecify.annotations.Nullable;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.JournalRecord;

/** Which events a reader of the feed gets. Both views have the same places. */
public enum FeedView {
  PLAIN,
  /** Also the queues and their draws, and the time of each event. */
  FULL;

  /** The event for an entry, without its time, or null if this view has none. */
  @Nullable FeedEvent event(JournalEntry entry, String id, JournalRecord.Stamp stamp) {
    return this == FULL ? entry.fullEvent(id, stamp) : entry.event(id, stamp);
  }
}
