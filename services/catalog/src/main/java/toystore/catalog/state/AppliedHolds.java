package toystore.catalog.state;

import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.HoldRow;
import toystore.internal.message.HoldStatus;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;

/**
 * Reads the holds of a {@link CatalogState} under its lock, so that no read sees a half-applied
 * entry of the Raft log. A hold is <em>open</em> until it ends, when it is settled (sold or
 * reserved) or released.
 */
public final class AppliedHolds {
  private final Object lock;
  private final CatalogStateMachine state;

  AppliedHolds(Object lock, CatalogStateMachine state) {
    this.lock = lock;
    this.state = state;
  }

  /**
   * Returns at most {@code limit} open holds that were made before a time of the Raft log's clock,
   * oldest first.
   */
  public List<Hold.InDoubt> doubtful(long beforeMs, int limit) {
    synchronized (lock) {
      return state.openHolds().stream()
          .filter(hold -> hold.heldAtMs() < beforeMs)
          .sorted(Comparator.comparingLong(HoldRow::heldAtMs))
          .limit(limit)
          .map(HoldRow::inDoubt)
          .toList();
    }
  }

  /**
   * Returns the refusals that these requests for holds would get if they were applied now. Changes
   * nothing. Returns null if the requests need an entry in the Raft log. This is so if any hold
   * would be granted, or if the catalog was just restored and has not applied a command since.
   */
  public CatalogCommand.@Nullable Result refusals(List<Hold> holds) {
    synchronized (lock) {
      return state.isJustRestored() ? null : state.refusals(holds);
    }
  }

  /**
   * Returns the refusals that these baskets would get if they were applied now. Changes nothing.
   *
   * <p>Returns null if the requests need an entry in the Raft log. This is so if any basket would
   * be held, or if the catalog was just restored and has not applied a command since. It is also so
   * if the stock is not in step with the journal: {@code moves} contains stock changes, or it
   * reports a journal length other than the number of records that the catalog has applied.
   */
  public CatalogCommand.@Nullable Result refusals(StockMove.Page moves, List<BasketHold> baskets) {
    synchronized (lock) {
      return state.isJustRestored() ? null : state.refusals(moves, baskets);
    }
  }

  /** The state of the hold with this id. */
  public HoldStatus status(UUID holdId) {
    synchronized (lock) {
      if (state.isOpen(holdId)) {
        return new HoldStatus(holdId, HoldStatus.State.OPEN, null);
      }
    }
    EndedHold ended = state.endedHolds().find(holdId);
    return ended == null
        ? new HoldStatus(holdId, HoldStatus.State.UNKNOWN, null)
        : new HoldStatus(
            holdId,
            ended.settled() ? HoldStatus.State.SETTLED : HoldStatus.State.RELEASED,
            ended.logIndex());
  }

  public int openCount() {
    synchronized (lock) {
      return state.openHolds().size();
    }
  }

  /**
   * Returns those of the given sales whose hold has not ended. Leaves out the orders that come from
   * a journal record, such as the confirm of a checkout. The catalog counts their units as sold
   * when it applies that record.
   */
  public List<OrdersSince.Sale> notEnded(List<OrdersSince.Sale> sales) {
    synchronized (lock) {
      return sales.stream()
          .filter(
              sale -> !CheckoutIds.isFromJournal(sale.holdId()) && !state.hasEnded(sale.holdId()))
          .toList();
    }
  }
}
