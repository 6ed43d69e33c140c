package toystore.catalog.pool;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.protocol.api.PoolUse;

/**
 * Indexes the pools and the products that have ever used one. It also numbers their changes for
 * {@link PoolChanges}. Only this process knows the numbers, so they have an epoch.
 */
public final class PoolIndex {
  private final NavigableMap<Integer, ProductRow> pools = new TreeMap<>();

  /** For each pool, the names of the products on sale that use it, by their places in listings. */
  private final Map<String, NavigableMap<Integer, String>> users = new HashMap<>();

  /** Likewise for the shares of each evening, also the retired ones. */
  private final Map<String, NavigableMap<Integer, String>> shares = new HashMap<>();

  /** Each row under the number of its last change. */
  private final NavigableMap<Long, ProductRow> byChange = new TreeMap<>();

  private final Map<String, Long> lastChange = new HashMap<>();
  private long changes;
  private @Nullable UUID epoch;

  /** Notes the new state of a shared row. */
  public void put(@Nullable ProductRow before, ProductRow row) {
    Long previous = lastChange.put(row.name(), ++changes);
    if (previous != null) {
      byChange.remove(previous);
    }
    byChange.put(changes, row);
    if (row.pool()) {
      pools.put(row.place(), row);
      // Most changes are sales, which need no work on the indexes.
      if (before == null || !before.saleSetup().described().equals(row.saleSetup().described())) {
        move(shares, row, evening(before), evening(row));
      }
    } else if (!usesOnSale(before).equals(usesOnSale(row))) {
      move(users, row, names(usesOnSale(before)), names(usesOnSale(row)));
    }
  }

  /** Lists a row under other pools than before. */
  private static void move(
      Map<String, NavigableMap<Integer, String>> index,
      ProductRow row,
      Stream<String> from,
      Stream<String> to) {
    from.forEach(pool -> requireNonNull(index.get(pool)).remove(row.place()));
    to.forEach(
        pool -> index.computeIfAbsent(pool, _ -> new TreeMap<>()).put(row.place(), row.name()));
  }

  private static Stream<String> evening(@Nullable ProductRow pool) {
    return Stream.ofNullable(pool == null ? null : pool.saleSetup().described().partOf());
  }

  private static List<PoolUse> usesOnSale(@Nullable ProductRow product) {
    return product == null || product.retired() ? List.of() : product.saleSetup().uses();
  }

  private static Stream<String> names(List<PoolUse> uses) {
    return uses.stream().map(PoolUse::name);
  }

  /** The names of an evening's shares in listing order, also those of the retired ones. */
  public Stream<String> shares(String evening) {
    return shares.getOrDefault(evening, Collections.emptyNavigableMap()).values().stream();
  }

  /** The names of the products on sale that use a pool, after a place in listing order. */
  public Stream<String> usersAfter(String pool, int place) {
    return users
        .getOrDefault(pool, Collections.emptyNavigableMap())
        .tailMap(place, false)
        .values()
        .stream();
  }

  public int poolCount() {
    return pools.size();
  }

  /** The pools after a place in listing order that are not retired, at most {@code limit}. */
  public List<ProductRow> poolsAfter(int place, int limit) {
    return pools.tailMap(place, false).values().stream()
        .filter(pool -> !pool.retired())
        .limit(limit)
        .toList();
  }

  /**
   * The next page for a copy of these rows.
   *
   * @param epochs gives these numbers their epoch with the first page
   */
  public PoolChanges.Page page(
      PoolChanges.Since since, Supplier<UUID> epochs, Function<String, @Nullable ProductRow> all) {
    if (epoch == null) {
      epoch = epochs.get();
    }
    long last = epoch.equals(since.epoch()) ? since.after() : 0;
    ByteBudget budget = new ByteBudget();
    List<Stock> rows = new ArrayList<>();
    for (Map.Entry<Long, ProductRow> next : byChange.tailMap(last, false).entrySet()) {
      if (!budget.admits(bytes(next.getValue()))) {
        return new PoolChanges.Page(epoch, last, false, rows, List.of());
      }
      rows.add(next.getValue().stock());
      last = next.getKey();
    }
    List<Stock> asked =
        since.asked().stream()
            .map(all)
            .flatMap(Stream::ofNullable)
            .filter(row -> !row.shared())
            .map(ProductRow::stock)
            .toList();
    return new PoolChanges.Page(epoch, last, true, rows, asked);
  }

  private static int bytes(ProductRow row) {
    return ByteBudget.FIXED
        + ByteBudget.of(row.name())
        + row.saleSetup().described().bytes()
        + row.saleSetup().uses().stream().mapToInt(use -> ByteBudget.of(use.name())).sum();
  }
}
