package toystore.catalog;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.step.BasketHold;

/**
 * Applies the moves of the journal to the stock, together with the holds of baskets that arrive
 * with them. The pages of moves also tell the catalog the feature level. Thread-safe.
 */
final class JournalFollower {
  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogCommits commits;
  private final AccountedOrders accounted;
  private final SaleClock clock;
  private final AtomicInteger toldLevel = new AtomicInteger(FeatureLevel.BASE);

  /**
   * Lets one change of the journal's cursor or one late publication run at a time. So whoever has
   * the lock and has published knows that readers see all moves up to the cursor.
   */
  private final ReentrantLock following = new ReentrantLock();

  JournalFollower(
      CatalogState state,
      CatalogProposer proposer,
      CatalogCommits commits,
      AccountedOrders accounted,
      SaleClock clock) {
    this.state = state;
    this.proposer = proposer;
    this.commits = commits;
    this.accounted = accounted;
    this.clock = clock;
  }

  /** Commits a {@link CatalogCommand.Baskets}, unless it would only refuse. */
  BasketHold.Answers follow(StockMove.Page moves, List<UUID> released, List<BasketHold> holds)
      throws Exception {
    following.lockInterruptibly();
    try {
      CatalogCommand.Result result = null;
      if (!holds.isEmpty()) {
        clock.advance();
        // The first look is only a forecast, which spares other batches the confirmation of
        // leadership.
        if (released.isEmpty() && state.holds().refusals(moves, holds) != null) {
          result = commits.refuse(() -> state.holds().refusals(moves, holds));
        }
      }
      // Without an entry, no move is published beyond those that the sender knows of.
      long followed = moves.count();
      if (result == null) {
        result = commitBaskets(moves, released, holds);
        followed = state.followed();
      }
      return new BasketHold.Answers(state.logTimeMs(), followed, result.baskets());
    } finally {
      following.unlock();
    }
  }

  private CatalogCommand.Result commitBaskets(
      StockMove.Page moves, List<UUID> released, List<BasketHold> holds) throws Exception {
    Set<String> announced = new HashSet<>();
    holds.stream()
        .map(BasketHold::lines)
        .filter(lines ->
            lines.stream()
                .allMatch(line ->
                    commits.isUncached(line.name())
                        || commits.isPublished(line.name(), line.quantity())))
        .forEach(lines -> lines.forEach(line -> announced.add(line.name())));
    List<Hold.Settled> orders = new ArrayList<>();
    for (StockMove move : moves.moves()) {
      for (int i = 0; i < move.lines().size(); i++) {
        if (move.way().taken() < 0) {
          announced.add(move.lines().get(i).name());
        } else if (move.way().sold() > 0) {
          orders.add(new Hold.Settled(requireNonNull(move.holdId()), move.firstOrder() + i));
        }
      }
    }
    CatalogCommand.Result result =
        commits.commit(
            new CatalogCommand.Baskets(proposer.timeMs(), moves, released, holds), announced);
    publishMissed();
    // The journal accounts for its orders, so the comparison need not fetch them.
    accounted.settled(orders, Set.of());
    return result;
  }

  /**
   * Publishes the changes of commands that had an unknown outcome but were applied. Without this
   * method, a restock could remain unpublished: a purchase would publish it, but clients do not buy
   * a product that they see as out of stock.
   */
  void publishMissed() throws Exception {
    following.lockInterruptibly();
    try {
      commits.publishLate();
    } finally {
      following.unlock();
    }
  }

  void rewind(long records) throws Exception {
    var _ = proposer.apply(new CatalogCommand.Rewind(proposer.timeMs(), records));
  }

  /** Notes the feature level in a page from the order leader. A late page may have a lower one. */
  void observe(StockMove.Page moves) {
    toldLevel.accumulateAndGet(moves.featureLevel(), Math::max);
  }

  int level() {
    return toldLevel.get();
  }
}
