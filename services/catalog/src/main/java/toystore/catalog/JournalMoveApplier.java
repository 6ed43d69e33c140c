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
 * Applies the moves of the journal to the stock. A <em>move</em> is the change of stock that one
 * record of the journal causes. The order leader sends the moves in pages, together with requests
 * to hold baskets, and this class commits both in one command. Each page also tells the catalog the
 * store's feature level. Thread-safe.
 */
final class JournalMoveApplier {
  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogCommits commits;
  private final AccountedOrders accounted;
  private final SaleClock clock;
  private final AtomicInteger toldLevel = new AtomicInteger(FeatureLevel.BASE);

  /**
   * Makes {@link #follow} and {@link #publishMissed} mutually exclusive. So a thread that holds the
   * lock and has published all changes can be sure that readers see every move that was applied so
   * far.
   */
  private final ReentrantLock following = new ReentrantLock();

  JournalMoveApplier(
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

  /**
   * Applies the moves, releases the given holds, and holds the baskets, by committing a {@link
   * CatalogCommand.Baskets}. If the command would change nothing and refuse all baskets, returns
   * the refusals without a log entry.
   */
  BasketHold.Answers follow(StockMove.Page moves, List<UUID> released, List<BasketHold> holds)
      throws Exception {
    following.lockInterruptibly();
    try {
      CatalogCommand.Result result = null;
      if (!holds.isEmpty()) {
        clock.advance();
        // The first call of refusals only predicts the result, so that a batch that needs a log
        // entry does not also pay for a confirmation of leadership. The second call, after that
        // confirmation, decides.
        if (released.isEmpty() && state.holds().refusals(moves, holds) != null) {
          result = commits.refuse(() -> state.holds().refusals(moves, holds));
        }
      }
      // The answer reports the number of journal records whose moves readers see. A refusal without
      // a log entry publishes no further moves, so it reports the number that the order leader
      // sent.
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
    // The moves have counted the units of these orders as sold, so OrderComparison need not fetch
    // these orders.
    accounted.settled(orders, Set.of());
    return result;
  }

  /**
   * Publishes the changes of commands that had an unknown outcome but were applied, so that readers
   * see these changes. Without this method, a restock could remain unpublished: a purchase would
   * publish it, but clients do not buy a product that they see as out of stock.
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

  /**
   * Records the feature level in a page from the order leader. Keeps the highest level, because a
   * delayed page may have a lower level than an earlier page.
   */
  void observe(StockMove.Page moves) {
    toldLevel.accumulateAndGet(moves.featureLevel(), Math::max);
  }

  int level() {
    return toldLevel.get();
  }
}
