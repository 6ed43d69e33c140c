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
 * Serves the queues while this replica leads (docs/internals/design/pools.md). One round runs at a
 * time, for new requests or because the stock has changed.
 *
 * <p>A change that is logged during a round counts as later than the round. So the feed can show an
 * expiry just before a turn that was planned without its units. A round that only refuses needs no
 * entry.
 */
public final class QueueService implements Queues {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The shortest time between two questions to the catalog while nobody waits. */
  private static final long IDLE_POLL_MS = 500;

  /** How long the first admission of a leadership waits for the catalog. */
  private static final Duration DOOR_PATIENCE = Duration.ofSeconds(1);

  private static final int SEED_BYTES = 32;

  /** A round sorts no larger draw, because the other requests of its batch would wait for it. */
  static final int MAX_SORTED_IN_ROUND = 5_000;

  /** A follower leaves the processor to the leader at an opening, in case they share one. */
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

  /** The values of {@link SharedRows#changes} and of the revision on which the last plan rested. */
  private long plannedChanges = -1;

  private long plannedRevision = -1;
  private double againAtMs;
  private boolean contended;

  /** Whether this replica has seen things as the leader that another one may have outdated. */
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
   * Tells whom each pool admits. A new leader first asks the catalog, and its polls then keep the
   * answer current.
   */
  public Function<String, Door> doors() throws InterruptedException {
    long term = proposer.term();
    if (askedDoorsInTerm != term) {
      Deadline deadline = Deadline.in(DOOR_PATIENCE);
      try {
        lock(deadline);
        try {
          var _ = rows.refresh(false, List.of(), false, null, deadline);
        } finally {
          lock.unlock();
        }
      } catch (IOException | TimeoutException | ApiException _) {
        // The door works without the catalog.
      }
      askedDoorsInTerm = term;
    }
    return rows::door;
  }

  @Override
  public boolean concern(CheckoutAttempt attempt) {
    BasketHold wanted = requireNonNull(attempt.wanted());
    return (attempt.request() instanceof CheckoutRequest.Create create && create.waits())
        || bringsPlaces(wanted)
        || wanted.lines().stream().anyMatch(line -> rows.hasQueue(line.name()));
  }

  /**
   * Whether the old tickets of an exchange have units of a pool besides those of their product. The
   * rows may be too old to know that pool's queue, and the catalog reports a queue only if it must
   * hold units of its pool.
   */
  private static boolean bringsPlaces(BasketHold wanted) {
    return wanted.brought() != null && wanted.brought().size() > 1;
  }

  @Override
  public void outdated() {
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
   * Asks the catalog for changes, which neither log records, and runs a round only if one may help.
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

  /** Leaves a large draw to the next {@link #poll}, and the requests to the front ends' retries. */
  private boolean awaitsSorting(List<CheckoutAttempt> attempts) {
    if (room.unsortedLots() <= MAX_SORTED_IN_ROUND) {
      return false;
    }
    attempts.forEach(attempt -> attempt.answer(SORTING));
    againAtMs = 0;
    return true;
  }

  /** The shared rows, and the other products of these requests, in one state of the catalog. */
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

  /** The seeds are in the log before any turn is planned, so no failure can change a draw. */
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
