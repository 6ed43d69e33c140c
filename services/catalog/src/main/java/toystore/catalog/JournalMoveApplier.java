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
   * Makes {@link #follow} and {@link #publishMissed} mutually exclusive. Both methods publish
   * changed products, which means that they make them visible to readers. The lock ensures that,
   * when a thread has finished publishing, no other thread has applied a move that readers cannot
   * see yet.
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
        // A refusal without a Raft log entry needs a confirmation of leadership, which costs a
        // round trip. So first check cheaply whether all baskets would be refused. Only then let
        // commits.refuse confirm the leadership and compute the refusals again. The second result
        // is the one that is sent.
        if (released.isEmpty() && state.holds().refusals(moves, holds) != null) {
          result = commits.refuse(() -> state.holds().refusals(moves, holds));
        }
      }
      // The answer tells the order leader how many journal records the published stock reflects.
      // Baskets are refused without a Raft log entry only if the catalog has already applied the
      // whole journal. In that case, this number is the length of the journal, which the order
      // leader has sent.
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
   * Lets readers see the changes of commands that were applied after their proposer had stopped
   * waiting for them.
   *
   * <p>This matters most if the command restocked a sold-out product. Without this method, readers
   * might never see the new units. The next purchase of the product would make them visible, but
   * clients do not buy a product that they see as out of stock.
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
   * Remembers the feature level that the order leader has sent with a page of moves. Keeps the
   * highest level so far, because a delayed page can arrive after a newer page with a higher level.
   */
  void observe(StockMove.Page moves) {
    toldLevel.accumulateAndGet(moves.featureLevel(), Math::max);
  }

  int level() {
    return toldLevel.get();
  }
}
