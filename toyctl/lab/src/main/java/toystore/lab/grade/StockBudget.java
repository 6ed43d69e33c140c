package toystore.lab.grade;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import toystore.lab.grade.judge.ShopRequest.Buy;

/**
 * Chooses the grader's purchases so that no product sells out, because a store may restock a
 * sold-out product automatically. The budget of a product is the number of units that the grader
 * may still buy. A fifth of each product's stock is left out of the budget. So a product does not
 * sell out even if a faulty store deducts some purchases twice.
 */
final class StockBudget {
  /** The largest quantity of a purchase. */
  static final int MOST_UNITS = 3;

  private final Map<String, Long> spare = new LinkedHashMap<>();
  private final Random random;
  private final int largest;

  StockBudget(Map<String, Long> stock, Random random) {
    this.random = random;
    stock.forEach((name, units) -> spare.put(name, Math.clamp(units - 1 - units / 5, 0L, 10_000L)));
    this.largest = Math.clamp(1 + units() / 150, 1, MOST_UNITS);
  }

  long units() {
    return spare.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the products that can still be bought within the budget. */
  List<String> products() {
    return spare.keySet().stream().filter(name -> spare.getOrDefault(name, 0L) > 0).toList();
  }

  /**
   * Lowers the remaining budget of a product to at most {@code units}. Call this after making
   * purchases that this class has not chosen.
   */
  void limit(String product, long units) {
    spare.merge(product, Math.max(0, units), Math::min);
  }

  /**
   * Returns a purchase of one unit of the first product that can still be bought, and deducts it
   * from the budget.
   */
  Buy takeOne() {
    String name = products().getFirst();
    spare.merge(name, -1L, Long::sum);
    return new Buy(name, 1);
  }

  /**
   * Returns up to {@code count} random purchases of any products, and deducts them from the budget.
   */
  List<Buy> take(long count) {
    return take(count, products());
  }

  /**
   * Returns up to {@code count} random purchases of the given products, and deducts them from the
   * budget.
   */
  List<Buy> take(long count, List<String> products) {
    List<Buy> purchases = new ArrayList<>();
    List<String> left = new ArrayList<>(products);
    left.retainAll(products());
    while (purchases.size() < count && !left.isEmpty()) {
      String name = left.get(random.nextInt(left.size()));
      long quantity = Math.min(1 + random.nextInt(largest), spare.getOrDefault(name, 0L));
      purchases.add(new Buy(name, quantity));
      if (spare.merge(name, -quantity, Long::sum) == 0) {
        left.remove(name);
      }
    }
    return purchases;
  }

  /**
   * Divides the remaining budget into {@code rounds} equal parts, and returns how many purchases of
   * average quantity fit into one part.
   */
  long purchasesPerRound(int rounds) {
    return 2 * units() / (1 + largest) / rounds;
  }
}
