package toystore.sell.cli.productfile;

import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.client.ToyStore;
import toystore.productfile.ProductCsv.Item;
import toystore.productfile.ProductWarnings;
import toystore.productfile.TimeText;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Product;
import toystore.toyctl.cli.context.Plural;

/**
 * Warns of products that nobody can ever buy with their current settings. It also adds the warnings
 * of {@link GuestSeats}, about seats for guests that the public can buy.
 */
public final class Unbuyable {
  /**
   * The longest time by which the API's numbers of reserved and sold units lag behind its number of
   * free units.
   */
  private static final Duration LAG = Duration.ofSeconds(2);

  private Unbuyable() {}

  /** Returns the warnings for the product file of a new store. */
  static List<String> inNewStore(List<Item> items, ZoneId zone) {
    Map<String, StoredProduct> store = new LinkedHashMap<>();
    items.forEach(item -> store.put(item.name(), StoredProduct.unsold(item)));
    return warnings(store, store.keySet(), _ -> true, zone);
  }

  /**
   * Returns the warnings after a command has changed one product or pool. For a pool, they cover
   * all products that use it.
   */
  public static List<String> afterChange(
      ToyStore shop, String name, boolean isPool, boolean isNew, ZoneId zone)
      throws InterruptedException {
    if (read(shop, name, isPool, isNew, zone).isEmpty()) {
      return List.of();
    }
    // Wait and check again, because the warning may be false. During a rush, units disappear from
    // the free count before they appear as reserved or sold, so a total can look too low.
    Thread.sleep(LAG);
    return read(shop, name, isPool, isNew, zone);
  }

  private static List<String> read(
      ToyStore shop, String name, boolean isPool, boolean isNew, ZoneId zone)
      throws InterruptedException {
    Map<String, StoredProduct> store = new LinkedHashMap<>();
    for (Product product : isPool ? shop.products() : shop.product(name).stream().toList()) {
      store.put(product.name(), StoredProduct.shown(product));
    }
    if (isPool || store.values().stream().anyMatch(product -> !product.uses().isEmpty())) {
      shop.sales().pools().forEach(pool -> store.put(pool.name(), StoredProduct.shown(pool)));
    }
    return warnings(store, Set.of(name), other -> isNew && other.equals(name), zone);
  }

  /**
   * Returns the warnings for the products and pools in {@code names}, and for the products that use
   * one of these pools.
   *
   * @param isNew tells whether a name has just been added. A closing time in the past causes a
   *     warning only for such a name
   */
  static List<String> warnings(
      Map<String, StoredProduct> store, Set<String> names, Predicate<String> isNew, ZoneId zone) {
    ProductWarnings warnings = new ProductWarnings(ImportPlan.MOST_NAMED);
    store.forEach((name, item) -> {
      boolean isConcerned =
          names.contains(name) || item.uses().stream().map(PoolUse::name).anyMatch(names::contains);
      String why =
          isConcerned && !item.retired() ? obstacle(item, store, isNew.test(name), zone) : null;
      if (why != null) {
        warnings.add("nobody can buy with these settings", name, why);
      }
    });
    GuestSeats.check(store, names, warnings);
    return warnings.lines();
  }

  private static @Nullable String obstacle(
      StoredProduct item, Map<String, StoredProduct> store, boolean isNew, ZoneId zone) {
    for (PoolUse use : item.uses()) {
      StoredProduct pool = store.get(use.name());
      String needs =
          "needs " + Plural.of(use.quantity(), "unit", "units") + " of '" + use.name() + "', ";
      if (pool != null && pool.limit() > 0 && use.quantity() > pool.limit()) {
        return needs + "whose limit for a customer is " + pool.limit();
      }
      if (pool != null && use.quantity() > pool.total()) {
        return needs + "which has " + pool.total() + " in all";
      }
    }
    SaleWindow window = SaleWindow.withPools(item, store);
    if (window.closesMs() <= window.opensMs()) {
      return "cannot open before %s and closes at %s, by its own times and those of its pools"
          .formatted(
              TimeText.format(window.opensMs(), zone), TimeText.format(window.closesMs(), zone));
    }
    if (isNew && window.closesMs() <= System.currentTimeMillis()) {
      return "is new, but closed at " + TimeText.format(window.closesMs(), zone);
    }
    return !item.uses().isEmpty() && item.total() == 0
        ? "has no units of its own, which are a second cap besides its pools, so restock it or make it unlimited"
        : null;
  }
}
