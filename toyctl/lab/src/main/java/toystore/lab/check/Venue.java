package toystore.lab.check;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.PoolUse;

/**
 * The pools and products of one event. Nobody but its {@link Promoter} changes them.
 *
 * @param hall the pool with the queue and the sale times. A ticket that does not use it has the
 *     same times itself
 * @param pace the most turns in a minute, or 0 for any number
 */
public record Venue(
    String hall, int pace, Map<String, Capacity> pools, Map<String, Ticket> tickets) {
  /**
   * A pool.
   *
   * @param limit the most units for one customer, or 0 for any number
   */
  public record Capacity(long quantity, long limit) {}

  /**
   * A product.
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

  /** The pools of each product, in the form of the API. */
  public Map<String, List<PoolUse>> uses() {
    Map<String, List<PoolUse>> uses = new HashMap<>();
    tickets.forEach((name, ticket) -> uses.put(name, ticket.poolUses()));
    return uses;
  }

  /** Where a ticket of a product is admitted, and for how many people. */
  Map<String, Integer> places(String product) {
    Map<String, Integer> uses = requireNonNull(tickets.get(product)).uses();
    return uses.isEmpty() ? Map.of(product, 1) : uses;
  }

  /** The lines of the basket that a checkout shows. */
  static List<Basket.Line> lines(Checkout checkout) {
    return checkout.lines().stream().map(l -> new Basket.Line(l.name(), l.quantity())).toList();
  }

  Map<String, Long> needs(String product, int quantity) {
    return needs(List.of(new Basket.Line(product, quantity)));
  }

  /** What these lines take of each product and pool. */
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

  /** The limit of a product or pool for one customer. */
  long limit(String name) {
    Capacity pool = pools.get(name);
    return pool == null || pool.limit() == 0 ? Long.MAX_VALUE : pool.limit();
  }

  /** The products that have sale times of their own. */
  List<String> outsideHall() {
    return tickets.entrySet().stream()
        .filter(ticket -> !ticket.getValue().uses().containsKey(hall))
        .map(Map.Entry::getKey)
        .toList();
  }
}
