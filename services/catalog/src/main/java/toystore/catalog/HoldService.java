package toystore.catalog;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import toystore.catalog.hold.BasketRules;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.step.BasketHold;
import toystore.node.metrics.Meters;

/**
 * Answers the order leader's requests for holds, and applies the outcomes of earlier holds. This
 * class also deletes old holds that have ended. Thread-safe.
 *
 * <p>A hold is <em>doubtful</em> if the catalog must ask the order log for its outcome. This
 * normally happens at the age {@code catalog.doubt-after}. This class makes holds doubtful earlier
 * if a buyer waits for their units, or if the order leader has lost track of them.
 */
final class HoldService {
  /**
   * The age at which open holds become doubtful when another purchase needs their units. That
   * purchase stays undecided until the holds are sold or released, so this age limits its wait.
   */
  private static final long CONTENDED_MS = 1_000;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogCommits commits;
  private final JournalMoveApplier journal;
  private final AccountedOrders accounted;
  private final Map<Class<? extends Hold.Answer>, Counter> holdCounters;
  private volatile Runnable onUnknownHold = () -> {};

  /**
   * Open holds that were made before this time are doubtful, even if they are younger than {@code
   * catalog.doubt-after}. The value is a time of the Raft log's clock.
   */
  private final AtomicLong doubtBeforeMs = new AtomicLong();

  HoldService(
      CatalogState state,
      CatalogProposer proposer,
      CatalogCommits commits,
      JournalMoveApplier journal,
      AccountedOrders accounted,
      MeterRegistry metrics) {
    this.state = state;
    this.proposer = proposer;
    this.commits = commits;
    this.journal = journal;
    this.accounted = accounted;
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
   * published, so that readers see them. New holds wait until the stock was compared with the order
   * log ({@link OrderComparison}).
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
    if (result.answers().stream().anyMatch(HoldService::isContended)) {
      doubtOldHolds();
    }
    return result.answers();
  }

  private CatalogCommand.Result decide(Hold.Batch batch) throws Exception {
    Set<String> expected = expectedToChange(batch.holds());
    if (expected.isEmpty() && batch.report().isEmpty() && !batch.holds().isEmpty()) {
      CatalogCommand.Result refused = commits.refuse(() -> state.holds().refusals(batch.holds()));
      if (refused != null) {
        return refused;
      }
    }
    return commits.commit(
        new CatalogCommand.Change(
            proposer.timeMs(), batch.holds(), batch.report().outcomes(), accounted.below()),
        expected);
  }

  /**
   * Returns the products that these holds will probably change, judged by the published quantities.
   * The caches of the front ends are told to drop these products while the command commits.
   *
   * <p>Caches learn of other changed products after the commit. For example, the product of a
   * released hold is not known earlier, because a release contains only the id of the hold.
   * Products of holds that will probably be refused are not included, because caches would drop
   * them for no reason.
   */
  private Set<String> expectedToChange(List<Hold> holds) {
    return holds.stream()
        .filter(hold ->
            !commits.isUncached(hold.name()) && commits.isPublished(hold.name(), hold.quantity()))
        .map(Hold::name)
        .collect(Collectors.toSet());
  }

  private void count(Hold.Answer answer) {
    Counter counter = holdCounters.get(answer.getClass());
    if (counter != null && !isContended(answer)) {
      counter.increment();
    }
  }

  private static boolean isContended(Hold.Answer answer) {
    return answer instanceof Hold.InsufficientStock lack && lack.contended();
  }

  /**
   * Applies a batch from the order leader, and waits until readers see the changes. The batch
   * contains the stock changes of new journal records, the ids of holds to release, and requests to
   * hold baskets.
   */
  BasketHold.Answers baskets(BasketHold.Batch batch) throws Exception {
    doubtBeforeMs.accumulateAndGet(proposer.timeMs() - batch.ownedForMs(), Math::max);
    accounted.awaitCompared(CatalogProposer.TIMEOUT);
    journal.observe(batch.moves());
    BasketHold.Answers answers = journal.follow(batch.moves(), batch.released(), batch.holds());
    if (answers.followed() > batch.moves().count()) {
      // The catalog has applied more journal records than the order leader's journal contained when
      // it sent this batch. Either the batch was delayed on its way, or the order replicas have
      // lost records because their files were replaced by an older copy. Start a new comparison of
      // the stock with the order log to find out which.
      onUnknownHold.run();
    }
    if (answers.answers().stream().anyMatch(BasketRules::isContended)) {
      doubtOldHolds();
    }
    return answers;
  }

  void doubtOldHolds() {
    doubtBeforeMs.accumulateAndGet(proposer.timeMs() - CONTENDED_MS, Math::max);
  }

  long doubtBeforeMs() {
    return doubtBeforeMs.get();
  }

  /**
   * Sets the action that runs when the stock and the order log seem to disagree. It runs after the
   * order leader has reported an order whose hold this catalog never made, or a journal with fewer
   * records than the stock reflects.
   */
  void onUnknownHold(Runnable action) {
    onUnknownHold = action;
  }

  /**
   * Deletes the ended holds that were requested before a time. Afterwards the catalog assumes that
   * every hold from before that time has ended, even a hold that it has no record of.
   *
   * <p>This method therefore does nothing until the stock has been compared with the order log.
   * That comparison finds the orders that the stock does not count as sold, but it skips orders
   * whose holds have ended. After the deletion, it would skip every old order, and the units of an
   * uncounted old order would never be counted as sold.
   */
  void prune(long beforeMs) throws Exception {
    if (!accounted.isCompared()) {
      return;
    }
    var _ = proposer.apply(new CatalogCommand.Prune(proposer.timeMs(), beforeMs));
  }
}
