package toystore.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.AppliedProducts;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.text.ProductName;
import toystore.productfile.NameAppearance;

/**
 * Refuses a new product or pool whose name looks the same as another name to a person, although the
 * characters differ.
 */
record LookalikeCheck(AppliedProducts applied) {

  /**
   * Throws an {@link ApiException} with status 409 if a new name looks like a name in the catalog,
   * or like another new name in these changes.
   */
  void check(List<ProductChanges.Change> changes) {
    List<String> added =
        changes.stream()
            .filter(change -> change.action().adds())
            .map(ProductChanges.Change::name)
            .toList();
    Map<String, String> inRequest = new HashMap<>();
    for (String name : added) {
      if (applied.get(name) != null) {
        continue;
      }
      String earlier = inRequest.putIfAbsent(NameAppearance.ignoringCase(name), name);
      String other = earlier == null ? applied.lookalike(name) : earlier;
      // Names that differ only in letter case pass here, because the state machine refuses them
      // when it applies the command.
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
    ProductRow known = applied.get(name);
    return known != null
        ? known.pool()
        : changes.stream()
            .anyMatch(change ->
                change.action() == ProductChanges.Action.ADD_POOL && change.name().equals(name));
  }
}
