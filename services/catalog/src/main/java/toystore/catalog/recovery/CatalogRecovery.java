package toystore.catalog.recovery;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogState;
import toystore.catalog.times.Setups;
import toystore.db.storage.StorageException;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.RestockPolicy;
import toystore.replica.ReplicaRecovery;
import toystore.runtime.notes.Rescues;
import toystore.settings.RecoveryFiles;
import toystore.settings.RecoveryFiles.Units;

/**
 * Recomputes the catalog's stock from the orders. This runs when an operator recovers the store
 * from its last surviving host ({@code toyctl recover}), or repairs a store that has only one
 * catalog replica ({@code toyctl heal}).
 *
 * <p>The surviving catalog replica can be ahead of the surviving order replica, or behind it, so
 * the two can disagree about what was sold. The catalog therefore keeps only the total number of
 * stocked units of each product, and takes the numbers of sold and reserved units from the order
 * replica.
 */
public final class CatalogRecovery implements ReplicaRecovery.Reconciliation<CatalogState> {
  private static final System.Logger LOG = System.getLogger(CatalogRecovery.class.getName());

  @Override
  public void check(CatalogState state, boolean complete) {
    if (complete && state.isEmpty()) {
      throw new StorageException("it has no products. " + Rescues.RESTORE);
    }
  }

  @Override
  public void apply(CatalogState state, long term, RecoveryFiles.Task task, RecoveryFiles files)
      throws IOException {
    check(state, true);
    RecoveryFiles.Sales sales = files.sales();
    List<String> warnings = new ArrayList<>();
    List<ProductRow> products =
        recounted(state.products().all(), state.followed(), sales, warnings::add);
    warnings.forEach(warning -> LOG.log(Level.WARNING, warning));
    files.warn(warnings);
    state.replaceStock(term, products, sales.orders(), sales.records());
  }

  /**
   * Returns the products and pools with their stock recomputed, so that it reflects exactly these
   * sales and has no open holds.
   *
   * @param known the rows that the catalog has
   * @param followed the number of journal records whose stock changes the rows in {@code known}
   *     already include
   */
  public static List<ProductRow> recounted(
      List<ProductRow> known, long followed, RecoveryFiles.Sales sales, Consumer<String> warnings) {
    Map<String, ProductRow> rows = new LinkedHashMap<>();
    known.forEach(row -> rows.put(row.name(), row));
    new TreeMap<>(sales.products())
        .forEach((name, units) ->
            rows.putIfAbsent(
                name,
                ProductRow.unknown(name, rows.size(), units.priceCents())
                    .withRules(RestockPolicy.NEVER, null)));
    for (String name : new TreeSet<>(sales.pools().keySet())) {
      if (rows.putIfAbsent(name, ProductRow.unknownPool(name, rows.size())) == null) {
        warnings.accept(
            "the catalog lacked the pool "
                + name
                + ", which is now closed. Restock it, enter its sale setup again, and remove its closing time");
      }
    }
    rows.replaceAll((name, row) ->
        recounted(
            row,
            (row.pool() ? sales.pools() : sales.products()).getOrDefault(name, Units.NONE),
            warnings));
    new TreeMap<>(sales.uses())
        .forEach((name, uses) -> {
          ProductRow product = requireNonNull(rows.get(name));
          // The journal record of the product's last sale lists the pools that the product used at
          // that time. Give the product these pools only if the catalog has not applied that
          // record. If it has, its own list of pools is the same or newer.
          if (uses.number() >= followed
              && !Set.copyOf(uses.pools()).equals(Set.copyOf(product.saleSetup().uses()))) {
            rows.put(name, EffectiveProduct.withUses(product, uses.pools(), rows::get));
            warnings.accept(
                name
                    + " uses the pools of its last sale, which the catalog did not know: "
                    + String.join(", ", uses.pools().stream().map(PoolUse::name).toList()));
          }
        });
    sales
        .marks()
        .forEach((name, mark) -> {
          ProductRow pool = rows.get(name);
          if (pool != null
              && mark.number() >= followed
              && pool.saleSetup().calledOff() != mark.state()) {
            rows.put(
                name,
                pool.withSetup(Setups.calledOff(pool.saleSetup(), mark.state(), mark.wallMs())));
          }
        });
    return List.copyOf(rows.values());
  }

  private static ProductRow recounted(ProductRow product, Units units, Consumer<String> warnings) {
    long stocked = product.stocked() - requireNonNullElse(product.shortfall(), 0L);
    long taken = units.sold() + units.reserved();
    if (taken > stocked) {
      warnings.accept(
          "shortfall of "
              + product.name()
              + ": buyers have "
              + (taken - stocked)
              + " units more than the catalog has stocked; count the "
              + (product.pool() ? "pool" : "product"));
    }
    if (product.sold() > units.sold()) {
      warnings.accept(
          "the catalog had counted "
              + (product.sold() - units.sold())
              + " more units of "
              + product.name()
              + " as sold than the orders have. Orders may be lost, and their units are on hand again");
    }
    return new ProductRow(
        product.name(),
        product.position(),
        product.priceCents(),
        Math.max(stocked, taken),
        Math.max(0, stocked - taken),
        0,
        units.sold(),
        product.version() + CatalogBackup.VERSIONS_AFTER_BACKUP,
        units.reserved(),
        Math.max(0, taken - stocked),
        product.restock(),
        product.customerLimit(),
        product.terms());
  }
}
