package toystore.toyctl.cluster.verify;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import toystore.protocol.journal.SaleChain;
import toystore.protocol.message.Stock;

/** Compares the stock of each product with the order log (promise P3). */
final class StockComparison {
  private final List<String> findings = new ArrayList<>();
  private final Map<String, SaleChain.Units> atFirst;
  private final Map<String, SaleChain.Units> atFence;
  private final Map<String, SaleChain.Units> atLast;

  /** Takes the units in the journal up to the first stock report, the fence and the last report. */
  StockComparison(
      Map<String, SaleChain.Units> atFirst,
      Map<String, SaleChain.Units> atFence,
      Map<String, SaleChain.Units> atLast) {
    this.atFirst = atFirst;
    this.atFence = atFence;
    this.atLast = atLast;
  }

  /** Descriptions of the differences. */
  List<String> findings() {
    return List.copyOf(findings);
  }

  /**
   * Compares all products of the catalog, and all products that were ordered.
   *
   * @param before the stock that was read before the fence was appended, or null if it could not be
   *     read
   * @param after the stock that was read after the replicas were compared
   * @param ordered the quantity of each product in the orders before the fence, or null if no order
   *     log could be read
   */
  List<VerifyReport.Product> compare(
      Stock.@Nullable Report before, Stock.Report after, @Nullable Map<String, Long> ordered) {
    Map<String, Stock> earlier = new HashMap<>();
    if (before != null) {
      before.stock().forEach(stock -> earlier.put(stock.name(), stock));
    }
    List<VerifyReport.Product> products = new ArrayList<>();
    TreeSet<String> unknown = new TreeSet<>(ordered == null ? List.of() : ordered.keySet());
    for (Stock stock : after.stock()) {
      unknown.remove(stock.name());
      VerifyReport.Product product =
          compare(
              earlier.get(stock.name()),
              stock,
              ordered == null ? null : ordered.getOrDefault(stock.name(), 0L));
      products.add(product);
      if (Boolean.FALSE.equals(product.exact())) {
        findings.add("the stock of " + stock.name() + " does not match the orders");
      }
    }
    for (String name : unknown) {
      long count = ordered == null ? 0 : ordered.getOrDefault(name, 0L);
      products.add(new VerifyReport.Product(name, 0, 0, 0, 0, count, false, 0, null, 0));
      findings.add(name + " was ordered, but the catalog does not have it");
    }
    return products;
  }

  /**
   * Compares one product. If the first stock report counts an item as sold, an order before the
   * fence must contain the item. If an order before the fence contains an item, the second stock
   * report must count the item as sold, or as held if the catalog does not know of the order yet.
   * The units of the journal are left out of this, because each report must reflect them exactly.
   */
  private VerifyReport.Product compare(
      @Nullable Stock before, Stock after, @Nullable Long ordered) {
    SaleChain.Units fenced = units(atFence, after);
    long purchased = requireNonNullElse(ordered, 0L) - fenced.ordered();
    return new VerifyReport.Product(
        after.name(),
        after.stocked(),
        after.onHand(),
        after.held(),
        after.sold(),
        ordered,
        ordered == null
            ? null
            : (before == null
                    || (isBalanced(before, atFirst) && purchased(before, atFirst) <= purchased))
                && isBalanced(after, atLast)
                && purchased <= purchased(after, atLast) + after.held(),
        after.reservedUnits(),
        ordered == null ? null : fenced.returned(),
        requireNonNullElse(after.shortfall(), 0L));
  }

  private static SaleChain.Units units(Map<String, SaleChain.Units> journal, Stock stock) {
    return journal.getOrDefault(stock.name(), SaleChain.Units.NONE);
  }

  /** The units that purchases outside the journal have taken, whether they came back or not. */
  private static long purchased(Stock stock, Map<String, SaleChain.Units> journal) {
    return stock.sold() - units(journal, stock).ordered() + units(journal, stock).returned();
  }

  private static boolean isBalanced(Stock stock, Map<String, SaleChain.Units> journal) {
    return stock.stocked() == stock.onHand() + stock.held() + stock.reservedUnits() + stock.sold()
        && stock.reservedUnits() == units(journal, stock).reserved()
        && stock.onHand() >= 0
        && stock.held() >= 0
        && stock.sold() >= 0;
  }
}
