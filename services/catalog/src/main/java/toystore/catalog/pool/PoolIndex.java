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
 * Indexes the <em>shared rows</em>, which are the pools and the products that have ever used a
 * pool.
 *
 * <p>The index also numbers the changes of these rows, so that the order leader can ask for the
 * changes after a number ({@link PoolChanges}). The numbers exist only in the memory of this
 * process. So each page carries an <em>epoch</em>, a random id of this numbering, and a reader with
 * another epoch starts again from the first row.
 */
public final class PoolIndex {
  private final NavigableMap<Integer, ProductRow> pools = new TreeMap<>();

  /**
   * For each pool, the names of the products that use it and are not retired, by listing position.
   */
  private final Map<String, NavigableMap<Integer, String>> users = new HashMap<>();

  /** For each evening, the names of its shares by listing position, including retired shares. */
  private final Map<String, NavigableMap<Integer, String>> shares = new HashMap<>();

  /** The shared rows, each keyed by the number of its last change. */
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
      pools.put(row.listingPosition(), row);
      // Most changes are sales, which need no work on the indexes.
      if (before == null || !before.saleSetup().described().equals(row.saleSetup().described())) {
        move(shares, row, evening(before), evening(row));
      }
    } else if (!usesOnSale(before).equals(usesOnSale(row))) {
      move(users, row, names(usesOnSale(before)), names(usesOnSale(row)));
    }
  }

  /**
   * Updates an index: removes the row from the entries of the pools in {@code from}, and adds it to
   * the entries of the pools in {@code to}.
   */
  private static void move(
      Map<String, NavigableMap<Integer, String>> index,
      ProductRow row,
      Stream<String> from,
      Stream<String> to) {
    from.forEach(pool -> requireNonNull(index.get(pool)).remove(row.listingPosition()));
    to.forEach(pool ->
        index.computeIfAbsent(pool, _ -> new TreeMap<>()).put(row.listingPosition(), row.name()));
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

  /** Returns the names of an evening's shares in listing order, including retired shares. */
  public Stream<String> shares(String evening) {
    return shares.getOrDefault(evening, Collections.emptyNavigableMap()).values().stream();
  }

  /**
   * Returns the names of the products that use a pool and are not retired, in listing order,
   * beginning after the given listing position.
   */
  public Stream<String> usersAfter(String pool, int position) {
    return users
        .getOrDefault(pool, Collections.emptyNavigableMap())
        .tailMap(position, false)
        .values()
        .stream();
  }

  public int poolCount() {
    return pools.size();
  }

  /**
   * Returns at most {@code limit} pools that are not retired, in listing order, beginning after the
   * given listing position.
   */
  public List<ProductRow> poolsAfter(int position, int limit) {
    return pools.tailMap(position, false).values().stream()
        .filter(pool -> !pool.retired())
        .limit(limit)
        .toList();
  }

  /**
   * Returns the next page of changed rows for a reader that keeps a copy of the shared rows.
   *
   * @param epochs creates the epoch; it is called only for the first page that this index returns
   * @param all looks up any row by name. The reader can also ask for specific products that are not
   *     shared, and this index does not contain them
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
      if (!budget.tryAdd(bytes(next.getValue()))) {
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
