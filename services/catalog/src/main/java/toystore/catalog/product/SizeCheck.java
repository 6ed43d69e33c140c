package toystore.catalog.product;

import static java.util.Objects.requireNonNullElse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.catalog.CatalogSize;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SetupChange;
import toystore.protocol.api.PoolUse;

/**
 * Refuses changes that would make the catalog larger than {@link CatalogSize} allows. The catalog
 * grows by new products and pools, by further pools that a product uses, and by descriptions. A
 * catalog that is already too large still accepts changes that do not make it grow.
 */
public record SizeCheck(Function<String, @Nullable Article> rows, LongSupplier bytes) {

  /** Throws an {@link ApiException} with status 409 if the changes do not fit. */
  public void check(List<ProductChanges.Change> changes) {
    long growth = growth(changes);
    long after = bytes.getAsLong() + growth;
    if (growth > 0 && after > CatalogSize.MAX_BYTES) {
      throw new ApiException(409, "the catalog is full: " + CatalogSize.refusal(after));
    }
  }

  private long growth(List<ProductChanges.Change> changes) {
    Map<String, @Nullable List<PoolUse>> usesAfter = new HashMap<>();
    Map<String, Description> described = new HashMap<>();
    for (ProductChanges.Change change : changes) {
      Article row = rows.apply(change.name());
      List<PoolUse> uses =
          usesAfter.getOrDefault(
              change.name(), row == null || row.terms() == null ? null : row.saleSetup().uses());
      boolean pool = change.action() == ProductChanges.Action.ADD_POOL;
      usesAfter.put(change.name(), CatalogSize.usesAfter(pool ? List.of() : uses, change.terms()));
      Description before =
          described.getOrDefault(
              change.name(), row == null ? Description.NONE : row.saleSetup().described());
      described.put(
          change.name(),
          before.after(requireNonNullElse(change.terms(), SetupChange.NONE).described()));
    }
    return usesAfter.keySet().stream()
            .mapToLong(name ->
                CatalogSize.of(name, usesAfter.get(name)) - CatalogSize.of(rows.apply(name)))
            .sum()
        + described.values().stream().mapToLong(Description::bytes).sum();
  }
}
