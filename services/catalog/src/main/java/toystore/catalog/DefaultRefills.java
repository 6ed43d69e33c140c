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
 * <p>A product's row does not show whether its refills were chosen or are the old default, so this
 * class looks the choice up in the products' change history. A backup contains this history, so a
 * backup needs no flag that says whether the store was upgraded.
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
   * Edits of products take the read lock, and {@link #end} takes the write lock. So no edit can
   * choose refills for a product after {@link #end} has found the default refills and before it has
   * turned them off.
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
   * Turns off the default refills. The search runs once each time this catalog becomes leader,
   * because such products can appear again. A restore can bring them back. A leader of release
   * 2.0.0 can have added them before it learned the store's feature level.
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
   * Returns the number of example toys at the start of a list of product names: 10 if the list
   * begins with all ten toys in their order, otherwise 0.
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
    // A seller can retire an example toy, and add another product under its name. That product
    // takes the toy's position, but is not treated as a toy.
    Set<String> added = state.file().changedNames("action", ProductChanges.Action.ADD);
    int toys = toys(all.stream().map(ProductRow::name).toList());
    return all.stream()
        .filter(row -> row.restock() != RestockPolicy.NEVER && !chosen.contains(row.name()))
        .filter(row -> row.listingPosition() >= toys || added.contains(row.name()))
        .toList();
  }
}
