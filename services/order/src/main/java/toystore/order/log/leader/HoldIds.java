package toystore.order.log.leader;

import java.io.IOException;
import java.util.UUID;
import toystore.internal.time.Deadline;

/**
 * Creates the ids of holds. Each id contains an estimate of the <i>catalog time</i>, which is the
 * log time of the catalog's Raft log. The catalog remembers a hold for a while after the hold was
 * used or released. It uses the time in the id to decide when it may forget the hold.
 */
public interface HoldIds {
  /** Asks the catalog for the catalog time, unless this object can already estimate it. */
  void learnCatalogTime(Deadline deadline) throws IOException;

  /** Returns a new hold id. Call {@link #learnCatalogTime} first. */
  UUID newHoldId();

  /** Updates the estimate with a catalog time that the catalog has reported. */
  void observeCatalogTime(long logTimeMs);
}
