package toystore.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import toystore.catalog.state.CatalogState;
import toystore.catalog.state.ProductRow;
import toystore.config.NameAppearance;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.ProductName;
import toystore.protocol.message.ProductChanges;

/**
 * Refuses new products and pools that look like others. The leader checks this before it proposes
 * the changes. The state cannot: logs contain such products, and older replicas would add them.
 */
final class LookalikeCheck {
  private final CatalogState state;

  /** Held from the check to the commit, so that two requests cannot each add one of a pair. */
  private final ReentrantLock adding = new ReentrantLock(true);

  LookalikeCheck(CatalogState state) {
    this.state = state;
  }

  /**
   * Commits the changes if they pass.
   *
   * @throws ApiException with status 409 if they do not
   */
  <T> T before(List<ProductChanges.Change> changes, Callable<T> commit) throws Exception {
    List<String> added =
        changes.stream()
            .filter(change -> change.action().adds())
            .map(ProductChanges.Change::name)
            .toList();
    if (added.isEmpty()) {
      return commit.call();
    }
    if (!adding.tryLock(CatalogProposer.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      throw ApiException.unavailable("the catalog is busy with other new products; try again");
    }
    try {
      check(added, changes);
      return commit.call();
    } finally {
      adding.unlock();
    }
  }

  private void check(List<String> added, List<ProductChanges.Change> changes) {
    Map<String, String> inRequest = new HashMap<>();
    for (String name : added) {
      if (state.product(name) != null) {
        continue;
      }
      String earlier = inRequest.putIfAbsent(NameAppearance.ignoringCase(name), name);
      String other = earlier == null ? state.lookalike(name) : earlier;
      // The state itself refuses a name that differs only in upper and lower case.
      if (other != null
          && !ProductName.ignoringCase(other).equals(ProductName.ignoringCase(name))) {
        String message =
            "'%s' and the %s '%s' look the same; use that name, or one that people can tell apart"
                .formatted(
                    NameAppearance.spelled(name),
                    isPool(other, changes) ? "pool" : "product",
                    NameAppearance.spelled(other));
        throw new ApiException(new ApiProblem(409, message, name, other));
      }
    }
  }

  private boolean isPool(String name, List<ProductChanges.Change> changes) {
    ProductRow known = state.product(name);
    return known != null
        ? known.pool()
        : changes.stream()
            .anyMatch(
                change ->
                    change.action() == ProductChanges.Action.ADD_POOL
                        && change.name().equals(name));
  }
}
