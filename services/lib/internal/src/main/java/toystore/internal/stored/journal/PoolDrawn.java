package toystore.internal.stored.journal;

import toystore.internal.codec.CborTag;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;

/**
 * A journal entry for a draw: when the pool opened, the checkouts that were already waiting in its
 * queue got their positions at random.
 *
 * @param openings how often the catalog had opened the pool
 */
@CborTag(5)
public record PoolDrawn(Draw draw, long openings) implements JournalEntry {

  @Override
  public FeedEvent event(String id, JournalRecord.Stamp stamp) {
    return new FeedEvent(id, FeedEvent.POOL_DRAWN, draw, null);
  }

  @Override
  public int bytes() {
    return ByteBudget.FIXED + ByteBudget.of(draw.name()) + ByteBudget.of(draw.seed());
  }
}
