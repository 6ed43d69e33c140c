package toystore.sales.order.queue;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.catalog.Door;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.time.Deadline;
import toystore.protocol.api.PoolUse;

/**
 * The order leader's copy of the catalog's rows for the pools and their products (see {@link
 * PoolChanges}). Only one thread at a time refreshes it, and any thread may read it.
 */
public final class SharedRows {

  /**
   * The maximum size of each of the maps {@code knownSetups} and {@code knownUses}, which intern
   * the rows' {@link SaleSetup} and {@link PoolUse} values. Most products of a pool have equal
   * values, which then share one object.
   */
  private static final int MAX_KNOWN = 10_000;

  private record Row(
      String name,
      long priceCents,
      long onHand,
      long held,
      boolean retired,
      long unitsPerCustomer,
      SaleSetup terms)
      implements Article {}

  private record Entrance(Door door, @Nullable String evening, boolean calledOff) {}

  private final PoolChanges.Reader catalog;
  private final Map<String, Article> rows = new ConcurrentHashMap<>();
  private final Map<SaleSetup, SaleSetup> knownSetups = new HashMap<>();
  private final Map<PoolUse, PoolUse> knownUses = new HashMap<>();
  private final Set<String> opened = new LinkedHashSet<>();

  /**
   * The door of each pool. {@link #clear} keeps this map, because admissions use the last known
   * doors while the catalog is down.
   */
  private final Map<String, Entrance> entrances = new ConcurrentHashMap<>();

  private long changes;
  private Object allSetups = new Object();

  public SharedRows(PoolChanges.Source catalog) {
    this.catalog = new PoolChanges.Reader(catalog, this::clear, this::put);
  }

  /**
   * Fetches all changes from the catalog. See {@link PoolChanges.Since} for the parameters.
   *
   * @return a lookup of the rows by name, which also finds the products in {@code asked}
   */
  Function<String, @Nullable Article> refresh(
      boolean current,
      List<String> asked,
      boolean contended,
      @Nullable List<PoolChanges.Length> lengths,
      Deadline deadline)
      throws IOException {
    Map<String, Article> others = new HashMap<>();
    for (Stock row : catalog.read(current, asked, contended, lengths, deadline)) {
      others.put(row.name(), row);
    }
    return name -> rows.getOrDefault(name, others.get(name));
  }

  private void put(Stock stock) {
    SaleSetup all = stock.saleSetup();
    if (all.pool()) {
      Door door = Door.of(stock.stocked(), all);
      entrances.put(
          stock.name(), new Entrance(door, all.described().partOf(), all.calledOff() != null));
    }
    SaleSetup setup =
        known(
            knownSetups,
            new SaleSetup(
                all.pool(),
                all.uses().stream().map(use -> known(knownUses, use)).toList(),
                all.opensAtMs(),
                all.closesAtMs(),
                all.opened(),
                all.closed(),
                all.queue(),
                all.pace(),
                all.openings(),
                null,
                null,
                null,
                false));
    Article before =
        rows.put(
            stock.name(),
            new Row(
                stock.name(),
                stock.priceCents(),
                stock.onHand(),
                stock.held(),
                stock.retired(),
                stock.unitsPerCustomer(),
                setup));
    if (before == null
        || !before.saleSetup().equals(setup)
        || before.retired() != stock.retired()) {
      allSetups = new Object();
      if (setup.queue() && setup.opened()) {
        opened.add(stock.name());
      }
    }
    changes++;
  }

  private static <T> T known(Map<T, T> values, T value) {
    if (values.size() == MAX_KNOWN) {
      values.clear();
    }
    return values.computeIfAbsent(value, each -> each);
  }

  /** Forgets the rows, so that the next refresh fetches all of them again. */
  void clear() {
    rows.clear();
    opened.clear();
    catalog.rewind();
    allSetups = new Object();
    changes++;
  }

  /** Returns a counter that grows whenever a row changes. */
  long changes() {
    return changes;
  }

  /**
   * Returns an object whose identity serves as the version of all rows' sale setups. The object is
   * replaced when a row is added, removed or retired, or gets another setup, but not when only the
   * stock changes.
   */
  Object setup() {
    return allSetups;
  }

  /**
   * Returns the mutable set of the pools with a queue that may have just opened, and so may need a
   * draw (the random ordering of the queue). The caller removes the pools that need no further
   * draw.
   */
  Set<String> opened() {
    return opened;
  }

  List<PoolUse> uses(String product) {
    Article row = rows.get(product);
    return row == null ? List.of() : row.saleSetup().uses();
  }

  Door door(String pool) {
    Entrance own = entrances.get(pool);
    if (own == null) {
      return Door.FOR_ALL;
    }
    Entrance evening = own.evening() == null ? own : entrances.getOrDefault(own.evening(), own);
    return own.calledOff() || evening.calledOff() ? own.door().calledOff() : own.door();
  }

  boolean hasQueue(String product) {
    for (PoolUse use : uses(product)) {
      Article pool = rows.get(use.name());
      if (pool != null && pool.saleSetup().queue()) {
        return true;
      }
    }
    return false;
  }
}
