package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.catalog.Door;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.QueueRound;
import toystore.internal.time.Deadline;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.LeaderTasks;
import toystore.order.log.leader.OrderProposer;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;
import toystore.sales.order.checkout.BasketClient;
import toystore.sales.order.checkout.CheckoutAttempt;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutFeature;
import toystore.sales.order.checkout.Queues;

/**
 * Serves the pools' queues while this replica leads (docs/internals/design/pools.md). It works in
 * <em>rounds</em>, one at a time. A round gives turns to waiting checkouts, and then decides the
 * new requests. It runs when new requests arrive, or when the stock has changed. A round that only
 * refuses requests needs no log entry.
 *
 * <p>A round ignores the changes that are committed while it runs, as if they came after it. For
 * example, a reservation can expire during a round. The feed then shows that expiry before the
 * round's turns, although the round planned these turns without the units that the expiry returned.
 */
public final class QueueService implements Queues {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The minimum time between two polls of the catalog while all queues are empty. */
  private static final long IDLE_POLL_MS = 500;

  /**
   * The time limit for reading the pools' doors from the catalog. A new leader makes this read
   * before it admits its first ticket.
   */
  private static final Duration DOOR_TIMEOUT = Duration.ofSeconds(1);

  private static final int SEED_BYTES = 32;

  /**
   * The maximum number of checkouts that a round sorts for a draw (the random ordering of a queue
   * when its pool opens). A larger draw is sorted in the background, because it would delay the
   * other requests of the round's batch.
   */
  static final int MAX_SORTED_IN_ROUND = 5_000;

  /**
   * How long a follower waits before it sorts a new draw. The follower may share a processor with
   * the leader, which needs it most when a pool has just opened.
   */
  private static final Duration FOLLOWER_SORTS_AFTER = Duration.ofSeconds(10);

  private static final CheckoutAnswer SORTING =
      new CheckoutAnswer.Undecided("a draw is being sorted");

  private final WaitingRoom room;
  private final CheckoutBook book;
  private final OrderProposer proposer;
  private final BasketClient catalog;
  private final SharedRows rows;
  private final Pace pace;
  private final SecureRandom random = new SecureRandom();
  private final ReentrantLock lock = new ReentrantLock(true);

  /**
   * The value of {@link SharedRows#changes} when the last successful round was planned. {@code
   * plannedRevision} is the version number that the queues had at that time ({@link
   * WaitingRoom#REVISION}). If the current value of either differs, {@link #poll} starts a new
   * round.
   */
  private long plannedChanges = -1;

  private long plannedRevision = -1;
  private double againAtMs;
  private boolean contended;

  /**
   * Whether this replica still has state that it cached while it was the leader. It drops that
   * state once it is a follower, because the next leader's changes can make the state stale.
   */
  private boolean led;

  private volatile long askedDoorsInTerm = -1;
  private Deadline sortBy = Deadline.in(FOLLOWER_SORTS_AFTER);
  private volatile Deadline nextPoll = Deadline.in(Duration.ZERO);

  public QueueService(OrderLog log, OrderProposer proposer, BasketClient catalog, SharedRows rows) {
    this.room = log.feature(QueueFeature.class).room();
    this.book = log.feature(CheckoutFeature.class).book();
    this.proposer = proposer;
    this.catalog = catalog;
    this.rows = rows;
    this.pace = new Pace(book.journal());
  }

  public void start(LeaderTasks tasks) {
    tasks.repeat(
        () -> {
          boolean more = true;
          while (more && !tasks.isClosed()) {
            more = poll();
          }
          return !room.queues().isEmpty();
        },
        this::follow);
  }

  void follow() {
    if (room.unsortedLots() == 0) {
      sortBy = Deadline.in(FOLLOWER_SORTS_AFTER);
    } else if (sortBy.passed()) {
      room.sort();
    }
    if (lock.tryLock()) {
      try {
        if (led) {
          rows.clear();
          room.queues().values().forEach(PoolQueue::forgetEnds);
          led = false;
        }
      } finally {
        lock.unlock();
      }
    }
  }

  @Override
  public List<PoolUse> uses(String product) {
    return rows.uses(product);
  }

  /**
   * Returns a function that gives the {@link Door} of each pool, which says which tickets the pool
   * admits. The first call in a term refreshes the pools from the catalog, and the regular polls
   * keep them current afterwards.
   */
  public Function<String, Door> doors() throws InterruptedException {
    long term = proposer.term();
    if (askedDoorsInTerm != term) {
      Deadline deadline = Deadline.in(DOOR_TIMEOUT);
      try {
        lock(deadline);
        try {
          var _ = rows.refresh(false, List.of(), false, null, deadline);
        } finally {
          lock.unlock();
        }
      } catch (IOException | TimeoutException | ApiException _) {
        // Admissions must work while the catalog is down, so continue with the last known doors.
      }
      askedDoorsInTerm = term;
    }
    return rows::door;
  }

  @Override
  public boolean appliesTo(CheckoutAttempt attempt) {
    BasketHold wanted = requireNonNull(attempt.wanted());
    return (attempt.request() instanceof CheckoutRequest.Create create && create.waits())
        || bringsPoolUnits(wanted)
        || wanted.lines().stream().anyMatch(line -> rows.hasQueue(line.name()));
  }

  /**
   * Returns whether the request is an exchange whose old tickets have units of any pool. Such an
   * exchange is always decided in a round, because the leader cannot reliably tell whether the pool
   * has a queue.
   *
   * <p>The leader's copy of the catalog may be too stale to show the queue. For other requests, the
   * catalog then reports the queue when it is asked to hold units of the pool. But an exchange may
   * reuse its old units, and ask the catalog for no units of that pool.
   */
  private static boolean bringsPoolUnits(BasketHold wanted) {
    return wanted.brought() != null && wanted.brought().size() > 1;
  }

  @Override
  public void markStale() {
    nextPoll = Deadline.in(Duration.ZERO);
  }

  @Override
  public void decide(List<CheckoutAttempt> attempts, Deadline deadline) throws Exception {
    lock(deadline);
    try {
      round(attempts, deadline);
    } finally {
      lock.unlock();
    }
  }

  private void lock(Deadline deadline) throws InterruptedException, TimeoutException {
    if (!lock.tryLock(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException();
    }
    led = true;
  }

  /**
   * Asks the catalog for changes, and runs a round only if the round may have something to do.
   * Asking the catalog adds no entry to the order log or to the catalog's Raft log.
   *
   * @return whether another round should follow at once
   */
  boolean poll() throws Exception {
    if (room.queues().isEmpty() && !nextPoll.passed()) {
      return false;
    }
    nextPoll = Deadline.in(Duration.ofMillis(IDLE_POLL_MS));
    room.sort();
    Deadline deadline = Deadline.in(TIMEOUT);
    lock(deadline);
    try {
      List<PoolChanges.Length> lengths =
          room.queues().entrySet().stream()
              .map(queue -> new PoolChanges.Length(queue.getKey(), queue.getValue().length()))
              .toList();
      var _ = rows.refresh(false, List.of(), contended, lengths, deadline);
      contended &= !lengths.isEmpty();
      if (book.journal().stopsSales()) {
        return false;
      }
      boolean changed =
          rows.changes() != plannedChanges
              || book.journal().value(WaitingRoom.REVISION) != plannedRevision;
      if (!rows.opened().isEmpty()
          || (!lengths.isEmpty() && (changed || againAtMs <= proposer.timeMs()))) {
        round(List.of(), deadline);
        return againAtMs == 0;
      }
      return false;
    } finally {
      lock.unlock();
    }
  }

  private void round(List<CheckoutAttempt> attempts, Deadline deadline) throws Exception {
    plannedRevision = -1;
    if (awaitsSorting(attempts)) {
      return;
    }
    long term = proposer.term();
    catalog.update(deadline);
    Function<String, @Nullable Article> stock = current(attempts, deadline);
    draw(stock, deadline);
    if (awaitsSorting(attempts)) {
      return;
    }
    long nowMs = proposer.timeMs();
    RoundPlanner plan = new RoundPlanner(room, book, stock, rows.setup(), pace, nowMs);
    plan.serve(
        attempts.stream().mapToInt(attempt -> requireNonNull(attempt.wanted()).bytes()).sum());
    PlannedRound round = new PlannedRound(plan, attempts, catalog, proposer);
    contended = round.isContended();
    try {
      if (round.run(term, deadline)) {
        plannedChanges = rows.changes();
        plannedRevision = plan.revision();
      }
    } catch (Exception e) {
      catalog.disownHolds();
      throw e;
    }
    againAtMs = plan.againAtMs() <= nowMs ? 0 : plan.againAtMs();
  }

  /**
   * Returns whether a draw is too large to sort in this round. If so, the requests stay undecided,
   * and the front ends retry them. The next {@link #poll} sorts the draw.
   */
  private boolean awaitsSorting(List<CheckoutAttempt> attempts) {
    if (room.unsortedLots() <= MAX_SORTED_IN_ROUND) {
      return false;
    }
    attempts.forEach(attempt -> attempt.answer(SORTING));
    againAtMs = 0;
    return true;
  }

  /**
   * Returns a lookup of the catalog's rows by name, all from one current state of the catalog. It
   * covers the pools, their products, and the other products of these requests.
   */
  private Function<String, @Nullable Article> current(
      List<CheckoutAttempt> attempts, Deadline deadline) throws IOException {
    List<String> names =
        attempts.stream()
            .flatMap(attempt -> requireNonNull(attempt.wanted()).lines().stream())
            .map(Basket.Line::name)
            .distinct()
            .toList();
    return rows.refresh(true, names, contended, null, deadline);
  }

  /**
   * Commits a draw for each pool with a queue that has opened. The random seeds are in the order
   * log before any turn is planned, so no failure can change the order of a draw.
   */
  private void draw(Function<String, @Nullable Article> stock, Deadline deadline) throws Exception {
    while (true) {
      RoundPlanner plan =
          new RoundPlanner(room, book, stock, rows.setup(), pace, proposer.timeMs());
      List<QueueRound.Opening> draws = plan.draws(rows.opened(), this::seed);
      if (draws.isEmpty()) {
        rows.opened().clear();
        return;
      }
      var _ =
          proposer.serve(
              new QueueRound(plan.revision(), draws, List.of(), List.of()), deadline.timeLimit());
    }
  }

  private String seed() {
    byte[] seed = new byte[SEED_BYTES];
    random.nextBytes(seed);
    return HexFormat.of().formatHex(seed);
  }
}
