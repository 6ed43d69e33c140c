package toystore.catalog;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import toystore.catalog.product.SizeCheck;
import toystore.catalog.state.AppliedProducts;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SetupChange;

/**
 * Checks a request before the leader proposes it, if the request adds products or pools, sets a
 * product's pools, or sets a description. A new name must not look like an existing name, and the
 * catalog must not grow too large.
 *
 * <p>These checks cannot run in the replicated state machine, because all replicas must get the
 * same result for each entry. Existing Raft logs contain accepted changes that would fail the
 * checks, and replicas of an older release do not make the checks at all.
 */
final class AdditionChecks {
  private final LookalikeCheck lookalikes;
  private final SizeCheck size;

  /**
   * A request holds this lock from its checks until its commit, so that its checks see everything
   * that earlier requests have added.
   */
  private final ReentrantLock adding = new ReentrantLock(true);

  AdditionChecks(AppliedProducts applied) {
    this.lookalikes = new LookalikeCheck(applied);
    this.size = new SizeCheck(applied::get, applied::bytes);
  }

  /**
   * Checks the changes, and calls {@code commit} if they pass.
   *
   * @throws ApiException with status 409 if a check fails
   */
  <T> T checkAndCommit(List<ProductChanges.Change> changes, Callable<T> commit) throws Exception {
    if (changes.stream().noneMatch(AdditionChecks::adds)) {
      return commit.call();
    }
    if (!adding.tryLock(CatalogProposer.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      throw ApiException.unavailable("the catalog is busy with other new products; try again");
    }
    try {
      lookalikes.check(changes);
      size.check(changes);
      return commit.call();
    } finally {
      adding.unlock();
    }
  }

  private static boolean adds(ProductChanges.Change change) {
    SetupChange setup = change.terms();
    return change.action().adds()
        || (setup != null && (setup.uses() != null || setup.description() != null));
  }
}
