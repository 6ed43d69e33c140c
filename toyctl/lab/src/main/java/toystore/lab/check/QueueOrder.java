package toystore.lab.check;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Draw;

/**
 * Derives the order of one queue from the feed, and reports each basket that is served ahead of a
 * waiting checkout that should have come first (promise P13 in docs/internals/correctness.md).
 *
 * <p>A sale can open and close several times. A <em>period</em> lasts from one close to the next,
 * and the periods are numbered from 0. Each period has one <em>draw</em>, which puts the waiting
 * checkouts into a random order at the opening.
 */
final class QueueOrder {
  /** A checkout that waits, with the period in which it was requested. */
  private record Waiter(String id, String customer, Map<String, Long> needs, int period) {}

  private final PoolStock stock;
  private final Violations violations;
  private final SequencedMap<String, Waiter> waiters = new LinkedHashMap<>();
  private final Set<String> customers = new HashSet<>();
  private int draws;

  QueueOrder(PoolStock stock, Violations violations) {
    this.stock = stock;
    this.violations = violations;
  }

  void entered(String id, String customer, Map<String, Long> needs, int period) {
    waiters.put(id, new Waiter(id, customer, needs, period));
    if (!customers.add(customer)) {
      violations.add(customer + " has two positions in one queue");
    }
  }

  void left(String id) {
    Waiter waiter = waiters.remove(id);
    if (waiter != null) {
      customers.remove(waiter.customer());
    }
  }

  void drawn(Draw draw) {
    // The draw must include every checkout that was requested in the draw's period or later. It
    // need not include a checkout of an earlier period, which may have a position from an earlier
    // draw.
    long early = waiters.values().stream().filter(waiter -> waiter.period() >= draws).count();
    if (draw.entries() < early || draw.entries() > waiters.size()) {
      violations.add(
          "a draw of "
              + draw.name()
              + " has "
              + draw.entries()
              + " entries, but "
              + early
              + " waited for it");
    }
    SortedMap<byte[], Waiter> byLot = new TreeMap<>(Arrays::compareUnsigned);
    for (int i = Math.min(draw.entries(), waiters.size()); i > 0; i--) {
      Waiter waiter = waiters.pollLastEntry().getValue();
      byLot.put(draw.lot(waiter.id()), waiter);
    }
    byLot.values().forEach(waiter -> waiters.put(waiter.id(), waiter));
    draws++;
  }

  /**
   * Checks a basket that is about to take its units. The draw of its period must have happened, and
   * no checkout ahead of it in the queue may be one that the store could certainly have filled.
   *
   * @param id the id of the basket's checkout, or null for a purchase. A basket that is not in the
   *     queue is treated as being behind all waiting checkouts
   */
  void served(String who, @Nullable String id, Map<String, Long> needs, int period) {
    if (draws <= period) {
      violations.add(who + " has taken units before the draw");
    }
    waiters.values().stream()
        .takeWhile(ahead -> !ahead.id().equals(id))
        // Only checkouts of the latest draw's period can be served. Checkouts of a later period
        // wait for their draw, and those of an earlier period wait for the store to end them after
        // the close.
        .filter(ahead -> ahead.period() == draws - 1)
        .filter(ahead -> stock.surelyFits(ahead.needs(), ahead.customer(), needs))
        .findFirst()
        .ifPresent(ahead ->
            violations.add(
                who
                    + (waiters.containsKey(id)
                        ? " had its turn before"
                        : " did not wait, and has passed")
                    + " checkout "
                    + ahead.id()
                    + ", which could have been filled"));
  }

  int draws() {
    return draws;
  }

  int length() {
    return waiters.size();
  }
}
