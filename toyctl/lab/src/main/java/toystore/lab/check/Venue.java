package toystore.lab.check;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.PoolUse;

/**
 * The pools and products of one simulated ticket sale. Only the venue's {@link Promoter} may change
 * their setup in the store.
 *
 * @param hall the name of the pool that has the queue and the sale times. A product that does not
 *     use this pool gets the same sale times directly
 * @param pace the most turns that the queue gives in a minute, or 0 for no limit
 */
public record Venue(
    String hall, int pace, Map<String, Capacity> pools, Map<String, Ticket> tickets) {
  /**
   * The size of a pool, and its limit for each customer.
   *
   * @param limit the most units for one customer, or 0 for no limit
   */
  public record Capacity(long quantity, long limit) {}

  /**
   * A kind of ticket, which is a product in the store.
   *
   * @param uses the units of each pool that one ticket takes
   */
  public record Ticket(int price, long quantity, Map<String, Integer> uses) {
    List<PoolUse> poolUses() {
      return uses.entrySet().stream()
          .map(use -> new PoolUse(use.getKey(), use.getValue()))
          .toList();
    }
  }

  /** Returns the pools that each product uses, as the API's {@link PoolUse} records. */
  public Map<String, List<PoolUse>> uses() {
    Map<String, List<PoolUse>> uses = new HashMap<>();
    tickets.forEach((name, ticket) -> uses.put(name, ticket.poolUses()));
    return uses;
  }

  /**
   * Returns the doors at which a ticket of the product is valid, each with the number of people
   * that the ticket admits there. The doors are the product's pools. A product without pools is its
   * own door.
   */
  Map<String, Integer> seatsByDoor(String product) {
    Map<String, Integer> uses = requireNonNull(tickets.get(product)).uses();
    return uses.isEmpty() ? Map.of(product, 1) : uses;
  }

  /** Returns the products and quantities of a checkout as the lines of a basket. */
  static List<Basket.Line> lines(Checkout checkout) {
    return checkout.lines().stream().map(l -> new Basket.Line(l.name(), l.quantity())).toList();
  }

  Map<String, Long> needs(String product, int quantity) {
    return needs(List.of(new Basket.Line(product, quantity)));
  }

  /** Returns the number of units that the lines take of each product and each pool. */
  Map<String, Long> needs(List<Basket.Line> lines) {
    Map<String, Long> needs = new HashMap<>();
    for (Basket.Line line : lines) {
      long count = line.quantity();
      needs.merge(line.name(), count, Long::sum);
      requireNonNull(tickets.get(line.name()))
          .uses()
          .forEach((pool, units) -> needs.merge(pool, count * units, Long::sum));
    }
    return needs;
  }

  /**
   * Returns the most units of a product or pool that one customer may have, or {@code
   * Long.MAX_VALUE} if there is no limit.
   */
  long limit(String name) {
    Capacity pool = pools.get(name);
    return pool == null || pool.limit() == 0 ? Long.MAX_VALUE : pool.limit();
  }

  /** Returns the products that do not use the hall, and therefore need sale times of their own. */
  List<String> outsideHall() {
    return tickets.entrySet().stream()
        .filter(ticket -> !ticket.getValue().uses().containsKey(hall))
        .map(Map.Entry::getKey)
        .toList();
  }
}
