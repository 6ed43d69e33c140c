package toystore.catalog;


import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.PoolUse;
import toystore.protocol.message.ProductChanges;
import toystore.protocol.pool.Article;
import toystore.protocol.pool.CatalogSize;

/**
 * Refuses changes that would grow the catalog beyond {@link CatalogSize}. Like {@link
 * LookalikeCheck}, it runs in the leader, because logs contain such changes. A catalog that is too
 * large already accepts each change that does not grow it.
 */
final class SizeCheck {
  private final Function<String, @Nullable Article> rows;
  private final LongSupplier bytes;

  /** What the requests in progress will add. */
  private final AtomicLong growing = new AtomicLong();

  SizeCheck(Function<String, @Nullable Article> rows, LongSupplier bytes) {
    this.rows = rows;
    this.bytes = bytes;
  }

  /**
   * Commits the changes if they fit.
   *
   * @throws ApiException with status 409 if they do not
   */
  <T> T before(List<ProductChanges.Change> changes, Callable<T> commit) throws Exception {
    long growth = Math.max(0, growth(changes));
    try {
      long after = growing.addAndGet(growth) + bytes.getAsLong();
      if (growth > 0 && after > CatalogSize.MAX_BYTES) {
        throw new ApiException(409, "the catalog is full: " + CatalogSize.refusal(after));
      }
      return commit.call();
    } finally {
      growing.addAndGet(-growth);
    }
  }

  private long growth(List<ProductChanges.Change> changes) {
    Map<String, @Nullable List<PoolUse>> usesAfter = new HashMap<>();
    for (ProductChanges.Change change : changes) {
      Article row = rows.apply(change.name());
      List<PoolUse> uses =
          usesAfter.getOrDefault(
              change.name(), row == null || row.terms() == null ? null : row.saleTerms().uses());
      boolean pool = change.action() == ProductChanges.Action.ADD_POOL;
      usesAfter.put(change.name(), CatalogSize.usesAfter(pool ? List.of() : uses, change.terms()));
    }
    return usesAfter.keySet().stream()
        .mapToLong(
            name -> CatalogSize.of(name, usesAfter.get(name)) - CatalogSize.of(rows.apply(name)))
        .sum();
  }
}
