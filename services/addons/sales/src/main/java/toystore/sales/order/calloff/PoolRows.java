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

/** What the catalog says about a pool and its products, for one request. Not thread-safe. */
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
   * Reads the present state of the catalog.
   *
   * @param hurriesHolds lets the catalog ask at once what has become of its old holds
   * @throws ApiException with status 404 if it has no such pool
   */
  void refresh(boolean hurriesHolds, Deadline deadline) throws IOException {
    var _ = catalog.read(true, List.of(), hurriesHolds, null, deadline);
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

  /** The products that use the pool today, also retired ones. */
  Set<String> products() {
    return products.keySet();
  }

  /** The setup of any pool or of one of these products, and otherwise none. */
  SaleSetup setup(String name) {
    Stock row = pools.get(name);
    return row == null ? products.getOrDefault(name, SaleSetup.NONE) : row.saleSetup();
  }

  boolean isEvening(String name) {
    return setup(name).described().startsAtMs() != null;
  }

  /** Whether a pool that the fair share does not count may be an evening that lacks its date. */
  boolean isUndatedDoor(String name) {
    Stock row = pools.get(name);
    return row != null
        && Door.of(row.stocked(), row.saleSetup()).admits()
        && !isEvening(name)
        && row.saleSetup().calledOff() == null;
  }

  /** See {@link PoolOrder#evenings}. */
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
