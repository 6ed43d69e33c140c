package toystore.catalog.hold;

import java.util.UUID;

/**
 * The sort key of an ended hold: first the index of the log entry that ended the hold, then the id
 * of the hold.
 */
public record EndedHoldKey(long logIndex, UUID holdId) {
  private static final UUID SMALLEST_ID = new UUID(0, 0);

  /** The smallest possible key of a hold that was ended by a log entry after this index. */
  public static EndedHoldKey after(long logIndex) {
    return new EndedHoldKey(logIndex + 1, SMALLEST_ID);
  }

  public static EndedHoldKey of(EndedHold hold) {
    return new EndedHoldKey(hold.logIndex(), hold.holdId());
  }
}
