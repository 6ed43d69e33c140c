package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import toystore.internal.http.ApiException;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.calloff.PoolOrder;
import toystore.internal.stored.catalog.Door;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.text.Spelling;
import toystore.internal.time.Deadline;
import toystore.protocol.api.PoolUse;

/**
 * A copy of the catalog's rows for all pools and for the products of one pool. It lives for one
 * call-off request. Not thread-safe.
 */
final class PoolRows {
  private final String pool;
  private final Map<String, Stock> pools = new HashMap<>();
  private final Map<String, SaleSetup> products = new HashMap<>();
  private final PoolChanges.Reader catalog;

  PoolRows(String pool, PoolChanges.Source catalog) {
    this.pool = pool;
    this.catalog = new PoolChanges.Reader(catalog, this::clear, this::put);
  }

  /**
   * Updates the copy to the current state of the catalog.
   *
   * @param resolveOldHolds whether the catalog should hurry to settle its older open holds. It then
   *     asks the order leader sooner than usual whether these holds were used
   * @throws ApiException with status 404 if the catalog has no such pool
   */
  void refresh(boolean resolveOldHolds, Deadline deadline) throws IOException {
    var _ = catalog.read(true, List.of(), resolveOldHolds, null, deadline);
    if (!pools.containsKey(pool)) {
      throw ApiException.notFound(
          "pool not found", pool, Spelling.nearest(pool, List.copyOf(pools.keySet())));
    }
  }

  private void clear() {
    pools.clear();
    products.clear();
  }

  private void put(Stock row) {
    if (row.saleSetup().pool()) {
      pools.put(row.name(), row);
    } else if (row.saleSetup().uses().stream().anyMatch(use -> use.name().equals(pool))) {
      products.put(row.name(), row.saleSetup());
    } else {
      products.remove(row.name());
    }
  }

  long held() {
    return requireNonNull(pools.get(pool)).held();
  }

  /** Returns the products that currently use the pool, including retired ones. */
  Set<String> products() {
    return products.keySet();
  }

  /**
   * Returns the sale setup of any pool, or of a product that uses this pool. Returns {@link
   * SaleSetup#NONE} for any other name.
   */
  SaleSetup setup(String name) {
    Stock row = pools.get(name);
    return row == null ? products.getOrDefault(name, SaleSetup.NONE) : row.saleSetup();
  }

  boolean isEvening(String name) {
    return setup(name).described().startsAtMs() != null;
  }

  /**
   * Returns whether a pool admits tickets, has no starting time, and is not called off. Such a pool
   * may be an evening whose date the seller forgot to set. It does not count as an evening when the
   * price of a pass is divided into fair shares.
   */
  boolean isUndatedDoor(String name) {
    Stock row = pools.get(name);
    return row != null
        && Door.of(row.stocked(), row.saleSetup()).admits()
        && !isEvening(name)
        && row.saleSetup().calledOff() == null;
  }

  /**
   * Returns the value of {@link PoolOrder#evenings} for an order that took units of the pools in
   * {@code taken}. The list has one element for the pool that is called off, and one for each other
   * evening of the order. Each element also lists the evening's shares, such as a balcony, from
   * which the order took seats.
   */
  List<PoolOrder.Evening> evenings(List<PoolUse> taken) {
    List<String> names = taken.stream().map(PoolUse::name).toList();
    List<PoolOrder.Evening> evenings = new ArrayList<>();
    for (String name : names) {
      if (name.equals(pool) || isEvening(name)) {
        List<String> shares =
            names.stream().filter(other -> name.equals(setup(other).described().partOf())).toList();
        evenings.add(new PoolOrder.Evening(name, setup(name).calledOff() != null, shares));
      }
    }
    return evenings;
  }
}
