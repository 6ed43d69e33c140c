package toystore.catalog;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.internal.call.OrderCalls;
import toystore.internal.call.RefusedCallException;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;
import toystore.replica.LeadershipListener;

/**
 * Compares the stock with the order log, to find orders whose units the stock does not count as
 * sold. This class then <em>accounts for</em> these orders: it makes the stock count their units as
 * sold.
 *
 * <p>If the files of a catalog were replaced by an older copy, its stock does not reflect the
 * orders that were placed after the copy was made. If the catalog sold from that stock, it would
 * sell the same units twice. So a catalog that begins to lead first asks the order leader for all
 * orders that its stock might not reflect. The catalog repeats this comparison when the order
 * leader reports a hold that the catalog never made. During a comparison, the catalog grants no
 * holds, but it answers reads.
 *
 * <p>In normal operation, the order leader reports each new order to the catalog. If the report of
 * one order is still missing after some time, {@link #closeGaps} fetches this order and all later
 * ones. The catalog continues to grant holds meanwhile.
 *
 * <p>If the missing orders need more units than are on hand, the catalog records the difference as
 * a <em>shortfall</em>. Units that buyers return first reduce the shortfall, before any unit is on
 * hand again.
 */
final class OrderComparison implements LeadershipListener {
  private static final System.Logger LOG = System.getLogger(OrderComparison.class.getName());
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(9);
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Duration PAUSE_IF_ARCHIVED = Duration.ofSeconds(10);

  /**
   * An upper bound of the number of purchases that an order leader decides at the same time. The
   * number is bounded because each front end sends at most two batches at once. {@link #skipKnown}
   * relies on this bound.
   */
  static final int MAX_CONCURRENT_PURCHASES = 10_000;

  private final CatalogProposer proposer;
  private final CatalogCommits commits;
  private final JournalMoveApplier journal;
  private final CatalogOpening opening;
  private final CatalogState state;
  private final AccountedOrders accounted;
  private final LeaderClient orders;

  /**
   * Called with a description when the order log has lost changes that the stock reflects. The call
   * comes before the catalog adjusts itself to the shorter order log, which removes the evidence of
   * the loss.
   */
  private final Consumer<String> onLoss;

  /** The value of {@link AccountedOrders#below} at the last check for gaps. */
  private long lastBelow = -1;

  private volatile boolean lossRuledOut;

  OrderComparison(
      CatalogOperations operations,
      CatalogOpening opening,
      CatalogState state,
      AccountedOrders accounted,
      LeaderClient orders,
      Consumer<String> onLoss) {
    this.proposer = operations.proposer();
    this.commits = operations.commits();
    this.journal = operations.journal();
    this.opening = opening;
    this.state = state;
    this.accounted = accounted;
    this.orders = orders;
    this.onLoss = onLoss;
  }

  @Override
  public void leadershipStarted(long term) {
    start();
  }

  @Override
  public void leadershipEnded() {
    var _ = accounted.begin(0);
  }

  /**
   * Starts a comparison in a thread of its own. The catalog grants no holds until the comparison is
   * complete.
   */
  void start() {
    CompletableFuture<Void> compared = accounted.begin(state.ordersBelow());
    Thread.ofVirtual().name("compare-orders").start(() -> compare(compared));
  }

  /**
   * Runs the comparison, and retries until it has succeeded or another comparison has replaced it.
   * The loop does not itself check whether this catalog still leads, because a change of leadership
   * replaces the comparison.
   */
  private void compare(CompletableFuture<Void> compared) {
    try {
      while (!compared.isDone()) {
        try {
          if (opening.awaitDecided()) {
            followJournal();
            accountForMissing();
            remember();
            reportShortfalls();
            compared.complete(null);
          } else {
            Thread.sleep(PAUSE);
          }
        } catch (InterruptedException e) {
          throw e;
        } catch (OrdersArchivedException e) {
          LOG.log(Level.ERROR, e.getMessage());
          lossRuledOut = true;
          Thread.sleep(PAUSE_IF_ARCHIVED);
        } catch (Exception e) {
          CatalogProposer.logUnlessDeposed("comparing the stock with the order log", e);
          Thread.sleep(PAUSE);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      compared.completeExceptionally(e);
    }
  }

  /**
   * Fetches the orders whose reports from the order leader seem to be lost, and accounts for them.
   * This method is called periodically. {@link AccountedOrders#below} is the first order that is
   * not yet accounted for. If that number has changed since the last call, reports are still
   * arriving, and this method does nothing. Otherwise it fetches all orders from that number on.
   */
  void closeGaps() throws Exception {
    long below = accounted.below();
    if (below == lastBelow) {
      accountForMissing();
      remember();
    }
    lastBelow = accounted.below();
  }

  /**
   * Stores the order number at which the next comparison begins, and returns it. No later
   * comparison of this catalog needs the orders below this number, so they can be archived.
   *
   * @throws toystore.internal.http.ApiException with status 503 if a comparison is not complete
   */
  synchronized long storeAccounted() throws Exception {
    accounted.awaitCompared(Duration.ZERO);
    remember();
    return state.ordersBelow();
  }

  /**
   * Returns whether a comparison in this process has found that the order log still has every
   * change that the stock reflects.
   */
  boolean hasRuledOutLoss() {
    return lossRuledOut;
  }

  /**
   * Fetches and applies the stock changes of those journal records that the stock does not reflect
   * yet.
   */
  private void followJournal() throws Exception {
    long end = Long.MAX_VALUE;
    for (long from = state.followed(); from < end; from = state.followed()) {
      StockMove.Page page =
          orders.ask(
              OrderCalls.STOCK_MOVES.with(new StockMove.Since(from)), Deadline.in(REQUEST_TIMEOUT));
      journal.observe(page);
      end = Math.min(end, page.count());
      if (page.count() < from) {
        reportLoss(from + " records of the journal", page.count());
        journal.rewind(page.count());
      } else if (!page.moves().isEmpty()) {
        var _ = journal.follow(page, List.of(), List.of());
      }
    }
  }

  private void reportLoss(String reflected, long left) {
    String loss =
        "the stock reflects "
            + reflected
            + ", but the order log contains only "
            + left
            + ": the log has lost its end, or its files were replaced by older ones";
    LOG.log(Level.ERROR, loss);
    onLoss.accept(loss);
  }

  private void reportShortfalls() {
    for (ProductRow product : state.products().all()) {
      Long units = product.shortfall();
      if (units != null) {
        LOG.log(
            Level.WARNING,
            "shortfall of {0}: buyers have {1} units more than the catalog has stocked; count the product",
            product.name(),
            units);
      }
    }
  }

  private synchronized void accountForMissing() throws Exception {
    OrdersSince.Page page;
    do {
      long from = accounted.below();
      page = fetch(from);
      if (page.count() < from) {
        reportLoss(from + " orders", page.count());
        accounted.forgetFrom(page.count());
        return;
      }
      lossRuledOut = true;
      if (from == 0 && page.count() > MAX_CONCURRENT_PURCHASES && skipKnown(page.count())) {
        continue;
      }
      List<OrdersSince.Sale> missing = state.holds().notEnded(accounted.missing(page.sales()));
      long reached = from + page.sales().size();
      if (!missing.isEmpty()) {
        int found = account(missing, reached);
        if (found > 0) {
          LOG.log(
              Level.WARNING,
              "the stock did not account for {0} of the orders {1} to {2}; it does now",
              found,
              from,
              reached - 1);
        }
      }
      accounted.accountedBelow(reached);
    } while (accounted.below() < page.count());
  }

  /**
   * Skips the old orders that the stock certainly accounts for, so that the comparison need not
   * fetch them. Only the first start after an upgrade needs this method. The H2 file of an older
   * release does not record up to which order the stock is correct, and it would take long to
   * compare every order.
   *
   * <p>The file might be an older copy, which lacks the newest orders. So this method searches
   * backwards from the newest order for a run of {@link #MAX_CONCURRENT_PURCHASES} consecutive
   * orders whose holds the file shows as ended. All orders before this run can be skipped, for the
   * following reason. The order leader always decides fewer purchases than that at the same time,
   * so it cannot report the whole run ahead of an earlier order. A file that has the whole run
   * therefore also accounts for all earlier orders.
   *
   * @return whether any orders were skipped
   */
  private boolean skipKnown(long count) throws IOException {
    long from = count;
    int known = 0;
    while (known < MAX_CONCURRENT_PURCHASES && from > 0) {
      from = Math.max(0, from - OrdersSince.MAX_SALES);
      List<OrdersSince.Sale> sales = fetch(from).sales();
      known = state.holds().notEnded(sales).isEmpty() ? known + sales.size() : 0;
    }
    accounted.accountedBelow(from);
    return from > 0;
  }

  /** Stores the number of the first order that the next comparison must fetch. */
  private synchronized void remember() throws Exception {
    long below = accounted.below();
    if (state.ordersBelow() != below) {
      account(List.of(), below);
    }
  }

  /**
   * Makes the stock count the units of these orders as sold, and lets readers see the changed
   * products.
   *
   * @param ordersBelow after this command, the stock accounts for all orders with numbers below
   *     this value
   * @return how many of the orders had a hold that the catalog had never made
   */
  private int account(List<OrdersSince.Sale> sales, long ordersBelow) throws Exception {
    CatalogCommand.Result result =
        commits.commit(new CatalogCommand.Account(proposer.timeMs(), sales, ordersBelow), Set.of());
    return result.unknown().size();
  }

  /** Thrown if the comparison needs orders that were archived and dropped from the order log. */
  private static final class OrdersArchivedException extends IOException {
    private static final long serialVersionUID = 1L;

    OrdersArchivedException(long from) {
      super(
          "the stock does not account for order "
              + from
              + ", which is archived, so the catalog sells nothing. Restore the catalog from the"
              + " archive: 'toyctl backup restore --catalog --dir ARCHIVE_DIRECTORY'");
    }
  }

  private OrdersSince.Page fetch(long from) throws IOException {
    try {
      return orders.ask(
          OrderCalls.ORDERS_SINCE.with(new OrdersSince(from)), Deadline.in(REQUEST_TIMEOUT));
    } catch (RefusedCallException e) {
      if (e.status() == 410) {
        throw new OrdersArchivedException(from);
      }
      throw e;
    }
  }
}
