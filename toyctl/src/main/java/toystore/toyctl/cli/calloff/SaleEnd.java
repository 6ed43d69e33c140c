package toystore.toyctl.cli.calloff;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import toystore.client.Deadline;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.ProductName;
import toystore.protocol.api.SaleState;
import toystore.protocol.message.Stock;
import toystore.protocol.pool.SaleTerms;
import toystore.protocol.pool.SaleTimes;
import toystore.toyctl.cli.terms.PoolReader;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ThrowingStoreClient;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * Ends the sale of a pool, so that it gets no further order. The close refuses new buyers and late
 * payments, and ends the waiting checkouts. After it, only reserved and held units can become
 * orders. The API shows neither held units nor retired products, so this class asks the catalog.
 */
final class SaleEnd {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Longer than the clock of a leader can be behind that of this host. */
  private static final Duration LONG_AGO = Duration.ofDays(1);

  private final Sales sales;
  private final StockReader catalog;
  private final String pool;
  private final Duration timeout;
  private final List<Checkout> released = Collections.synchronizedList(new ArrayList<>());

  SaleEnd(Sales sales, StockReader catalog, String pool, Duration timeout) {
    this.sales = sales;
    this.catalog = catalog;
    this.pool = pool;
    this.timeout = timeout;
  }

  private List<Stock> stock() throws InterruptedException {
    Stock.Report report = catalog.read(Deadline.in(timeout));
    if (report == null) {
      throw failure(ExitCode.STATE_UNKNOWN, "no catalog leader answers this host");
    }
    return report.stock();
  }

  private Stock ofPool() throws InterruptedException {
    return stock().stream()
        .filter(row -> row.name().equals(pool))
        .findFirst()
        .orElseThrow(() -> failure(ExitCode.FAILED, "the catalog no longer has this pool"));
  }

  private ToyctlException failure(int exitCode, String why) {
    return new ToyctlException(
        exitCode, PoolReader.what(pool), why + "; nothing was refunded", "toyctl status");
  }

  /** The products that use the pool, also retired ones, each with its other pools. */
  Map<String, List<String>> products() throws InterruptedException {
    Map<String, List<String>> products = new LinkedHashMap<>();
    for (Stock product : stock()) {
      List<String> pools =
          new ArrayList<>(product.saleTerms().uses().stream().map(PoolUse::name).toList());
      if (pools.remove(pool)) {
        products.put(product.name(), pools);
      }
    }
    return products;
  }

  /** The reserved checkouts that have one of these products. */
  List<Checkout> reservations(Set<String> products) throws InterruptedException {
    List<Checkout> found = new ArrayList<>();
    String after = null;
    do {
      Sales.Page<Checkout> page =
          sales.checkouts(null, null, Checkout.State.RESERVED, after, FeedEvent.MAX_PAGE);
      page.items().stream()
          .filter(
              checkout ->
                  checkout.lines().stream()
                      .anyMatch(line -> products.contains(ProductName.canonical(line.name()))))
          .forEach(found::add);
      after = page.next();
    } while (after != null);
    return found;
  }

  /** Returns once the pool is closed. */
  void close(ThrowingStoreClient store) throws InterruptedException {
    Stock row = ofPool();
    if (sells(row)) {
      store.changePool(pool, closing(row.saleTerms()), timeout);
      Deadline deadline = Deadline.in(timeout);
      while (sells(ofPool())) {
        if (deadline.passed()) {
          throw failure(
              ExitCode.TIMED_OUT, "the pool has not closed yet; is the clock of this host ahead?");
        }
        deadline.pause(PAUSE);
      }
    }
  }

  private static boolean sells(Stock pool) {
    return !pool.retired() && pool.saleTerms().state() != SaleState.CLOSED;
  }

  /** The store refuses a close that is not after the opening. */
  private static Map<String, Object> closing(SaleTerms terms) {
    Map<String, Object> change = new HashMap<>(Map.of("action", "set"));
    long closesMs = System.currentTimeMillis();
    if (terms.state() == SaleState.UPCOMING) {
      // Without its opening, the pool would sell and draw until the leader's clock shows the close.
      change.put("opens_at", SaleTimes.NONE);
      closesMs -= LONG_AGO.toMillis();
    } else if (terms.opensAtMs() != null) {
      closesMs = Math.max(closesMs, terms.opensAtMs() + 1);
    }
    change.put("closes_at", String.valueOf(SaleTimes.format(closesMs)));
    return change;
  }

  /**
   * Releases the reservations of the closed pool, until none of its units is reserved or held.
   *
   * @param patience how long to wait for such units after the first releases
   * @return the units that are still reserved or held
   */
  long releaseAll(Duration patience) throws InterruptedException {
    Set<String> products = products().keySet();
    Deadline deadline = null;
    while (true) {
      RequestGroups.forEach(reservations(products), this::release);
      deadline = deadline == null ? Deadline.in(patience) : deadline;
      Stock row = ofPool();
      long undecided = row.held() + row.reservedUnits();
      if (undecided == 0 || deadline.passed()) {
        return undecided;
      }
      deadline.pause(PAUSE);
    }
  }

  private void release(Checkout checkout) throws InterruptedException {
    try {
      released.add(sales.release(checkout.id()));
    } catch (StoreException e) {
      // It has expired meanwhile, or it was paid, and its orders are refunded like all others.
      if (e.status() != 409) {
        throw e;
      }
    }
  }

  /** The checkouts that were released so far. */
  List<Checkout> released() {
    return List.copyOf(released);
  }
}
