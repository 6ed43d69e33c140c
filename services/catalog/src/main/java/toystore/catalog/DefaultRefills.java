package toystore.catalog;

import static toystore.productfile.ProductCsv.TOYS;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.protocol.api.RestockPolicy;

/**
 * Finds the products that refill automatically only because that was the default before release
 * 2.0.0, and turns their refills off. Thread-safe.
 *
 * <p>A product's row does not show whether a seller has chosen its refills or whether they are the
 * old default. So this class searches the products' change history for the seller's choice. This
 * also works after a restore, because a backup contains the change history. A backup therefore
 * needs no flag that says whether the old defaults were already turned off.
 */
final class DefaultRefills {
  private static final System.Logger LOG = System.getLogger(DefaultRefills.class.getName());

  /** The largest number of products that one log message names. */
  private static final int MAX_NAMED = 1_000;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogOpening opening;
  private final CatalogCommits commits;

  /**
   * Keeps edits of products, which take the read lock, from running during {@link #end}, which
   * takes the write lock. Otherwise a seller could choose refills for a product just after {@link
   * #end} has selected that product, and {@link #end} would undo the seller's choice.
   */
  private final ReadWriteLock editing = new ReentrantReadWriteLock();

  /**
   * Identifies the period of leadership in which {@link #end} last succeeded; null before that. No
   * product refills by default for the rest of that period.
   */
  private volatile @Nullable CompletableFuture<Void> endedIn;

  DefaultRefills(
      CatalogState state,
      CatalogProposer proposer,
      CatalogOpening opening,
      CatalogCommits commits) {
    this.state = state;
    this.proposer = proposer;
    this.opening = opening;
    this.commits = commits;
  }

  /**
   * Runs an edit of products, and keeps {@link #end} from running at the same time, because the
   * edit may set whether a product refills.
   */
  <T> T duringEdit(Callable<T> edit) throws Exception {
    editing.readLock().lockInterruptibly();
    try {
      return edit.call();
    } finally {
      editing.readLock().unlock();
    }
  }

  /**
   * Turns off the refills of all products that have them only because of the old default. The
   * search runs once in each period of leadership, because such products can appear again in two
   * ways. A restore of an old backup can bring them back. And a leader that runs release 2.0.0
   * still gives new products the old default until it has learned the store's feature level.
   */
  void end() throws Exception {
    CompletableFuture<Void> ended = endedIn;
    if (ended != null && opening.isCurrent(ended)) {
      return;
    }
    editing.writeLock().lockInterruptibly();
    try {
      CompletableFuture<Void> leadership = commits.openLeadership();
      List<ProductRow> rows = of(state);
      if (!rows.isEmpty()) {
        List<Integer> positions = rows.stream().map(ProductRow::listingPosition).toList();
        var _ =
            commits.commit(new CatalogCommand.EndRefills(proposer.timeMs(), positions), Set.of());
        for (List<String> names :
            rows.stream().map(ProductRow::name).gather(Gatherers.windowFixed(MAX_NAMED)).toList()) {
          LOG.log(
              Level.WARNING,
              "these products no longer refill themselves; ''toyctl product set NAME --restock auto'' turns that on again: {0}",
              String.join(", ", names));
        }
      }
      endedIn = leadership;
    } finally {
      editing.writeLock().unlock();
    }
  }

  /**
   * Returns how many names at the start of the list belong to the example toys that ship with the
   * store. The result is 10 if the list begins with all ten toys in their original order, and
   * otherwise 0.
   */
  static int toys(List<String> names) {
    return names.stream().limit(TOYS.size()).toList().equals(TOYS) ? TOYS.size() : 0;
  }

  /**
   * Returns the products that are set to refill although nobody chose this. The result includes
   * retired products. It excludes the example toys, which keep their refills.
   */
  static List<ProductRow> of(CatalogState state) {
    List<ProductRow> all = state.products().all();
    var _ = state.persist().join();
    Set<String> chosen = state.file().changedNames("restock", RestockPolicy.AUTO);
    // A seller can retire an example toy, and then add a product with the same name. That product
    // takes the toy's listing position, but must not be treated as a toy. The change history shows
    // that it was added.
    Set<String> added = state.file().changedNames("action", ProductChanges.Action.ADD);
    int toys = toys(all.stream().map(ProductRow::name).toList());
    return all.stream()
        .filter(row -> row.restock() != RestockPolicy.NEVER && !chosen.contains(row.name()))
        .filter(row -> row.listingPosition() >= toys || added.contains(row.name()))
        .toList();
  }
}
