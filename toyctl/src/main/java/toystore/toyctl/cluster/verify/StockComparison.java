package toystore.toyctl.cluster.verify;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalChain;

/**
 * Checks that the catalog's stock of each product and each pool matches the orders and the journal
 * (promise P3 in docs/internals/correctness.md).
 *
 * <p>Clients may buy during the check, so it uses three points in time. First, the catalog reports
 * its stock. Next, a <em>fence</em> (an entry of the Raft log) marks which orders are counted.
 * Last, the catalog reports its stock again.
 */
final class StockComparison {
  private final List<String> findings = new ArrayList<>();
  private final Map<String, JournalChain.Units> atFirst;
  private final Map<String, JournalChain.Units> atFence;
  private final Map<String, JournalChain.Units> atLast;

  /**
   * Creates a comparison from the journal's totals of reserved, ordered and returned units, by
   * product or pool.
   *
   * @param atFirst the totals of the records that the catalog had applied at its first stock report
   * @param atFence the totals of the records before the fence
   * @param atLast the totals of the records that the catalog had applied at its last stock report
   */
  StockComparison(
      Map<String, JournalChain.Units> atFirst,
      Map<String, JournalChain.Units> atFence,
      Map<String, JournalChain.Units> atLast) {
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
   * @param ordered the quantity of each product in the orders before the fence, or null if the
   *     orders could not be read
   */
  List<VerifyReport.Product> compare(
      Stock.@Nullable Report before, Stock.Report after, @Nullable Map<String, Long> ordered) {
    Map<String, Stock> earlier = byName(before);
    List<VerifyReport.Product> products = new ArrayList<>();
    TreeSet<String> unknown = new TreeSet<>(ordered == null ? List.of() : ordered.keySet());
    for (Stock stock : after.stock()) {
      if (stock.saleSetup().pool()) {
        continue;
      }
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
   * Compares all pools of the catalog, and all pools that occur in the journal.
   *
   * @param journalRead whether the journal could be read up to the last record that the catalog had
   *     applied at its last stock report
   */
  List<VerifyReport.Product> comparePools(
      Stock.@Nullable Report before, Stock.Report after, boolean journalRead) {
    Map<String, Stock> earlier = byName(before);
    Set<String> unknown = new TreeSet<>();
    if (journalRead) {
      atLast.keySet().stream()
          .filter(name -> atLast.getOrDefault(name, JournalChain.Units.NONE).pool())
          .forEach(unknown::add);
    }
    List<VerifyReport.Product> pools = new ArrayList<>();
    for (Stock pool : after.stock()) {
      if (pool.saleSetup().pool()) {
        unknown.remove(pool.name());
        Stock first = earlier.get(pool.name());
        boolean exact = (first == null || isExactPool(first, atFirst)) && isExactPool(pool, atLast);
        pools.add(
            journalRead
                ? result(pool, units(atFence, pool).ordered(), exact)
                : result(pool, null, null));
        if (journalRead && !exact) {
          findings.add("the stock of the pool " + pool.name() + " does not match the journal");
        }
      }
    }
    for (String name : unknown) {
      JournalChain.Units units = atLast.getOrDefault(name, JournalChain.Units.NONE);
      pools.add(
          new VerifyReport.Product(
              name, 0, 0, 0, 0, units.ordered(), false, 0, units.returned(), 0));
      findings.add("units of the pool " + name + " were taken, but the catalog does not have it");
    }
    return pools;
  }

  /**
   * Returns whether the stock of a pool equals the totals of the journal. Every reservation, sale
   * and return of a pool's units is a journal record, so each stock report must agree with the
   * journal exactly.
   */
  private static boolean isExactPool(Stock pool, Map<String, JournalChain.Units> journal) {
    return isBalanced(pool, journal) && purchased(pool, journal) == 0;
  }

  private static Map<String, Stock> byName(Stock.@Nullable Report report) {
    Map<String, Stock> byName = new HashMap<>();
    if (report != null) {
      report.stock().forEach(stock -> byName.put(stock.name(), stock));
    }
    return byName;
  }

  /**
   * Compares the stock of one product with its orders. Some orders, such as those of checkouts, are
   * made by a journal record. For the units of these orders, each stock report must match the
   * journal exactly.
   *
   * <p>Direct purchases have no journal record, and clients may make more of them between the stock
   * reports and the fence. So the directly purchased units in the orders before the fence can only
   * be checked against two bounds. They must be at least the purchased units of the first stock
   * report, and at most the purchased units plus the held units of the last report. Held units
   * count because the catalog keeps holding the units of a purchase until it learns that the order
   * was placed.
   */
  private VerifyReport.Product compare(
      @Nullable Stock before, Stock after, @Nullable Long ordered) {
    long purchased = requireNonNullElse(ordered, 0L) - units(atFence, after).ordered();
    return result(
        after,
        ordered,
        ordered == null
            ? null
            : (before == null
                    || (isBalanced(before, atFirst) && purchased(before, atFirst) <= purchased))
                && isBalanced(after, atLast)
                && purchased <= purchased(after, atLast) + after.held());
  }

  private VerifyReport.Product result(
      Stock stock, @Nullable Long ordered, @Nullable Boolean exact) {
    return new VerifyReport.Product(
        stock.name(),
        stock.stocked(),
        stock.onHand(),
        stock.held(),
        stock.sold(),
        ordered,
        exact,
        stock.reservedUnits(),
        ordered == null ? null : units(atFence, stock).returned(),
        requireNonNullElse(stock.shortfall(), 0L));
  }

  private static JournalChain.Units units(Map<String, JournalChain.Units> journal, Stock stock) {
    return journal.getOrDefault(stock.name(), JournalChain.Units.NONE);
  }

  /**
   * Returns how many units were sold by direct purchases, according to a stock report. These
   * purchases have no journal record, so the number is the part of the catalog's sold units that
   * the journal does not explain. It includes purchased units that were returned later.
   */
  private static long purchased(Stock stock, Map<String, JournalChain.Units> journal) {
    return stock.sold() - units(journal, stock).ordered() + units(journal, stock).returned();
  }

  private static boolean isBalanced(Stock stock, Map<String, JournalChain.Units> journal) {
    return stock.stocked() == stock.onHand() + stock.held() + stock.reservedUnits() + stock.sold()
        && stock.reservedUnits() == units(journal, stock).reserved()
        && stock.onHand() >= 0
        && stock.held() >= 0
        && stock.sold() >= 0;
  }
}
