package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.QueueEntry;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.Demand;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;
import toystore.sales.order.checkout.CheckoutAttempt;

/**
 * Decides the new requests of a <em>round</em>: one pass in which the order leader serves the
 * pools' queues. It decides them one by one, after the {@link RoundPlanner} has served the
 * checkouts that were already waiting.
 */
public final class NewRequests {

  /** The maximum number of waiting checkouts in a store. */
  static final int MAX_WAITING = 1_000_000;

  /**
   * The maximum number of non-empty queues. The leader reports the lengths of all queues to the
   * catalog, and they must fit into one message.
   */
  static final int MAX_QUEUES = 2_000;

  /**
   * The memory limit for the distinct baskets of all queues, in the units of {@link
   * WantedBasket#weight}: about 25 MB. No single queue may take all of this memory. So a queue may
   * add a basket only if the queue's baskets then take no more memory than is still free under this
   * limit.
   */
  static final long MAX_WEIGHT = 800_000;

  /**
   * The total {@link WantedBasket#weight} of baskets that each queue may always have, however much
   * memory the other queues use. It is enough for 40 distinct baskets of one line.
   */
  private static final long OWN_WEIGHT = 200;

  /**
   * The maximum number of lines in a basket that waits. With longer baskets, a few hundred
   * checkouts would use up the memory limit of their queue.
   */
  static final int MAX_LINES = 250;

  static final Verdict CONTENDED =
      new Refuse(new CheckoutAnswer.Undecided("purchases in progress hold the last units"));

  /** The decision about one new request. */
  public sealed interface Verdict {}

  /**
   * The request gets its units at once. If the request was willing to wait, {@code entry} describes
   * the queue that it would have joined. Otherwise {@code entry} is null.
   */
  public record Serve(@Nullable QueueEntry entry) implements Verdict {}

  /**
   * The request joins a queue. {@code prices} has the unit price of each of its lines, in cents.
   */
  public record Wait(QueueEntry entry, List<Long> prices) implements Verdict {}

  /** The request gets no units, and does not join a queue. */
  public record Refuse(CheckoutAnswer why) implements Verdict {}

  private final RoundPlanner plan;
  private final PlannedStock stock;
  private final WaitingRoom room;

  /**
   * The pools whose queues a request has joined in this round, each with the total {@link
   * WantedBasket#weight} that this round has added to its queue.
   */
  private final Map<String, Integer> entered = new HashMap<>();

  private final Set<String> behindOpenHolds = new HashSet<>();

  /**
   * Limits the bytes that lists of pools can take in this round's answers, which must all fit into
   * one message. Each request is charged for the list of all pools that its basket uses, because
   * the answer that refuses it may name all of them.
   */
  private final ByteBudget poolBytes = new ByteBudget();

  private long length;
  private long weight;
  private int queues;

  /** Continues a plan in which the turns of the waiting checkouts are already decided. */
  public NewRequests(RoundPlanner plan) {
    this.plan = plan;
    this.stock = plan.stock();
    this.room = plan.room();
    this.length = room.length();
    this.weight = room.queues().values().stream().mapToLong(PoolQueue::weight).sum();
    this.queues = room.queues().size();
  }

  /** Decides a request that wants units. */
  public Verdict decide(CheckoutAttempt attempt) {
    BasketHold wanted = requireNonNull(attempt.wanted());
    Demand demand = wanted.demand(stock::row);
    CheckoutAnswer problem = demand.problem();
    if (problem != null) {
      return new Refuse(problem);
    }
    if (!poolBytes.tryAdd(PoolShare.bytes(demand.shares()))) {
      return new Refuse(new CheckoutAnswer.NoRoom());
    }
    return attempt.request() instanceof CheckoutRequest.Create create && create.waits()
        ? enter(create, demand)
        : pass(wanted, attempt.customer(), demand);
  }

  private Verdict pass(BasketHold wanted, @Nullable String customer, Demand demand) {
    CheckoutAnswer time = demand.saleTimeRefusal();
    if (time != null) {
      return new Refuse(time);
    }
    List<Refusal.Line> shortage = stock.shortage(demand);
    List<Article> busy =
        queuesAhead(demand).stream()
            .filter(pool ->
                entered.containsKey(pool.name())
                    || plan.remaining(pool) > 0
                    || plan.obstacle(pool) != null)
            .toList();
    // This request is not willing to wait, but other checkouts wait for the pools in "busy". Refuse
    // the request if the stock cannot be enough for it, or if a waiting checkout could use the free
    // units and cannot get its turn in this round. A turn can be delayed by the pool's pace (its
    // limit of turns per minute). But the pace alone does not block this request: if no waiting
    // checkout can use the free units, the request may take them.
    for (Article pool : busy) {
      if (!stock.mayFit(demand)
          || (hasObstacle(pool) && !plan.isDue(pool))
          || plan.obstacle(pool) == RoundPlanner.Obstacle.OTHERS_FIRST) {
        return barred(Refusal.Reason.OTHERS_WAITING, pool);
      }
    }
    if (busy.stream().anyMatch(this::hasObstacle)) {
      return CONTENDED;
    }
    if (!shortage.isEmpty()) {
      return stock.mayFit(demand) ? CONTENDED : new Refuse(new CheckoutAnswer.OutOfStock(shortage));
    }
    Verdict refused = byConditions(demand, wanted.expectedCents(), wanted.orLess(), customer);
    if (refused != null) {
      return refused;
    }
    stock.take(demand, customer);
    return new Serve(null);
  }

  /**
   * Returns the pools whose waiting checkouts have priority over this request. Normally these are
   * all pools that have a queue and that the request's products use.
   *
   * <p>An exchange can be an exception, because its new tickets can reuse the seats of its old
   * tickets. It bypasses a queue if it takes nothing that the waiting checkouts could need. For
   * that, each of its new products that uses the queue's pool must meet two conditions.
   *
   * <p>First, the exchange needs no additional seat of any of the product's pools. This includes
   * pools without a queue, because a waiting checkout may want a pass, which needs seats of several
   * evenings at once.
   *
   * <p>Second, enough of the product's own stock remains for the checkouts that wait for the same
   * product. A product has this stock in addition to the seats of its pools, and each ticket needs
   * a unit of it.
   */
  private Set<Article> queuesAhead(Demand demand) {
    Set<String> further =
        demand.needs().stream()
            .filter(need -> need.units() > 0)
            .map(need -> need.article().name())
            .collect(Collectors.toSet());
    Set<Article> ahead = new LinkedHashSet<>();
    for (Demand.Need need : demand.needs()) {
      List<PoolUse> uses = need.article().saleSetup().uses();
      boolean takesPoolUnits = uses.stream().anyMatch(use -> further.contains(use.name()));
      for (PoolUse use : uses) {
        Article pool = requireNonNull(stock.row(use.name()));
        if (pool.saleSetup().queue()
            && (takesPoolUnits || stock.leavesTooFew(need, room.queue(pool.name())))) {
          ahead.add(pool);
        }
      }
    }
    return ahead;
  }

  private boolean hasObstacle(Article pool) {
    return plan.obstacle(pool) != null || behindOpenHolds.contains(pool.name());
  }

  private @Nullable Verdict byConditions(
      Demand demand, @Nullable Long expectedCents, boolean orLess, @Nullable String customer) {
    if (demand.missesTotal(expectedCents, orLess)) {
      return new Refuse(new CheckoutAnswer.PriceChanged(demand.totalCents(), null));
    }
    List<Refusal.Line> over = stock.overLimit(demand, customer);
    return over.isEmpty() ? null : new Refuse(new CheckoutAnswer.OverLimit(over));
  }

  private Verdict enter(CheckoutRequest.Create create, Demand demand) {
    if (demand.queues().size() != 1
        || !plan.usesQueue(create.lines(), demand.queues().getFirst().name())) {
      return invalid(
          "a checkout can wait only if all its products use the same pool with a queue; buy the others without wait");
    }
    if (create.lines().size() > MAX_LINES) {
      return invalid(
          "a checkout with wait can have at most %d lines, and this one has %d; ask for fewer products, or buy without wait"
              .formatted(MAX_LINES, create.lines().size()));
    }
    Article pool = demand.queues().getFirst();
    String customer = requireNonNull(create.customer());
    CheckoutAnswer.Barred time = demand.saleTimeRefusal();
    if (time != null && !opensWith(pool, time)) {
      return new Refuse(time);
    }
    if (stock.waits(customer, pool.name())) {
      return barred(Refusal.Reason.ALREADY_WAITING, pool);
    }
    Verdict refused = byConditions(demand, create.expectedCents(), false, customer);
    if (refused != null) {
      return refused;
    }
    var entry = new QueueEntry(pool.name(), create.seconds(), create.expectedCents(), time != null);
    if (time == null
        && !hasObstacle(pool)
        && plan.isDue(pool)
        && stock.shortage(demand).isEmpty()) {
      plan.countTurn(pool);
      stock.take(demand, customer);
      return new Serve(entry);
    }
    if (!makeRoom(pool, create.lines())) {
      return barred(Refusal.Reason.QUEUE_FULL, pool);
    }
    if (time == null && stock.mayFit(demand)) {
      behindOpenHolds.add(pool.name());
    }
    stock.changeWaiting(customer, pool.name(), create.lines(), 1);
    return new Wait(
        entry,
        demand.needs().stream()
            .limit(create.lines().size())
            .map(need -> need.article().priceCents())
            .toList());
  }

  /**
   * Returns whether a basket is refused only because its sale has not opened yet, and that sale
   * opens at the same time as {@code pool}. Such a basket may already join the pool's queue.
   */
  private static boolean opensWith(Article pool, CheckoutAnswer.Barred time) {
    return time.reason() == Refusal.Reason.NOT_OPEN
        && !pool.saleSetup().opened()
        && Objects.equals(time.opensAtMs(), pool.saleSetup().opensAtMs());
  }

  private boolean makeRoom(Article pool, List<Basket.Line> lines) {
    PoolQueue queue = room.queue(pool.name());
    int newQueues = queue.length() == 0 && !entered.containsKey(pool.name()) ? 1 : 0;
    int newWeight = queue.hasWish(lines) ? 0 : WantedBasket.weight(lines);
    long own = queue.weight() + entered.getOrDefault(pool.name(), 0) + newWeight;
    if (length >= MAX_WAITING
        || queues + newQueues > MAX_QUEUES
        || (newWeight > 0 && own > Math.max(OWN_WEIGHT, MAX_WEIGHT - weight - newWeight))) {
      return false;
    }
    length++;
    queues += newQueues;
    weight += newWeight;
    entered.merge(pool.name(), newWeight, Integer::sum);
    return true;
  }

  private static Verdict invalid(String message) {
    return new Refuse(new CheckoutAnswer.Failed(new ApiProblem(400, message)));
  }

  private static Verdict barred(Refusal.Reason reason, Article pool) {
    return new Refuse(new CheckoutAnswer.Barred(reason, pool.name(), null));
  }
}
