package toystore.catalog;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.internal.message.NodeDetails;
import toystore.internal.time.Deadline;

/** Refills the products that are sold out. */
final class Restocker {
  private static final System.Logger LOG = System.getLogger(Restocker.class.getName());

  /**
   * The largest number of products in one restock. Without this limit, one log entry could change
   * all products, and front ends would have to invalidate them all at once.
   */
  private static final int MAX_RESTOCKED = 1_000;

  /** If a restock changes more products than this, the log message says only how many. */
  private static final int MAX_NAMED = 10;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogCommits commits;
  private final JournalMoveApplier journal;
  private final DefaultRefills defaultRefills;
  private volatile NodeDetails.@Nullable Restock lastRestock;

  Restocker(
      CatalogState state,
      CatalogProposer proposer,
      CatalogCommits commits,
      JournalMoveApplier journal,
      DefaultRefills defaultRefills) {
    this.state = state;
    this.proposer = proposer;
    this.commits = commits;
    this.journal = journal;
    this.defaultRefills = defaultRefills;
  }

  /**
   * Restocks the products that refill automatically and are sold out. A product is not sold out
   * while some of its units are held or reserved, because they may return.
   *
   * @param wanted the quantity on hand afterwards; 0 restocks nothing
   * @param patience how long to wait for the outcome of holds on a product's last units, so that a
   *     product whose last units were just bought need not wait for the next restock
   * @return whether any product was restocked
   */
  boolean restock(long wanted, Duration patience) throws Exception {
    journal.publishMissed();

    if (wanted == 0) {
      return false;
    }
    awaitLastHolds(Deadline.in(patience));
    boolean any = false;
    while (true) {
      var command =
          CatalogCommand.Restock.atLevel(journal.level(), proposer.timeMs(), wanted, MAX_RESTOCKED);
      List<ProductRow> empty = state.products().outOfStock(command::refills, MAX_RESTOCKED);
      if (!empty.isEmpty()) {
        // Before release 2.0.0, products refilled by default, and some products may still have that
        // setting although no seller chose it. The restock command cannot tell them from the
        // others, so turn their refills off first.
        defaultRefills.end();
        any |= restock(command, empty);
      }
      if (empty.size() < MAX_RESTOCKED) {
        return any;
      }
    }
  }

  private void awaitLastHolds(Deadline deadline) throws InterruptedException {
    for (ProductRow product : state.products().outOfStock(row -> row.held() > 0, MAX_RESTOCKED)) {
      ProductRow now = product;
      while (now != null && now.onHand() == 0 && now.held() > 0 && !deadline.passed()) {
        deadline.pause(Duration.ofMillis(10));
        now = state.products().get(product.name());
      }
    }
  }

  private boolean restock(CatalogCommand.Restock command, List<ProductRow> empty) throws Exception {
    long wanted = command.wanted();
    Set<String> names = empty.stream().map(ProductRow::name).collect(Collectors.toSet());
    Map<String, ProductRow> restocked = commits.commit(command, names).visible();
    if (restocked.size() > MAX_NAMED) {
      LOG.log(Level.INFO, "restocked {0} products to {1}", restocked.size(), wanted);
    } else {
      restocked.keySet().forEach(name -> LOG.log(Level.INFO, "restocked {0} to {1}", name, wanted));
    }
    if (!restocked.isEmpty()) {
      NodeDetails.Restock previous = lastRestock;
      lastRestock =
          new NodeDetails.Restock(
              previous == null ? 1 : previous.count() + 1,
              System.currentTimeMillis(),
              wanted,
              restocked.keySet().stream().sorted().limit(MAX_NAMED).toList());
    }
    return !restocked.isEmpty();
  }

  /** The last restock by this node since its start, or null if there was none. */
  NodeDetails.@Nullable Restock lastRestock() {
    return lastRestock;
  }
}
