package toystore.tests.system.sales;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a seller believes to have stocked, and what the buyers have paid. A method fails if the
 * store has done something that this ledger cannot explain. It knows no rule of the store.
 */
final class SellersLedger {
  /**
   * @param valid the tickets that the buyer has not given back
   * @param keptCents what the buyer has paid, less all refunds
   * @param inside for each pool, the guests who got in there
   */
  record Sale(
      long number,
      String proof,
      String product,
      Set<String> pools,
      int valid,
      long keptCents,
      Map<String, Integer> inside) {}

  /** The units that each product may still sell. A retired one has none. */
  private final Map<String, Integer> offered = new TreeMap<>();

  private final Set<String> retired = new TreeSet<>();
  private final Map<String, Integer> places = new TreeMap<>();
  private final Map<String, Set<String>> uses = new TreeMap<>();
  private final Map<Long, Sale> sales = new TreeMap<>();

  SellersLedger copy() {
    SellersLedger copy = new SellersLedger();
    copy.offered.putAll(offered);
    copy.retired.addAll(retired);
    copy.places.putAll(places);
    copy.uses.putAll(uses);
    copy.sales.putAll(sales);
    return copy;
  }

  List<String> products() {
    return List.copyOf(offered.keySet());
  }

  List<String> retired() {
    return List.copyOf(retired);
  }

  List<String> pools() {
    return List.copyOf(places.keySet());
  }

  List<Sale> sales() {
    return new ArrayList<>(sales.values());
  }

  void addPool(String pool, int quantity) {
    places.put(pool, quantity);
  }

  /** A retired product that is added again offers only the new units. */
  void add(String product, int quantity) {
    retired.remove(product);
    offered.put(product, quantity);
    uses.putIfAbsent(product, Set.of());
  }

  void restock(String product, int quantity) {
    offered.merge(product, quantity, Integer::sum);
  }

  void retire(String product) {
    retired.add(product);
  }

  /** The seller means a further pool, which also counts the earlier sales. */
  void join(String product, String pool) {
    Set<String> pools = new TreeSet<>(requireNonNull(uses.get(product)));
    pools.add(pool);
    uses.put(product, pools);
  }

  void sell(long number, String proof, String product, int quantity, long paidCents) {
    assertThat(retired).as("retired products").doesNotContain(product);
    assertThat(offered.merge(product, -quantity, Integer::sum))
        .as("the units of %s that are left", product)
        .isNotNegative();
    Set<String> pools = requireNonNull(uses.get(product));
    sales.put(number, new Sale(number, proof, product, pools, quantity, paidCents, Map.of()));
    for (String pool : pools) {
      int taken = 0;
      for (Sale sale : sales.values()) {
        if (requireNonNull(uses.get(sale.product())).contains(pool)) {
          taken += Math.max(sale.valid(), sale.inside().getOrDefault(pool, 0));
        }
      }
      assertThat(taken)
          .as("the guests of %s", pool)
          .isLessThanOrEqualTo(requireNonNull(places.get(pool)));
    }
  }

  /** All valid tickets of the sale have got in. */
  void admit(Sale sale, String pool) {
    Map<String, Integer> inside = new TreeMap<>(sale.inside());
    inside.merge(pool, sale.valid(), Math::max);
    update(sale, sale.valid(), sale.keptCents(), inside);
  }

  /** Returned tickets bring at most their part of what the seller still has, with its odd cents. */
  void refund(Sale sale, int returned, long cents) {
    long most =
        returned == 0 ? sale.keptCents() : Math.ceilDiv(sale.keptCents(), sale.valid()) * returned;
    assertThat(cents)
        .as("the refund for %d tickets of %s", returned, sale)
        .isLessThanOrEqualTo(Math.min(most, sale.keptCents()));
    restock(sale.product(), returned);
    update(sale, sale.valid() - returned, sale.keptCents() - cents, sale.inside());
  }

  private void update(Sale sale, int valid, long keptCents, Map<String, Integer> inside) {
    sales.put(
        sale.number(),
        new Sale(
            sale.number(), sale.proof(), sale.product(), sale.pools(), valid, keptCents, inside));
  }
}
