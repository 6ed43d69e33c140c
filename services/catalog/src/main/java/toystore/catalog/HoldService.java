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
 * Answers the order leader's calls for holds, and applies their outcomes. This class also decides
 * when young holds become doubtful, and deletes old ended ones. Thread-safe.
 */
final class HoldService {
  /** How long an undecided hold may keep a buyer waiting before the order log must decide it. */
  private static final long CONTENDED_MS = 1_000;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogCommits commits;
  private final JournalFollower journal;
  private final AccountedOrders accounted;
  private final Map<Class<? extends Hold.Answer>, Counter> holdCounters;
  private volatile Runnable onUnknownHold = () -> {};

  /** Holds from before this time of the log are doubtful, however young they are. */
  private final AtomicLong doubtBeforeMs = new AtomicLong();

  HoldService(
      CatalogState state,
      CatalogProposer proposer,
      CatalogCommits commits,
      JournalFollower journal,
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
   * The products that these holds will probably change, judged by the published quantities. Other
   * products that the command changes are announced to caches after the commit. For example, the
   * product of a released hold is not known earlier, because a release contains only the id of the
   * hold. Products of holds that will probably be refused are not included, because caches would
   * drop them for no reason.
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

  /** Answers the order leader's call about baskets, and waits until the changes are published. */
  BasketHold.Answers baskets(BasketHold.Batch batch) throws Exception {
    doubtBeforeMs.accumulateAndGet(proposer.timeMs() - batch.ownedForMs(), Math::max);
    accounted.awaitCompared(CatalogProposer.TIMEOUT);
    journal.observe(batch.moves());
    BasketHold.Answers answers = journal.follow(batch.moves(), batch.released(), batch.holds());
    if (answers.followed() > batch.moves().count()) {
      // The call is late, or the order replicas got older files.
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
   * Sets the action that runs after the order leader has reported an order whose hold this catalog
   * never made.
   */
  void onUnknownHold(Runnable action) {
    onUnknownHold = action;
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
}
