package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PoolDrawn;
import toystore.order.journal.JournalRows;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.sales.order.checkout.WaitingList;

/**
 * All queues of one order replica. They are derived only from the journal, so every replica has the
 * checkouts in the same order. The thread that applies the order log changes the queues, and any
 * thread may read them.
 *
 * <p>A checkout that arrives before its pool opens is <em>early</em>. At the opening, a
 * <em>draw</em> puts the early checkouts into a random order.
 *
 * <p>H2 stores only the numbers of the waiting checkouts, and a restart rebuilds the queues from
 * their records. The rebuilt queues must be exactly the same as those of a replica that kept
 * running. Each replica counts the participants of a draw in its own queues, and writes that count
 * into the draw's journal record. So different queues would give different journals.
 */
public final class WaitingRoom implements WaitingList, JournalRows.Index {

  /**
   * The name of a value in the journal's index that serves as the version of all queues. The value
   * is the number of the last record that added a waiting checkout, a turn or a draw.
   */
  static final UUID REVISION = CheckoutIds.of("queue revision");

  /** The name of a list in the journal's index. The list has the record numbers of all draws. */
  static final UUID DRAWS = CheckoutIds.of("draws");

  /** The queues by pool name. Empty queues are removed. */
  private final Map<String, PoolQueue> queues = new ConcurrentHashMap<>();

  /**
   * Returns the name of a value in the journal's index. The value is the log time of the last turn
   * in this pool's queue.
   */
  static UUID lastTurnIn(String pool) {
    return CheckoutIds.of("last turn", pool);
  }

  /**
   * Returns the name of a value in the journal's index. The value says how many times this pool's
   * sale had opened by the time of its last draw. A sale can be closed and opened again.
   */
  static UUID drawnOpeningsOf(String pool) {
    return CheckoutIds.of("openings", pool);
  }

  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
    switch (record.entry()) {
      case PoolDrawn(Draw draw, long openings) -> {
        lists.add(DRAWS);
        values.put(drawnOpeningsOf(draw.name()), openings);
        values.put(REVISION, record.number());
      }
      case CheckoutEntry.Waiting _ -> values.put(REVISION, record.number());
      case CheckoutEntry change when isTurn(change) -> {
        values.put(lastTurnIn(poolOf(change.checkout())), record.stamp().timeMs());
        values.put(REVISION, record.number());
      }
      default -> {}
    }
  }

  /**
   * Returns whether this change reserves a checkout that got its turn in a queue, either after
   * waiting or at once.
   */
  static boolean isTurn(CheckoutEntry change) {
    return change.way().reserved() > 0 && change.checkout().entry() != null;
  }

  private static String poolOf(CheckoutRow checkout) {
    return requireNonNull(checkout.entry()).pool();
  }

  /**
   * Returns whether this record, which is about to be applied, adds a checkout that arrived after
   * the opening but still takes part in the draw. That is the case if other checkouts in its queue
   * still await the draw. The draw's record then counts this checkout among its participants.
   */
  boolean joinsDraw(JournalRecord record) {
    return record.entry() instanceof CheckoutEntry.Waiting(_, CheckoutRow checkout)
        && !isEarly(checkout)
        && queue(poolOf(checkout)).early() > 0;
  }

  /**
   * Takes checkouts out of a pending draw if this record, which is about to be applied, shows that
   * they did not take part in the draw. This is needed only for a journal that release 1.1.0 has
   * written. When a replica of that release restarted, it forgot that checkouts which arrived after
   * the opening had joined the draw (see {@link #joinsDraw}). Its later records then treat these
   * checkouts as if they had never joined.
   *
   * <p>Two kinds of record show that checkouts have not joined the draw. The first is a turn,
   * because a leader gives no turn while any checkout of the queue awaits a draw. The second is a
   * draw with fewer participants than the number of checkouts that await it in this replica.
   *
   * @return the numbers of the checkouts that get their positions in the order of arrival instead
   */
  List<Long> leavesDraw(JournalRecord record) {
    return switch (record.entry()) {
      case PoolDrawn(Draw draw, _) -> queue(draw.name()).assignPositionsExcept(draw.entries());
      case CheckoutEntry change when isTurn(change) ->
          queue(poolOf(change.checkout())).assignPositionsExcept(0);
      default -> List.of();
    };
  }

  private static boolean isEarly(CheckoutRow checkout) {
    return requireNonNull(checkout.entry()).early();
  }

  /** Applies the next journal record to the queues. */
  public void add(JournalRecord record) {
    add(record, joinsDraw(record));
  }

  /**
   * Applies a journal record to the queues. {@code joinsDraw} is the result that {@link #joinsDraw}
   * had when the record was first applied.
   */
  void add(JournalRecord record, boolean joinsDraw) {
    switch (record.entry()) {
      case CheckoutEntry.Waiting(_, CheckoutRow checkout) ->
          queues
              .computeIfAbsent(poolOf(checkout), _ -> new PoolQueue())
              .add(checkout, joinsDraw || isEarly(checkout));
      case CheckoutEntry.Turn(_, CheckoutRow checkout) -> remove(checkout);
      case CheckoutEntry.Left(CheckoutRow checkout, _) -> remove(checkout);
      case PoolDrawn(Draw draw, _) -> queue(draw.name()).draw(draw);
      default -> {}
    }
  }

  private void remove(CheckoutRow checkout) {
    PoolQueue queue = queue(poolOf(checkout));
    queue.remove(checkout.number());
    if (queue.length() == 0) {
      queues.remove(poolOf(checkout));
    }
  }

  /** Returns the number of checkouts that wait for a pool. */
  public int length(String pool) {
    return queue(pool).length();
  }

  /** Returns the queue of a pool, which may be empty. */
  PoolQueue queue(String pool) {
    PoolQueue queue = queues.get(pool);
    return queue == null ? new PoolQueue() : queue;
  }

  /** Returns the non-empty queues by pool name. */
  Map<String, PoolQueue> queues() {
    return Collections.unmodifiableMap(queues);
  }

  /**
   * Returns how many hashes {@link #sort} would have to compute: one for each checkout in a draw
   * that is not sorted yet, even if the checkout has left. A draw sorts its checkouts by these
   * hashes, which are called <em>lots</em>, as in a lottery.
   */
  long unsortedLots() {
    return queues.values().stream().mapToLong(PoolQueue::unsortedLots).sum();
  }

  /** Computes the order of all draws that are not sorted yet, so that no later reader has to. */
  void sort() {
    queues.values().forEach(PoolQueue::sort);
  }

  /** Returns the number of waiting checkouts in all queues. */
  long length() {
    return queues.values().stream().mapToLong(PoolQueue::length).sum();
  }

  @Override
  public List<Long> after(long number, int limit) {
    TreeSet<Long> first = new TreeSet<>();
    for (PoolQueue queue : queues.values()) {
      queue
          .entered(number, _ -> true)
          .map(PoolQueue.Waiter::number)
          .takeWhile(next -> first.size() < limit || next < first.last())
          .forEach(next -> {
            first.add(next);
            if (first.size() > limit) {
              first.removeLast();
            }
          });
    }
    return List.copyOf(first);
  }

  @Override
  public @Nullable Long ahead(CheckoutRow checkout) {
    return checkout.state() == Checkout.State.WAITING
        ? queue(poolOf(checkout)).ahead(checkout.number())
        : null;
  }
}
