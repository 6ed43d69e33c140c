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
 * Finds the products that refill only because that was the default before release 2.0.0, and turns
 * their refills off. Their rows do not show it, so the history decides. A backup has the history,
 * and needs no mark of an upgrade. Thread-safe.
 */
final class DefaultRefills {
  private static final System.Logger LOG = System.getLogger(DefaultRefills.class.getName());

  /** The largest number of products that one log message names. */
  private static final int MAX_NAMED = 1_000;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogOpening opening;
  private final CatalogCommits commits;

  /** Edits share this lock. None may come between a look at the default refills and its use. */
  private final ReadWriteLock editing = new ReentrantReadWriteLock();

  /** The leadership in which no product can refill by default any more. */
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

  /** Runs an edit of products, which can choose whether a product refills. */
  <T> T duringEdit(Callable<T> edit) throws Exception {
    editing.readLock().lockInterruptibly();
    try {
      return edit.call();
    } finally {
      editing.readLock().unlock();
    }
  }

  /**
   * Turns off the default refills. Each leadership looks for them once, because a restore or a
   * leader of release 2.0.0 that did not know the level yet can have added some.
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
        List<Integer> places = rows.stream().map(ProductRow::place).toList();
        var _ = commits.commit(new CatalogCommand.EndRefills(proposer.timeMs(), places), Set.of());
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

  /** The number of toys in a listing. It has them only if it begins with all ten. */
  static int toys(List<String> names) {
    return names.stream().limit(TOYS.size()).toList().equals(TOYS) ? TOYS.size() : 0;
  }

  /** The products for which nobody chose to refill, with the retired ones and without the toys. */
  static List<ProductRow> of(CatalogState state) {
    List<ProductRow> all = state.products().all();
    var _ = state.persist().join();
    Set<String> chosen = state.file().changedNames("restock", RestockPolicy.AUTO);
    // A seller can retire a toy, and add another product under its name.
    Set<String> added = state.file().changedNames("action", ProductChanges.Action.ADD);
    int toys = toys(all.stream().map(ProductRow::name).toList());
    return all.stream()
        .filter(row -> row.restock() != RestockPolicy.NEVER && !chosen.contains(row.name()))
        .filter(row -> row.place() >= toys || added.contains(row.name()))
        .toList();
  }
}
