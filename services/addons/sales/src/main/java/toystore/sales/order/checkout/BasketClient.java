package toystore.sales.order.checkout;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import toystore.internal.call.CatalogCalls;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;
import toystore.order.journal.Journal;
import toystore.order.log.leader.HoldIds;
import toystore.protocol.api.Basket;
import toystore.replica.LeadershipListener;

/**
 * The order leader's client for the catalog. It sends the catalog the stock changes
 * (<em>moves</em>) of new journal records, and asks it to hold the units of baskets. Every call
 * sends the outstanding moves first, so that returned units can be held again at once.
 */
public final class BasketClient implements LeadershipListener {
  private static final int MAX_RELEASES = 5_000;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final LeaderClient catalog;
  private final HoldIds ids;
  private final Journal.View journal;

  /** Lets only one call to the catalog run at a time, so that no move is sent twice. */
  private final ReentrantLock lock = new ReentrantLock(true);

  private final Queue<UUID> released = new ConcurrentLinkedQueue<>();

  /**
   * The number of journal records whose moves the catalog has applied, or -1 if this leader has not
   * asked it yet.
   */
  private volatile long appliedRecords = -1;

  private volatile long ownsSinceNanos = System.nanoTime();

  public BasketClient(LeaderClient catalog, HoldIds ids, Journal.View journal) {
    this.catalog = catalog;
    this.ids = ids;
    this.journal = journal;
  }

  @Override
  public void leadershipStarted(long term) {
    disownHolds();
  }

  /**
   * Gives up tracking the holds that were requested so far, because this leader may never learn
   * whether they were used. Normally the leader reports the outcome of each hold to the catalog.
   * The next call tells the catalog to expect no report for these holds, and the catalog then asks
   * the order replicas for their outcomes.
   */
  public void disownHolds() {
    ownsSinceNanos = System.nanoTime();
    appliedRecords = -1;
  }

  long appliedRecords() {
    return appliedRecords;
  }

  public UUID newHoldId(Deadline deadline) throws IOException {
    ids.learnCatalogTime(deadline);
    return ids.newHoldId();
  }

  /** Returns 128 secure random bits for the id of a checkout. */
  public static UUID secret() {
    byte[] bytes = new byte[16];
    RANDOM.nextBytes(bytes);
    ByteBuffer bits = ByteBuffer.wrap(bytes);
    return new UUID(bits.getLong(), bits.getLong());
  }

  /** Converts a hold that the catalog has granted into the form in which a log entry stores it. */
  public CheckoutStep.Held held(BasketHold hold, long askedAtMs, BasketHold.Granted granted) {

    return new CheckoutStep.Held(
        hold.holdId(), askedAtMs, secret(), granted.lines(), granted.pools());
  }

  /**
   * Releases a hold with the next call to the catalog. The caller must be sure that no journal
   * record can ever use the hold.
   */
  public void release(CheckoutStep.Held held) {
    released.addAll(held.holds());
  }

  /**
   * Sends the catalog all outstanding moves and releases. When this method returns, every front end
   * shows the units that were returned or released before the call.
   */
  public void update(Deadline deadline) throws IOException, InterruptedException, TimeoutException {
    var _ = hold(List.of(), deadline);
  }

  /**
   * Like {@link #update}, but then requests the holds, and returns the catalog's answer for each.
   * Together, the holds must fit into one {@link ByteBudget}.
   */
  public List<BasketHold.Answer> hold(List<BasketHold> holds, Deadline deadline)
      throws IOException, InterruptedException, TimeoutException {
    if (!lock.tryLock(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException();
    }
    try {
      long end = journal.count();
      while (!holds.isEmpty() || appliedRecords < end || !released.isEmpty()) {
        long from = appliedRecords;
        StockMove.Page moves = journal.moves(from < 0 ? end : Math.min(from, end), end);
        List<UUID> releases = released.stream().limit(MAX_RELEASES).toList();
        // Send the requests for holds together with the last page of moves. But if a move in that
        // page has a large basket, request the holds in a further call, because two of the largest
        // baskets do not fit into one message.
        boolean withHolds =
            !holds.isEmpty()
                && from >= 0
                && moves.end() == end
                && moves.moves().stream()
                    .allMatch(move -> move.lines().size() < Basket.MAX_LINES / 4);
        long ownedForMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ownsSinceNanos);
        BasketHold.Answers answers =
            call(
                new BasketHold.Batch(moves, releases, withHolds ? holds : List.of(), ownedForMs),
                deadline);
        appliedRecords = answers.followed();
        releases.forEach(_ -> released.remove());
        if (withHolds) {
          return answers.answers();
        }
      }
      return List.of();
    } finally {
      lock.unlock();
    }
  }

  private BasketHold.Answers call(BasketHold.Batch batch, Deadline deadline) throws IOException {
    BasketHold.Answers answers = catalog.ask(CatalogCalls.BASKET_HOLDS.with(batch), deadline);
    ids.observeCatalogTime(answers.logTimeMs());
    return answers;
  }
}
