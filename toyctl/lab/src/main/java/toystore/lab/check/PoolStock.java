package toystore.lab.check;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how many units of each product and pool of a {@link Venue} are taken (reserved or sold),
 * as the events of the feed arrive. Reports a violation if a product or pool is oversold, or if a
 * customer exceeds a limit (promise P12 in docs/internals/correctness.md).
 */
final class PoolStock {
  private static final class Units {
    long now;

    /**
     * The total of all units that were ever taken, including those that were given back later. When
     * the feed shows a decision of the store, this total is an upper bound for the units that were
     * taken at the time of that decision. The field {@code now} can be too low for this purpose,
     * because units may have been given back between the decision and its event in the feed.
     */
    long ever;

    void add(long units) {
      now += units;
      ever += Math.max(0, units);
    }
  }

  private final Venue venue;
  private final Violations violations;
  private final Map<String, Long> stocked = new HashMap<>();
  private final Map<String, Units> taken = new HashMap<>();
  private final Map<List<String>, Units> ofCustomers = new HashMap<>();
  private long mostPerCustomer;

  PoolStock(Venue venue, Violations violations) {
    this.venue = venue;
    this.violations = violations;
    venue.pools().forEach((name, pool) -> restock(name, pool.quantity()));
    venue.tickets().forEach((name, ticket) -> restock(name, ticket.quantity()));
  }

  void restock(String name, long units) {
    stocked.merge(name, units, Long::sum);
  }

  void take(Map<String, Long> needs, @Nullable String customer) {
    needs.forEach((name, units) -> {
      taken(name).add(units);
      if (taken(name).now > stocked(name)) {
        violations.add(
            name
                + " is oversold: "
                + taken(name).now
                + " of "
                + stocked(name)
                + " units are taken");
      }
      if (customer != null) {
        Units has = of(customer, name);
        has.add(units);
        mostPerCustomer = Math.max(mostPerCustomer, name.equals(venue.hall()) ? has.now : 0);
        if (has.now > venue.limit(name)) {
          violations.add(customer + " has " + has.now + " of " + name + ", more than the limit");
        }
      }
    });
  }

  void giveBack(Map<String, Long> needs, @Nullable String customer, boolean restock) {
    needs.forEach((name, units) -> {
      taken(name).add(restock ? -units : 0);
      if (customer != null) {
        of(customer, name).add(-units);
      }
    });
  }

  /**
   * Returns whether the store certainly had enough units for a waiting checkout at the time when it
   * served another basket instead. Returns false if the checkout could have exceeded a limit of its
   * customer.
   *
   * <p>The feed does not show exactly how many units were free at that time, so this method uses a
   * lower bound. The bound is the number of units that were never taken, or the number that the
   * other basket got, whichever is larger. Units that were given back are not counted as free. The
   * store may have chosen the other basket before they were given back, even if the feed shows
   * their return first.
   *
   * @param needs the units of each product and pool that the waiting checkout needs
   * @param chosen the units of each product and pool that the other basket got
   */
  boolean surelyFits(Map<String, Long> needs, String customer, Map<String, Long> chosen) {
    return needs.entrySet().stream()
        .allMatch(need -> {
          String name = need.getKey();
          long free = Math.max(stocked(name) - taken(name).ever, chosen.getOrDefault(name, 0L));
          return need.getValue() <= free
              && of(customer, name).ever + need.getValue() <= venue.limit(name);
        });
  }

  /** Returns the number of the hall's seats that are reserved or sold. */
  long takenOfHall() {
    return taken(venue.hall()).now;
  }

  /** Returns the most seats in the hall that one customer has ever had. */
  long mostPerCustomer() {
    return mostPerCustomer;
  }

  private long stocked(String name) {
    return requireNonNull(stocked.get(name));
  }

  private Units taken(String name) {
    return taken.computeIfAbsent(name, _ -> new Units());
  }

  private Units of(String customer, String name) {
    return ofCustomers.computeIfAbsent(List.of(customer, name), _ -> new Units());
  }
}
