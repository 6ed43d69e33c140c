package toystore.order.purchase;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import toystore.internal.call.CatalogCalls;
import toystore.internal.id.TimeOrderedIds;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.time.Deadline;
import toystore.node.rpc.Batcher;
import toystore.node.rpc.DeadlineItem;
import toystore.node.rpc.LeaderClient;
import toystore.node.timer.RestingTimer;
import toystore.order.log.leader.HoldIds;
import toystore.replica.LogClock;
import toystore.settings.BatchSettings;

/**
 * Asks the catalog for holds, and reports their outcomes to the catalog. A hold is <i>settled</i>
 * if an order refers to it, and <i>released</i> if no order can ever refer to it. An outcome is
 * sent with the next batch of hold requests, or on its own if no batch is sent within 100 to 200
 * ms.
 *
 * <p>An outcome that cannot be delivered by the deadline is dropped. The catalog later notices that
 * the hold is still open, and asks the order leader for its outcome (step 7 in
 * docs/internals/design/purchase.md).
 */
public final class HoldClient implements HoldIds, AutoCloseable {
  private static final Duration OUTCOME_PERIOD = Duration.ofMillis(100);

  /**
   * The timer's interval while there are no outcomes to send. It can be long, because each new
   * outcome wakes the timer.
   */
  private static final Duration IDLE_PERIOD = Duration.ofHours(1);

  /** Maximum number of outcomes of each kind that are kept while the catalog is unreachable. */
  private static final int MAX_OUTCOMES = 4096;

  private final LeaderClient catalog;

  /**
   * Estimates the time on the clock of the catalog's Raft log, from the times in the catalog's
   * answers.
   */
  private final LogClock catalogClock = new LogClock();

  private final TimeOrderedIds holdIds = new TimeOrderedIds();
  private final Duration outcomeTimeout;
  private final Batcher<DeadlineItem<Hold>, Hold.Answer> holds;
  private final RestingTimer timer;

  /**
   * Whether a batch of hold requests has carried outcomes to the catalog since the timer last ran.
   */
  private final AtomicBoolean carried = new AtomicBoolean();

  private final Object lock = new Object();
  private List<Hold.Settled> settled = new ArrayList<>();
  private List<UUID> released = new ArrayList<>();

  /**
   * Creates a client of the catalog's leader.
   *
   * @param outcomeTimeout the time limit for a request that reports outcomes and requests no holds
   */
  public HoldClient(LeaderClient catalog, Duration outcomeTimeout, BatchSettings sizes) {
    this.catalog = catalog;
    this.outcomeTimeout = outcomeTimeout;
    this.holds =
        new Batcher<>(
            "hold-batch",
            sizes.maxSize(),
            sizes.maxQueued(),
            2,
            DeadlineItem::isWanted,
            this::send);
    this.timer = new RestingTimer("hold-outcomes", OUTCOME_PERIOD, IDLE_PERIOD, this::sendOutcomes);
    timer.start();
  }

  /**
   * Asks the catalog to hold stock. The calling thread sends the request itself if fewer than two
   * batches are in flight. A hold request that is still queued at the deadline is never sent.
   *
   * @return one answer for each hold, in order
   */
  List<CompletableFuture<Hold.Answer>> holdAll(List<Hold> wanted, Deadline deadline) {
    return holds.sendAll(wanted.stream().map(hold -> new DeadlineItem<>(hold, deadline)).toList());
  }

  /**
   * Asks the catalog for the time of its Raft log, unless an earlier answer has already supplied
   * that time. Call this method before {@link #newHoldId}.
   */
  @Override
  public void learnCatalogTime(Deadline deadline) throws IOException {
    if (!catalogClock.isKnown()) {
      var _ = post(new Hold.Batch(List.of(), Hold.Report.NONE), deadline);
    }
  }

  /**
   * Returns a new hold id, which contains the estimated time of the catalog's Raft log.
   *
   * <p>The catalog remembers a hold for some time after it is settled or released, and uses the
   * time in the id to decide when to forget it. A wall clock would not do for this. If the wall
   * clock were ahead, the catalog would remember the hold for too long. If it were behind, the
   * catalog would treat the new hold as an old hold that has already ended.
   *
   * @throws IllegalStateException if the time of the catalog's Raft log is not known yet
   */
  @Override
  public UUID newHoldId() {
    if (!catalogClock.isKnown()) {
      throw new IllegalStateException("the time of the catalog's log is not known yet");
    }
    return holdIds.next(catalogClock.estimateMs());
  }

  @Override
  public void observeCatalogTime(long logTimeMs) {
    catalogClock.observe(logTimeMs);
  }

  /** Reports that an order refers to this hold. */
  void reportSettled(Hold.Settled hold) {
    synchronized (lock) {
      if (settled.size() < MAX_OUTCOMES) {
        settled.add(hold);
      }
    }
    timer.wake();
  }

  /** Reports that no order can ever refer to this hold. */
  void reportReleased(UUID holdId) {
    synchronized (lock) {
      if (released.size() < MAX_OUTCOMES) {
        released.add(holdId);
      }
    }
    timer.wake();
  }

  private Hold.Report takeOutcomes() {
    synchronized (lock) {
      Hold.Report outcomes = new Hold.Report(settled, released);
      if (!outcomes.isEmpty()) {
        settled = new ArrayList<>();
        released = new ArrayList<>();
      }
      return outcomes;
    }
  }

  private List<Hold.Answer> send(List<DeadlineItem<Hold>> batch) throws IOException {
    Hold.Report outcomes = takeOutcomes();
    if (!outcomes.isEmpty()) {
      carried.set(true);
    }
    try {
      return post(new Hold.Batch(DeadlineItem.items(batch), outcomes), DeadlineItem.latest(batch));
    } catch (IOException | RuntimeException e) {
      // Queue the outcomes again for a later call. This call may have failed only because the
      // deadline of its hold requests was short. It is harmless if the catalog gets an outcome
      // twice.
      outcomes.settled().forEach(this::reportSettled);
      outcomes.released().forEach(this::reportReleased);
      throw e;
    }
  }

  /**
   * Sends the queued outcomes in a request of their own, unless batches of hold requests are
   * carrying outcomes anyway. The timer calls this method. Returns false if there was nothing to
   * do.
   */
  boolean sendOutcomes() {
    if (carried.getAndSet(false)) {
      // A batch has just carried outcomes, so the next batch will probably carry the queued
      // outcomes too. Waiting for it saves an entry in the catalog's Raft log.
      return true;
    }
    Hold.Report outcomes = takeOutcomes();
    if (outcomes.isEmpty()) {
      return false;
    }
    try {
      post(new Hold.Batch(List.of(), outcomes), Deadline.in(outcomeTimeout));
    } catch (IOException | RuntimeException e) {
      System.getLogger(HoldClient.class.getName())
          .log(
              System.Logger.Level.INFO,
              "cannot report "
                  + outcomes.settled().size()
                  + " settled holds; the catalog will ask for their outcomes: "
                  + e);
    }
    return true;
  }

  private List<Hold.Answer> post(Hold.Batch batch, Deadline deadline) throws IOException {
    Hold.Answers answers = catalog.ask(CatalogCalls.HOLDS.with(batch), deadline);
    catalogClock.observe(answers.logTimeMs());
    return answers.answers();
  }

  /** Closes this client without sending the remaining outcomes. The catalog will ask for them. */
  @Override
  public void close() {
    timer.close();
    holds.close();
  }
}
