package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.step.Demand;
import toystore.internal.stored.step.QueueRound;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Refusal;
import toystore.sales.order.checkout.CheckoutBook;

/**
 * Plans one <em>round</em>, a pass in which the order leader serves the pools' queues
 * (docs/internals/design/pools.md). From one state of the catalog, it decides which waiting
 * checkouts expire, and which get their turn. {@link NewRequests} then decides the new requests.
 * Neither class accesses storage or network directly.
 *
 * <p>When a sale closes, the leader marks all the sale's waiting checkouts for expiry. Expiring
 * them takes several rounds for a long queue. If the seller reopens the sale during these rounds,
 * the marked checkouts still expire. But the marks are only in the leader's memory. So if there is
 * both a reopening and a failover in those seconds, the checkouts that have not expired yet stay in
 * the queue of the reopened sale.
 */
public final class RoundPlanner {

  /**
   * The maximum number of turns in a round. It is limited because purchases wait while the round's
   * log entry is applied.
   *
   * <p>A round can also expire up to this many checkouts. The expiries are counted separately, so
   * that emptying the queue of a closed sale does not hold up the turns of other sales.
   */
  private static final int MAX_CHANGES = 256;

  /**
   * The reason why a new checkout cannot get its turn in this round, even if there is enough stock
   * for it.
   */
  enum Obstacle {
    /**
     * A waiting checkout comes first. There is enough stock for it, but the round has reached its
     * size limit, or the pool's pace (its limit of turns per minute) allows no turn yet.
     */
    OTHERS_FIRST,
    /**
     * Whether there is enough stock for a waiting checkout depends on the outcome of open holds.
     */
    OPEN_HOLDS
  }

  private final WaitingRoom room;
  private final CheckoutBook book;
  private final PlannedStock stock;
  private final Object setup;
  private final Pace pace;
  private final long nowMs;
  private final long revision;
  private final ChangeLimit served = new ChangeLimit();
  private final ChangeLimit marked = new ChangeLimit();
  private final List<Long> ends = new ArrayList<>();
  private final List<CheckoutRow> turns = new ArrayList<>();
  private final Map<String, Obstacle> obstacles = new HashMap<>();
  private final Map<String, Integer> leaving = new HashMap<>();
  private double againAtMs = Double.POSITIVE_INFINITY;

  /**
   * Begins a plan.
   *
   * @param rows the result of a linearizable read of the catalog: the pools, their products, and
   *     all products of the new requests
   * @param setup the value of {@link SharedRows#setup} for those rows, which changes whenever a
   *     sale setup changes
   * @param nowMs the current log time
   */
  public RoundPlanner(
      WaitingRoom room,
      CheckoutBook book,
      Function<String, @Nullable Article> rows,
      Object setup,
      Pace pace,
      long nowMs) {
    this.room = room;
    this.book = book;
    this.stock = new PlannedStock(book, rows);
    this.setup = setup;
    this.pace = pace;
    this.nowMs = nowMs;
    this.revision = book.journal().value(WaitingRoom.REVISION);
  }

  /**
   * Returns the version of the queues on which this plan is based. See {@link QueueRound#revision}.
   */
  public long revision() {
    return revision;
  }

  /** Returns whether the revision of the queues is still the one on which this plan is based. */
  boolean isCurrent() {
    return revision == book.journal().value(WaitingRoom.REVISION);
  }

  /**
   * Returns the draws that must be committed before anything else is planned. A draw puts the
   * checkouts that arrived before a pool's opening into a random order.
   *
   * <p>After a rollback, the catalog can open a pool again although the journal already has the
   * draw for that opening. The pool then gets another draw only if new checkouts are waiting for
   * one. The checkouts that already have a position keep it.
   *
   * @param pools the pools that may have opened. The pools with waiting checkouts are checked in
   *     any case
   */
  public List<QueueRound.Opening> draws(Collection<String> pools, Supplier<String> seeds) {
    List<QueueRound.Opening> draws = new ArrayList<>();
    Set<String> names = new LinkedHashSet<>(pools);
    names.addAll(room.queues().keySet());
    for (String name : names) {
      Article pool = stock.row(name);
      if (pool != null
          && hasQueue(pool)
          && pool.saleSetup().opened()
          && draws.size() < MAX_CHANGES) {
        long drawn = book.journal().value(WaitingRoom.drawnOpeningsOf(name));
        long openings = pool.saleSetup().openings();
        if (openings > drawn || room.queue(name).early() > 0) {
          draws.add(new QueueRound.Opening(name, seeds.get(), Math.max(openings, drawn)));
        }
      }
    }
    return draws;
  }

  private static boolean hasQueue(Article pool) {
    return !pool.retired() && pool.saleSetup().queue() && !pool.saleSetup().closed();
  }

  /**
   * Plans which waiting checkouts expire, and which get their turn.
   *
   * @param otherBytes the bytes of the round's {@link ByteBudget} that the new requests need
   */
  public void serve(int otherBytes) {
    var _ = served.budget.tryAdd(otherBytes);
    List<String> pools = new ArrayList<>(new TreeSet<>(room.queues().keySet()));
    // Begin at a pseudo-random pool, so that one long queue cannot fill every round.
    Collections.rotate(pools, Long.hashCode(book.journal().count() * 0x9e3779b97f4a7c15L));
    pools.forEach(name -> serve(name, room.queue(name)));
  }

  private void serve(String name, PoolQueue queue) {
    Set<WantedBasket> candidates = new HashSet<>();
    boolean ending = false;
    for (WantedBasket wish : queue.wishes()) {
      if (!setup.equals(wish.setup)) {
        wish.prospect = prospect(wish, name);
        wish.setup = setup;
        wish.lacks = null;
      }
      if (wish.prospect == WantedBasket.Prospect.ENDS) {
        // This basket cannot be sold any more, for example because its sale has closed. So mark its
        // waiting checkouts for expiry. Expiring them can take several rounds, and the mark stays
        // even if the seller puts the basket back on sale meanwhile.
        wish.endsBelow = revision + 1;
      } else if (wish.prospect == WantedBasket.Prospect.OPEN && !stillLacks(wish)) {
        candidates.add(wish);
      }
      ending |= wish.endsBelow > 0;
    }
    if (ending) {
      endMarked(name, queue);
    }
    if (!candidates.isEmpty()) {
      giveTurns(requireNonNull(stock.row(name)), queue, candidates);
    }
  }

  private WantedBasket.Prospect prospect(WantedBasket wish, String pool) {
    Demand demand = stock.demand(wish.lines(), true);
    if (demand.problem() != null || !usesQueue(wish.lines(), pool)) {
      return WantedBasket.Prospect.ENDS;
    }
    CheckoutAnswer.Barred time = demand.saleTimeRefusal();
    if (time == null) {
      return WantedBasket.Prospect.OPEN;
    }
    return time.reason() == Refusal.Reason.CLOSED
        ? WantedBasket.Prospect.ENDS
        : WantedBasket.Prospect.NOT_OPEN;
  }

  private boolean stillLacks(WantedBasket wish) {
    return wish.lacks != null && stock.atBest(requireNonNull(stock.row(wish.lacks))) < wish.needs;
  }

  /**
   * Returns the units that a basket needs of each product and pool, if the stock would be enough
   * for them after the release of all open holds. Otherwise it stores the first shortage in {@code
   * wish}, and returns null.
   */
  private @Nullable Demand ifItMayFit(WantedBasket wish) {
    if (stillLacks(wish)) {
      return null;
    }
    Demand demand = stock.demand(wish.lines(), true);
    List<Refusal.Line> lacking = demand.beyond(stock::atBest);
    if (lacking.isEmpty()) {
      return demand;
    }
    wish.lacks = lacking.getFirst().name();
    wish.needs = lacking.getFirst().wanted();
    return null;
  }

  /**
   * Returns whether the pool has a queue, and the products of all lines use the pool. The products
   * must exist.
   */
  boolean usesQueue(List<Basket.Line> lines, String name) {
    Article pool = stock.row(name);
    return pool != null
        && pool.saleSetup().queue()
        && lines.stream()
            .allMatch(line ->
                requireNonNull(stock.row(line.name())).saleSetup().uses().stream()
                    .anyMatch(use -> use.name().equals(name)));
  }

  private void endMarked(String pool, PoolQueue queue) {
    Iterator<PoolQueue.Waiter> due =
        queue
            .entered(-1, wish -> wish.endsBelow > 0)
            .filter(waiter -> waiter.number() < waiter.wish().endsBelow)
            .iterator();
    if (!due.hasNext()) {
      queue.forgetEnds();
    }
    while (due.hasNext()) {
      CheckoutRow checkout = QueueRules.waiting(book, due.next().number());
      if (checkout != null) {
        if (!marked.admits(checkout)) {
          return;
        }
        ends.add(checkout.number());
        leaving.merge(pool, 1, Integer::sum);
      }
    }
  }

  private void giveTurns(Article pool, PoolQueue queue, Set<WantedBasket> candidates) {
    Iterator<PoolQueue.Waiter> waiters = queue.inOrder(candidates::contains);
    while (!candidates.isEmpty() && waiters.hasNext()) {
      PoolQueue.Waiter next = waiters.next();
      Demand demand = ifItMayFit(next.wish());
      if (demand == null) {
        candidates.remove(next.wish());
        continue;
      }
      CheckoutRow checkout =
          next.number() < next.wish().endsBelow ? null : QueueRules.waiting(book, next.number());
      Obstacle obstacle = checkout == null ? null : giveTurn(pool, checkout, demand);
      if (obstacle != null) {
        obstacles.put(pool.name(), obstacle);
        return;
      }
    }
  }

  private @Nullable Obstacle giveTurn(Article pool, CheckoutRow checkout, Demand demand) {
    if (!stock.shortage(demand).isEmpty()) {
      return Obstacle.OPEN_HOLDS;
    }
    if (!isDue(pool)) {
      againAtMs = Math.min(againAtMs, pace.dueMs(pool, nowMs));
      return Obstacle.OTHERS_FIRST;
    }
    if (!served.admits(checkout)) {
      return Obstacle.OTHERS_FIRST;
    }
    if (demand.missesTotal(requireNonNull(checkout.entry()).expectedCents(), true)
        || !stock.overLimit(demand, checkout.customer()).isEmpty()) {
      ends.add(checkout.number());
    } else {
      turns.add(checkout);
      stock.take(demand, checkout.customer());
      stock.changeWaiting(requireNonNull(checkout.customer()), pool.name(), checkout.basket(), -1);
      countTurn(pool);
    }
    leaving.merge(pool.name(), 1, Integer::sum);
    return null;
  }

  /**
   * Limits the number and the total size of one kind of change in a round. There is one limit for
   * the checkouts that are served, and one for those that are marked to expire.
   */
  private final class ChangeLimit {
    final ByteBudget budget = new ByteBudget();
    int changes;

    boolean admits(CheckoutRow checkout) {
      boolean fits = changes++ < MAX_CHANGES && budget.tryAdd(checkout.bytes());
      againAtMs = fits ? againAtMs : nowMs;
      return fits;
    }
  }

  /** Returns the numbers of the waiting checkouts that expire in this round. */
  public List<Long> ends() {
    return ends;
  }

  /** Returns the checkouts that get their turn in this round, in the order of their turns. */
  public List<CheckoutRow> turns() {
    return turns;
  }

  /**
   * Returns the log time at which another round can make progress even if nothing else changes.
   * Returns infinity if there is no such time.
   */
  double againAtMs() {
    return againAtMs;
  }

  /** Returns whether a turn cannot be decided until open holds are used or released. */
  boolean isContended() {
    return obstacles.containsValue(Obstacle.OPEN_HOLDS);
  }

  PlannedStock stock() {
    return stock;
  }

  WaitingRoom room() {
    return room;
  }

  @Nullable Obstacle obstacle(Article pool) {
    return obstacles.get(pool.name());
  }

  /**
   * Returns the number of checkouts that still wait for a pool after the planned expiries and
   * turns.
   */
  int remaining(Article pool) {
    return room.queue(pool.name()).length() - leaving.getOrDefault(pool.name(), 0);
  }

  boolean isDue(Article pool) {
    return pace.dueMs(pool, nowMs) <= nowMs;
  }

  void countTurn(Article pool) {
    pace.take(pool, nowMs);
  }
}
