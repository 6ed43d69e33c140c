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
    // Each period has one draw, so the number of earlier draws is the number of this draw's period.
    // The draw must include every waiting checkout that was requested since that period began. It
    // may leave out a checkout from an earlier period, because an earlier draw may already have
    // given that checkout a position.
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
   * Checks a basket that is about to take its units. Reports a violation if the draw of the
   * basket's period has not happened yet. Also reports a violation if a checkout waits ahead of the
   * basket, and the store certainly had enough units for that checkout.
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
        // Consider only the checkouts that were requested in the period of the latest draw, because
        // the store may serve no others. Checkouts of a later period still wait for their draw.
        // Checkouts of an earlier period only wait for the store to end them, because their sale
        // has closed.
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
