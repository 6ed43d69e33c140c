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
 * The order leader's copy of the pools and their products ({@link PoolChanges}). One thread at a
 * time refreshes it, and any thread may read.
 */
public final class SharedRows {

  /** Most products of a pool have equal setups and uses, and share one object for each. */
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

  /** Outlasts {@link #clear}, because the last known value counts while the catalog is down. */
  private final Map<String, Entrance> entrances = new ConcurrentHashMap<>();

  private long changes;
  private Object allSetups = new Object();

  public SharedRows(PoolChanges.Source catalog) {
    this.catalog = new PoolChanges.Reader(catalog, this::clear, this::put);
  }

  /**
   * Fetches all changes; see {@link PoolChanges.Since} for the parameters.
   *
   * @return the rows by name, with the asked ones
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

  /** Forgets the rows. */
  void clear() {
    rows.clear();
    opened.clear();
    catalog.rewind();
    allSetups = new Object();
    changes++;
  }

  /** Grows whenever a row changes. */
  long changes() {
    return changes;
  }

  /** An object that stays the same until a row comes, goes, retires or gets another setup. */
  Object setup() {
    return allSetups;
  }

  /** The pools with a queue that may have opened. The caller removes those that need no draw. */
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
