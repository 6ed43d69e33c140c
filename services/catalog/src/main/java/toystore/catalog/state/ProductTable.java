package toystore.catalog.state;

import static java.util.Objects.requireNonNull;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.catalog.pool.PoolIndex;
import toystore.catalog.pool.SetupRules;
import toystore.catalog.product.ProductRow;
import toystore.catalog.times.SaleSchedule;
import toystore.internal.stored.catalog.CatalogSize;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.text.ProductName;
import toystore.productfile.NameAppearance;

/**
 * All products and pools of a catalog in memory. The time that a purchase or a periodic task takes
 * does not depend on the number of products.
 */
final class ProductTable implements SetupRules.Rows {
  /**
   * Chooses the alphabetically first of two names that have the same map key. So the maps do not
   * depend on the order in which the rows were loaded.
   */
  private static final BinaryOperator<String> FIRST =
      BinaryOperator.minBy(Comparator.<String>naturalOrder());

  private final Map<String, ProductRow> byName = new HashMap<>();

  /** Maps {@link ProductName#ignoringCase} of each name to the name. */
  private final Map<String, String> names = new HashMap<>();

  /**
   * Maps {@link NameAppearance#ignoringCase} of a name to the name. It contains only the few names
   * that {@link NameAppearance} changes, because they have invisible or lookalike characters.
   */
  private final Map<String, String> namesByAppearance = new HashMap<>();

  private final NavigableMap<Integer, ProductRow> byPosition = new TreeMap<>();
  private final NavigableSet<Integer> outOfStock = new TreeSet<>();
  private final EditCounter edits = new EditCounter();
  private PoolIndex shared = new PoolIndex();
  private SaleSchedule schedule = new SaleSchedule();

  /** Whether any product has changed since its import, for example by a sale. */
  private boolean anyChanged;

  private long bytes;

  /** Adds or replaces a product. */
  void put(ProductRow product) {
    ProductRow before = byName.put(product.name(), product);
    schedule.put(
        product.name(), before == null ? SaleSetup.NONE : before.saleSetup(), product.saleSetup());
    if (before == null || !Objects.equals(before.terms(), product.terms())) {
      bytes += CatalogSize.of(product) - CatalogSize.of(before);
    }
    if (product.shared()) {
      shared.put(before, product);
    }
    if (before == null) {
      names.merge(ProductName.ignoringCase(product.name()), product.name(), FIRST);
      if (!NameAppearance.of(product.name()).equals(product.name())) {
        namesByAppearance.merge(NameAppearance.ignoringCase(product.name()), product.name(), FIRST);
      }
    }
    byPosition.put(product.listingPosition(), product);
    edits.note(before, product);
    anyChanged |= product.version() > 1;
    if (product.onHand() == 0 && product.refills()) {
      outOfStock.add(product.listingPosition());
    } else if (!outOfStock.isEmpty()) {
      outOfStock.remove(product.listingPosition());
    }
  }

  /** Returns the product with exactly this name, or null if there is none. */
  @Override
  public @Nullable ProductRow get(String name) {
    return byName.get(name);
  }

  /**
   * Returns the name of the product whose name differs at most in upper and lower case, or null.
   */
  @Nullable String similarName(String name) {
    return names.get(ProductName.ignoringCase(name));
  }

  /** Like {@link #similarName}, for pools only. */
  @Override
  public @Nullable String similarPool(String name) {
    String similar = similarName(name);
    return similar != null && requireNonNull(get(similar)).pool() ? similar : null;
  }

  @Override
  public PoolIndex shared() {
    return shared;
  }

  SaleSchedule schedule() {
    return schedule;
  }

  /**
   * Returns the name of a product or pool that looks the same as this name to a person, ignoring
   * letter case, or null if there is none.
   */
  @Nullable String lookalike(String name) {
    String look = NameAppearance.ignoringCase(name);
    return names.getOrDefault(look, namesByAppearance.get(look));
  }

  /**
   * Maps each name that is not canonical to its canonical form. Leaves out a product if another
   * product already has its canonical name.
   */
  Map<String, String> canonicalNames() {
    Map<String, String> canonicalNames = new HashMap<>();
    Set<String> taken = new HashSet<>(byName.keySet());
    for (ProductRow product : byPosition.values()) {
      String canonical = ProductName.canonical(product.name());
      if (taken.add(canonical)) {
        canonicalNames.put(product.name(), canonical);
      }
    }
    return canonicalNames;
  }

  /** Returns the estimated size of all rows in bytes, as {@link CatalogSize} computes it. */
  long bytes() {
    return bytes;
  }

  int size() {
    return byName.size();
  }

  /**
   * Returns whether the import of a new store's initial products is complete. The product at
   * position 0 is imported last, so an interrupted import lacks it. The import also counts as
   * complete once any product has changed. Otherwise a repeated import could replace products of
   * which units were sold.
   */
  boolean isComplete() {
    return anyChanged || byPosition.containsKey(0);
  }

  /** The lowest position of an imported product, or 0 if there is no product. */
  int firstPosition() {
    return byPosition.isEmpty() ? 0 : byPosition.firstKey();
  }

  /** All products in listing order, with the retired ones. */
  List<ProductRow> all() {
    return List.copyOf(byPosition.values());
  }

  /**
   * Returns at most {@code limit} products and pools in listing order, beginning after the given
   * listing position. Includes retired rows.
   */
  List<ProductRow> after(int position, int limit) {
    return byPosition.tailMap(position, false).values().stream().limit(limit).toList();
  }

  /** Returns at most {@code limit} matching products that are out of stock, in listing order. */
  List<ProductRow> outOfStock(Predicate<ProductRow> wanted, int limit) {
    return outOfStock.stream().map(byPosition::get).filter(wanted).limit(limit).toList();
  }

  EditCounter edits() {
    return edits;
  }

  List<ProductRow> editedAfter(long count) {
    return edits.positionsAfter(count).mapToObj(byPosition::get).toList();
  }

  void clear() {
    edits.clear();
    byName.clear();
    names.clear();
    namesByAppearance.clear();
    byPosition.clear();
    outOfStock.clear();
    shared = new PoolIndex();
    schedule = new SaleSchedule();
    anyChanged = false;
    bytes = 0;
  }
}
