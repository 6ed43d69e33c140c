package toystore.catalog;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Ticker;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.BasketRules;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.db.log.IndeterminateException;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.internal.http.ApiException;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.checkout.KeyIds;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.time.Deadline;
import toystore.node.cache.ChangePublisher;
import toystore.node.metrics.Meters;
import toystore.protocol.api.Refusal;
import toystore.replica.StartupWait;

/**
 * The operations of a leading catalog. This class proposes holds, outcomes of holds, and restocks
 * to the log. It publishes the changed products before clients get the answers.
 */
final class CatalogService {
  private static final System.Logger LOG = System.getLogger(CatalogService.class.getName());

  /**
   * The largest number of products in one restock. Without this limit, one log entry could change
   * all products, and front ends would have to invalidate them all at once.
   */
  private static final int MAX_RESTOCKED = 1_000;

  /** If a restock changes more products than this, the log message says only how many. */
  private static final int MAX_NAMED = 10;

  /** How long an undecided hold may keep a buyer waiting before the order log must decide it. */
  private static final long CONTENDED_MS = 1_000;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogOpening opening;
  private final ChangePublisher publisher;
  private final AccountedOrders accounted;
  private final SaleClock clock;
  private final AdditionChecks additions;
  private volatile Runnable onUnknownHold = () -> {};

  /** Whether the log may have applied a command whose changes are not published yet. */
  private volatile boolean unpublished;

  /**
   * Lets one change of the journal's cursor or one late publication run at a time. So whoever has
   * the lock and has published knows that readers see all moves up to the cursor.
   */
  private final ReentrantLock following = new ReentrantLock();

  /** Edits share this lock. None may come between a look at {@link DefaultRefills} and its use. */
  private final ReadWriteLock editing = new ReentrantReadWriteLock();

  /** The leadership in which no product can refill by default any more. */
  private volatile @Nullable CompletableFuture<Void> defaultRefillsEnded;

  private final ConfirmedLeadership confirmed = new ConfirmedLeadership(Ticker.systemTicker());
  private final StartupWait gate = new StartupWait();
  private final AtomicInteger toldLevel = new AtomicInteger(FeatureLevel.BASE);

  /** Holds from before this time of the log are doubtful, however young they are. */
  private final AtomicLong doubtBeforeMs = new AtomicLong();

  private volatile NodeDetails.@Nullable Restock lastRestock;

  private final Map<Class<? extends Hold.Answer>, Counter> holdCounters;

  CatalogService(
      CatalogState state,
      CatalogProposer proposer,
      CatalogOpening opening,
      ChangePublisher publisher,
      AccountedOrders accounted,
      SaleClock clock,
      MeterRegistry metrics) {
    this.state = state;
    this.proposer = proposer;
    this.opening = opening;
    this.publisher = publisher;
    this.accounted = accounted;
    this.clock = clock;
    this.additions = new AdditionChecks(state.products());
    this.holdCounters =
        Map.of(
            Hold.Granted.class, holds(metrics, "granted"),
            Hold.InsufficientStock.class, holds(metrics, "not_enough"),
            Hold.NoSuchProduct.class, holds(metrics, "no_such_product"),
            Hold.AlreadyEnded.class, holds(metrics, "over"));
  }

  private static Counter holds(MeterRegistry metrics, String outcome) {
    return Meters.counter(
        metrics, "toystore.holds", "Requests to hold stock, by outcome.", "outcome", outcome);
  }

  /**
   * Applies the outcomes of earlier holds and makes new holds. Waits until the changes are
   * published. New holds wait until the stock was compared with the order log.
   */
  List<Hold.Answer> hold(Hold.Batch batch) throws Exception {
    if (!batch.holds().isEmpty()) {
      accounted.awaitCompared(CatalogProposer.TIMEOUT);
    }
    CatalogCommand.Result result = decide(batch);
    accounted.settled(batch.report().settled(), result.unknown());
    if (!result.unknown().isEmpty()) {
      onUnknownHold.run();
    }
    result.answers().forEach(this::count);
    if (result.answers().stream().anyMatch(CatalogService::isContended)) {
      doubtOldHolds();
    }
    return result.answers();
  }

  private static boolean isContended(Hold.Answer answer) {
    return answer instanceof Hold.InsufficientStock lack && lack.contended() != null;
  }

  private void doubtOldHolds() {
    doubtBeforeMs.accumulateAndGet(proposer.timeMs() - CONTENDED_MS, Math::max);
  }

  private CatalogCommand.Result decide(Hold.Batch batch) throws Exception {
    Set<String> expected = expectedToChange(batch.holds());
    if (expected.isEmpty() && batch.report().isEmpty() && !batch.holds().isEmpty()) {
      CatalogCommand.Result refused =
          confirmed.by(() -> refuse(() -> state.holds().refusals(batch.holds())));
      if (refused != null) {
        return refused;
      }
    }
    return commit(
        new CatalogCommand.Change(
            proposer.timeMs(), batch.holds(), batch.report().outcomes(), accounted.below()),
        expected);
  }

  ConfirmedLeadership confirmed() {
    return confirmed;
  }

  /**
   * Refuses holds without a log entry. A refusal changes nothing, so it is a read.
   *
   * @return null unless all holds are refused
   */
  private CatalogCommand.@Nullable Result refuse(Supplier<CatalogCommand.@Nullable Result> refusals)
      throws Exception {
    CompletableFuture<Void> leadership = openLeadership();
    proposer.confirmLeadership();
    CatalogCommand.Result result = refusals.get();
    if (result == null || !opening.isCurrent(leadership)) {
      return null;
    }
    publisher.publish(ProductViews.toPublish(result.visible().values()), CatalogProposer.TIMEOUT);
    return result;
  }

  private CompletableFuture<Void> openLeadership() throws NotLeaderException {
    CompletableFuture<Void> leadership = opening.currentLeadership();
    if (!CatalogOpening.isOpen(leadership)) {
      throw new NotLeaderException(proposer.leader());
    }
    return leadership;
  }

  /** Answers the order leader's call about baskets, and waits until the changes are published. */
  BasketHold.Answers baskets(BasketHold.Batch batch) throws Exception {
    doubtBeforeMs.accumulateAndGet(proposer.timeMs() - batch.ownedForMs(), Math::max);
    accounted.awaitCompared(CatalogProposer.TIMEOUT);
    observe(batch.moves());
    BasketHold.Answers answers = follow(batch.moves(), batch.released(), batch.holds());
    if (answers.followed() > batch.moves().count()) {
      // The call is late, or the order replicas got older files.
      onUnknownHold.run();
    }
    if (answers.answers().stream().anyMatch(BasketRules::isContended)) {
      doubtOldHolds();
    }
    return answers;
  }

  /**
   * Answers the order leader's call for the shared rows, and publishes what the answer describes.
   */
  PoolChanges.Page poolChanges(PoolChanges.Since since) throws Exception {
    CompletableFuture<Void> leadership = openLeadership();
    if (since.contended()) {
      doubtOldHolds();
    }
    if (since.current()) {
      accounted.awaitCompared(CatalogProposer.TIMEOUT);
      proposer.confirmLeadership();
      clock.advance();
    }
    PoolChanges.Page page = state.products().poolChanges(since, UUID::randomUUID);
    if (!opening.isCurrent(leadership)) {
      throw new NotLeaderException(proposer.leader());
    }
    List<ProductRow> described =
        Stream.concat(page.rows().stream(), page.asked().stream())
            .map(row -> state.products().get(row.name()))
            .flatMap(Stream::ofNullable)
            .toList();
    publisher.publish(ProductViews.toPublish(described), CatalogProposer.TIMEOUT);
    return page;
  }

  /** Commits a {@link CatalogCommand.Baskets}, unless it would only refuse. */
  BasketHold.Answers follow(StockMove.Page moves, List<UUID> released, List<BasketHold> holds)
      throws Exception {
    following.lockInterruptibly();
    try {
      CatalogCommand.Result result = null;
      if (!holds.isEmpty()) {
        clock.advance();
        // The first look is only a forecast, which spares other batches the confirmation of
        // leadership.
        if (released.isEmpty() && state.holds().refusals(moves, holds) != null) {
          result = confirmed.by(() -> refuse(() -> state.holds().refusals(moves, holds)));
        }
      }
      // Without an entry, no move is published beyond those that the sender knows of.
      long followed = moves.count();
      if (result == null) {
        result = commitBaskets(moves, released, holds);
        followed = state.followed();
      }
      return new BasketHold.Answers(state.logTimeMs(), followed, result.baskets());
    } finally {
      following.unlock();
    }
  }

  private CatalogCommand.Result commitBaskets(
      StockMove.Page moves, List<UUID> released, List<BasketHold> holds) throws Exception {
    Set<String> announced = new HashSet<>();
    holds.stream()
        .map(BasketHold::lines)
        .filter(lines ->
            lines.stream()
                .allMatch(
                    line -> isUncached(line.name()) || isPublished(line.name(), line.quantity())))
        .forEach(lines -> lines.forEach(line -> announced.add(line.name())));
    List<Hold.Settled> orders = new ArrayList<>();
    for (StockMove move : moves.moves()) {
      for (int i = 0; i < move.lines().size(); i++) {
        if (move.way().taken() < 0) {
          announced.add(move.lines().get(i).name());
        } else if (move.way().sold() > 0) {
          orders.add(new Hold.Settled(requireNonNull(move.holdId()), move.firstOrder() + i));
        }
      }
    }
    CatalogCommand.Result result =
        commit(new CatalogCommand.Baskets(proposer.timeMs(), moves, released, holds), announced);
    publishMissed();
    // The journal accounts for its orders, so the comparison need not fetch them.
    accounted.settled(orders, Set.of());
    return result;
  }

  void rewind(long records) throws Exception {
    var _ = proposer.apply(new CatalogCommand.Rewind(proposer.timeMs(), records));
  }

  long doubtBeforeMs() {
    return doubtBeforeMs.get();
  }

  /** Notes the feature level in a page from the order leader. A late page may have a lower one. */
  void observe(StockMove.Page moves) {
    toldLevel.accumulateAndGet(moves.featureLevel(), Math::max);
  }

  /** A catalog learns the feature level from the comparison with which its leadership begins. */
  boolean hasSafeDefaults() {
    return toldLevel.get() >= FeatureLevel.SAFE_DEFAULTS;
  }

  /**
   * Makes the stock count the pieces of these orders as sold, and publishes the changed products.
   *
   * @param ordersBelow after this command, the stock accounts for all orders with numbers below
   *     this value
   * @return how many of the orders had a hold that the catalog had never made
   */
  int account(List<OrdersSince.Sale> sales, long ordersBelow) throws Exception {
    CatalogCommand.Result result =
        commit(new CatalogCommand.Account(proposer.timeMs(), sales, ordersBelow), Set.of());
    return result.unknown().size();
  }

  /**
   * Sets the action that runs after the order leader has reported an order whose hold this catalog
   * never made.
   */
  void onUnknownHold(Runnable action) {
    onUnknownHold = action;
  }

  /**
   * The products that these holds will probably change, judged by the published quantities. Other
   * products that the command changes are announced to caches after the commit. For example, the
   * product of a released hold is not known earlier, because a release contains only the id of the
   * hold. Products of holds that will probably be refused are not included, because caches would
   * drop them for no reason.
   */
  private Set<String> expectedToChange(List<Hold> holds) {
    return holds.stream()
        .filter(hold -> !isUncached(hold.name()) && isPublished(hold.name(), hold.quantity()))
        .map(Hold::name)
        .collect(Collectors.toSet());
  }

  private boolean isUncached(String name) {
    return ProductViews.isUncached(publisher.product(name));
  }

  private boolean isPublished(String name, int quantity) {
    ShortProduct.Versioned published = publisher.product(name);
    return published != null && published.product().quantity() >= quantity;
  }

  /**
   * Proposes a command, and publishes the products that the command changes. While the command
   * commits, caches are told to drop the announced products. So a client waits for the commit or
   * for the caches, whichever takes longer, and not for one after the other.
   *
   * <p>If the outcome is unknown, this method publishes nothing, and front ends may again cache the
   * announced products in their last published state. This is safe even if the command is applied
   * later, because no answer has described its effect yet. The catalog publishes the effect before
   * it sends the first answer that describes this effect ({@link CatalogCommand.Result#visible}).
   *
   * <p>The catalog must be open, and must lead without interruption until the command is applied.
   * If another catalog led during this time, it may have granted leases that this catalog does not
   * know.
   */
  private CatalogCommand.Result commit(CatalogCommand command, Set<String> announced)
      throws Exception {
    return confirmed.by(() -> commitAndPublish(command, announced));
  }

  private CatalogCommand.Result commitAndPublish(CatalogCommand command, Set<String> announced)
      throws Exception {
    CompletableFuture<Void> leadership = openLeadership();
    List<String> cacheable = announced.stream().filter(name -> !isUncached(name)).toList();
    try (ChangePublisher.Announcement change = publisher.announce(cacheable)) {
      CompletableFuture<ReplicatedLog.Applied> applied = proposer.submit(command);
      try {
        if (!applied.isCompletedExceptionally()) {
          change.invalidate();
        }
        CatalogCommand.Result result =
            (CatalogCommand.Result) CatalogProposer.await(applied).result();
        if (!opening.isCurrent(leadership)) {
          throw new IndeterminateException(
              "the leader has changed since the request arrived", null);
        }
        change.publish(ProductViews.toPublish(result.visible().values()), CatalogProposer.TIMEOUT);
        return result;
      } catch (Exception e) {
        // The command might still be applied. Its changes are then not published yet.
        applied.whenComplete((done, failure) -> unpublished = true);
        throw e;
      }
    }
  }

  private void count(Hold.Answer answer) {
    Counter counter = holdCounters.get(answer.getClass());
    if (counter != null && !isContended(answer)) {
      counter.increment();
    }
  }

  /**
   * Restocks the products that are sold out. A product is not sold out while some of its units are
   * held or reserved, because they may return.
   *
   * @param wanted the quantity on hand afterwards; 0 restocks nothing
   * @param patience how long to wait for such holds, so that a product whose last units were just
   *     bought need not wait for the next restock
   * @return whether any product was sold out
   */
  boolean restock(long wanted, Duration patience) throws Exception {
    publishMissed();

    if (wanted == 0) {
      return false;
    }
    awaitLastHolds(Deadline.in(patience));
    boolean any = false;
    List<ProductRow> empty;
    do {
      var command =
          CatalogCommand.Restock.atLevel(toldLevel.get(), proposer.timeMs(), wanted, MAX_RESTOCKED);
      empty = state.products().outOfStock(command::refills, MAX_RESTOCKED);
      if (!empty.isEmpty()) {
        editing.writeLock().lockInterruptibly();
        try {
          // A restock cannot leave products out, so all wait until the upgrade is complete.
          if (!endDefaultRefills() && !DefaultRefills.of(state).isEmpty()) {
            return any;
          }
          any |= restock(command, empty);
        } finally {
          editing.writeLock().unlock();
        }
      }
    } while (empty.size() == MAX_RESTOCKED);
    return any;
  }

  /**
   * Turns off the {@link DefaultRefills}. Each leadership looks for them once, because a restore or
   * a leader that did not know the level yet can have added some.
   *
   * @return false if the store lacks the level for this
   */
  boolean endDefaultRefills() throws Exception {
    CompletableFuture<Void> ended = defaultRefillsEnded;
    if (ended != null && opening.isCurrent(ended)) {
      return true;
    }
    if (!hasSafeDefaults()) {
      return false;
    }
    editing.writeLock().lockInterruptibly();
    try {
      CompletableFuture<Void> leadership = openLeadership();
      List<ProductRow> rows = DefaultRefills.of(state);
      if (!rows.isEmpty()) {
        List<Integer> places = rows.stream().map(ProductRow::place).toList();
        var _ = commit(new CatalogCommand.EndRefills(proposer.timeMs(), places), Set.of());
        for (List<String> names :
            rows.stream()
                .map(ProductRow::name)
                .gather(Gatherers.windowFixed(MAX_RESTOCKED))
                .toList()) {
          LOG.log(
              Level.WARNING,
              "these products no longer refill themselves; ''toyctl product set NAME --restock auto'' turns that on again: {0}",
              String.join(", ", names));
        }
      }
      defaultRefillsEnded = leadership;
      return true;
    } finally {
      editing.writeLock().unlock();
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
    Map<String, ProductRow> restocked = commit(command, names).visible();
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

  /**
   * Changes products as a person has requested, and waits until the changes are published.
   *
   * @param identified whether the user is the name of a token or certificate
   * @throws ApiException if one of the changes is impossible; then nothing has changed
   */
  ProductChanges.Changed edit(ProductChanges request, boolean identified) throws Exception {
    boolean needsLevel =
        request.mayChangeUses() || request.changes().stream().anyMatch(this::addsRetired);
    if (needsLevel || !request.areBasic()) {
      // A correction needs a stock that is right.
      accounted.awaitCompared(CatalogProposer.TIMEOUT);
    }
    if (needsLevel) {
      gate.await(this::hasSafeDefaults, () -> "one runs an older version or does not answer");
    }
    // The log finds a repetition under the client's own id only once it follows the journal.
    boolean ownKey =
        identified && KeyIds.isShared(request.id()) && gate.opens(() -> state.followed() > 0);
    if (request.changes().stream().anyMatch(change -> change.action().adds())) {
      // A store that has just started gets its level in a moment.
      var _ = gate.opens(this::hasSafeDefaults);
    }
    publishMissed();
    Set<String> names =
        request.changes().stream().map(ProductChanges.Change::name).collect(Collectors.toSet());
    CatalogCommand.Result result;
    editing.readLock().lockInterruptibly();
    try {
      CatalogCommand.Edit edit =
          new CatalogCommand.Edit(
              proposer.timeMs(),
              request.id(),
              request.user(),
              request.changes(),
              ownKey ? true : null,
              request.changes().stream().anyMatch(change -> change.terms() != null)
                  ? clock.nowMs()
                  : null,
              hasSafeDefaults() ? true : null,
              request.mayOversell());
      result = additions.before(edit.changes(), () -> commit(edit, names));
    } finally {
      editing.readLock().unlock();
    }
    if (result.refusal() != null) {
      throw ApiException.refused(
          result.refusal(), result.reason() == null ? null : Refusal.of(result.reason()));
    }
    if (request.changes().size() > MAX_NAMED) {
      LOG.log(Level.INFO, "{0} changed {1} products", request.user(), names.size());
    } else {
      request
          .changes()
          .forEach(change ->
              LOG.log(Level.INFO, "{0}: {1} {2}", request.user(), change.action(), change.name()));
    }
    return new ProductChanges.Changed(result.edited());
  }

  private boolean addsRetired(ProductChanges.Change change) {
    ProductRow row = state.products().get(change.name());
    return change.action().adds() && row != null && row.retired();
  }

  /** The last restock by this node since its start, or null if there was none. */
  NodeDetails.@Nullable Restock lastRestock() {
    return lastRestock;
  }

  /**
   * Publishes the changes of commands that had an unknown outcome but were applied. Without this
   * method, a restock could remain unpublished: a purchase would publish it, but clients do not buy
   * a product that they see as out of stock.
   */
  private void publishMissed() throws Exception {
    following.lockInterruptibly();
    try {
      if (unpublished) {
        unpublished = false;
        publisher.publish(ProductViews.toPublish(state.products().all()), CatalogProposer.TIMEOUT);
      }
    } catch (Exception e) {
      unpublished = true;
      throw e;
    } finally {
      following.unlock();
    }
  }

  /**
   * Deletes the ended holds that were requested before a time. Does nothing until the stock was
   * compared with the order log. The comparison treats every hold from before the prune horizon as
   * ended, so it would overlook orders whose holds this catalog has never made.
   */
  void prune(long beforeMs) throws Exception {
    if (!accounted.isCompared()) {
      return;
    }
    var _ = proposer.apply(new CatalogCommand.Prune(proposer.timeMs(), beforeMs));
  }

  /**
   * Proposes a fence and returns its index. Every replica keeps a copy of its stock at that index.
   */
  long fence() throws Exception {
    return proposer.apply(new CatalogCommand.Fence(proposer.timeMs())).index();
  }
}
