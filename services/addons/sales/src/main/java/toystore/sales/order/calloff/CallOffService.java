package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiException;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.calloff.PoolOrder;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.time.Deadline;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.leader.OrderProposer;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.CallOffState;
import toystore.sales.message.CallOffMessage;
import toystore.sales.order.payment.Payments;

/**
 * Executes the steps of a call-off that a {@link CallOffPlan} chooses, while this replica leads
 * (docs/internals/design/tickets.md). The state in memory is only a cache: the journal has
 * everything that a new leader needs to continue.
 *
 * <p>A call-off closes its pool in the catalog. After the call-off has finished, the seller can
 * reopen the pool. Only the catalog records a reopening, and the journal does not.
 *
 * <p>Each log entry contains the state of the call-off that the leader had read, and has no effect
 * if that state has changed. So a delayed entry can neither close a reopened pool nor change how
 * the seller has chosen to refund each product.
 *
 * <p>A call-off must not miss a sale that is in progress. So before it finishes, it waits until the
 * catalog has no open holds on the pool. But an exchange can reuse the seats of its old tickets,
 * and then has no hold on the pool to wait for. So the replicas refuse an exchange if the pool's
 * call-off is still running, or if it began after the leader had asked the catalog for the
 * exchange's units. If the call-off is older and has finished, the replicas need not know whether
 * the pool was reopened: the catalog itself refuses the exchange while the pool is closed.
 *
 * <p>Three rules deal with lost data. First, a rollback of the catalog can lose a reopening, so
 * that the pool is marked as called off again. If the catalog then applies a journal record that
 * sells units of that pool, it concludes that the pool was reopened. It removes the mark, but keeps
 * the pool closed (see {@code BasketRules}). Second, a restore writes a new journal record for each
 * running call-off, so that the catalog closes the pool again. Third, a recovery of the catalog
 * reads from the journal which pools are called off.
 */
public final class CallOffService {
  /**
   * How long one request works on a call-off. After this time it begins no further step, and
   * answers.
   */
  private static final Duration WORK = Duration.ofSeconds(2);

  /**
   * How long a new call-off searches the pool's orders before it may close the pool with the search
   * unfinished (see {@link CallOffPlan#closesEarly}). The search then continues while the pool is
   * closed.
   *
   * <p>The search comes first because the seller must choose a refund for every product that has
   * sold units of the pool. Some of these products may have stopped using the pool, and can be
   * found only through their orders.
   */
  private static final Duration SEARCH_BEFORE_CLOSE = Duration.ofMillis(200);

  private static final Duration PAUSE = Duration.ofMillis(100);

  /**
   * How long the {@link PoolSurvey} of a pool stays cached after the last request for that pool.
   */
  private static final Duration KEEP_SURVEY = Duration.ofMinutes(2);

  /**
   * How long an unfinished dry run stays cached. If no request continues it within this time, it
   * starts from the beginning.
   */
  private static final Duration KEEP_FORECAST = Duration.ofSeconds(15);

  /** Waits until the catalog has applied all records of the journal. */
  @FunctionalInterface
  public interface CatalogUpdate {
    void await(Deadline deadline) throws Exception;
  }

  /**
   * The cached state that all requests for one pool share. Its lock lets only one of them work at a
   * time.
   */
  private static final class Progress {
    final ReentrantLock turn = new ReentrantLock(true);
    final Map<CallOffChoices, Forecast> forecasts = new HashMap<>();
    @Nullable PoolSurvey survey;
    Deadline kept = Deadline.in(KEEP_SURVEY);
  }

  /**
   * An unfinished dry run: its sums so far, and the numbers of the orders that it has not added
   * yet.
   */
  private static final class Forecast {
    final BitSet left = new BitSet();
    final Map<String, RefundSums> sums = new HashMap<>();
    Deadline kept = Deadline.in(KEEP_FORECAST);

    Forecast(PoolSurvey survey) {
      left.or(survey.open);
      survey.products.forEach((name, found) -> sums.put(name, found.refunded));
    }
  }

  private final OrderLog log;
  private final OrderProposer proposer;
  private final PoolChanges.Source catalog;
  private final CatalogUpdate catalogUpdate;
  private final ToIntFunction<String> queueLength;
  private final int unitCents;
  private final Map<String, Progress> pools = new HashMap<>();

  public CallOffService(
      OrderLog log,
      OrderProposer proposer,
      PoolChanges.Source catalog,
      CatalogUpdate catalogUpdate,
      ToIntFunction<String> queueLength,
      int unitCents) {
    this.log = log;
    this.proposer = proposer;
    this.catalog = catalog;
    this.catalogUpdate = catalogUpdate;
    this.queueLength = queueLength;
    this.unitCents = unitCents;
  }

  /**
   * Executes steps of the call-off for a short time, and reports its progress. A request that fails
   * is safe to repeat.
   */
  public CallOff work(CallOffMessage request) throws Exception {
    return work(request, Duration.ofMillis(Math.min(WORK.toMillis(), request.budgetMs() / 4)));
  }

  /**
   * Like {@link #work(CallOffMessage)}, but works for the given time. It always executes at least
   * one step.
   */
  public CallOff work(CallOffMessage request, Duration time) throws Exception {
    Deadline deadline = Deadline.in(Duration.ofMillis(request.budgetMs()));
    PoolRows rows = new PoolRows(request.pool(), catalog);
    rows.refresh(false, deadline);
    Progress progress = progressOf(request.pool());
    Deadline enough = Deadline.in(time);
    if (!progress.turn.tryLock(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException();
    }
    try {
      while (true) {
        if (!request.dryRun() && proposer.stopsSales()) {
          throw new ApiException(WentBack.LEADER_REFUSAL);
        }
        CallOff answer = step(readAndPlan(request, rows, deadline), progress, enough, deadline);
        if (answer.done() || enough.passed()) {
          return answer;
        }
      }
    } finally {
      progress.turn.unlock();
    }
  }

  private synchronized Progress progressOf(String pool) {
    Progress progress = pools.computeIfAbsent(pool, _ -> new Progress());
    progress.kept = Deadline.in(KEEP_SURVEY);
    pools.values().removeIf(other -> other.kept.passed());
    return progress;
  }

  /**
   * Reads the journal and the catalog, and returns the plan for the next step. The reads are
   * ordered so that a concurrent sale cannot be missed: it appears either as held units in the
   * catalog or as a record in the journal.
   */
  private CallOffPlan readAndPlan(CallOffMessage request, PoolRows rows, Deadline deadline)
      throws Exception {
    long term = proposer.term();
    PoolCalledOff before = log.journal().callOffOf(request.pool());
    catalogUpdate.await(deadline);
    rows.refresh(!request.dryRun() && rows.held() > 0, deadline);
    // Wait until the log entries in flight are decided. After that, each sale or reservation of the
    // pool is either among the open holds that the catalog has just reported, or in this replica's
    // journal.
    proposer.confirmReads(term, deadline.timeLimit());
    var start =
        new PoolCalledOff.Start(
            System.currentTimeMillis(),
            /* amounts= */ true,
            log.archived(),
            queueLength.applyAsInt(request.pool()));
    return CallOffPlan.of(request, rows, before, start);
  }

  /** Executes one step of the plan, which adds at most one entry to the order log. */
  private CallOff step(CallOffPlan plan, Progress progress, Deadline enough, Deadline deadline)
      throws Exception {
    PoolCalledOff next = plan.next();
    if (progress.survey == null
        || !progress.survey.beganWith(next.start().archived(), plan.rows().products())) {
      progress.survey =
          new PoolSurvey(log, next.pool(), next.start().archived(), plan.rows().products());
    }
    PoolSurvey survey = progress.survey;
    Long number = plan.begins() ? null : next.first();
    boolean closesEarly = plan.closesEarly(survey);
    if (!survey.advance(closesEarly ? Deadline.in(enough.atMost(SEARCH_BEFORE_CLOSE)) : enough)
        && !closesEarly) {
      return plan.report(survey).answer(number, false, Map.of());
    }
    boolean done = false;
    switch (plan.step(survey)) {
      case NONE -> {
        return plan.report(survey).answer(number, true, Map.of());
      }
      case FORECAST -> {
        return forecast(plan, progress.forecasts, survey, number);
      }
      case LOG_CHOICES -> {
        var _ = propose(plan, next, List.of(), deadline);
        number = requireNonNull(log.journal().callOffOf(next.pool())).first();
      }
      case RELEASE -> release(survey.reserved, deadline);
      case REFUND -> {
        List<PoolOrder> orders = batch(plan, survey.open, survey.decidedBelow);
        if (propose(plan, next, orders, deadline)) {
          survey.decidedBelow = (int) orders.getLast().number() + 1;
        }
      }
      case AWAIT_HOLDS -> enough.pause(PAUSE);
      case FINISH ->
          done = propose(plan, next.with(CallOffState.DONE, next.choices()), List.of(), deadline);
    }
    catalogUpdate.await(deadline);
    return plan.report(survey).answer(number, done, Map.of());
  }

  private CallOff forecast(
      CallOffPlan plan,
      Map<CallOffChoices, Forecast> forecasts,
      PoolSurvey survey,
      @Nullable Long number) {
    forecasts.values().removeIf(other -> other.kept.passed());
    CallOffChoices choices = plan.next().choices();
    Forecast forecast = forecasts.computeIfAbsent(choices, _ -> new Forecast(survey));
    forecast.kept = Deadline.in(KEEP_FORECAST);
    CallOffRules rules = new CallOffRules(log.journal(), plan.next());
    for (PoolOrder order : batch(plan, forecast.left, 0)) {
      forecast.sums.merge(order.product(), rules.forecast(order), RefundSums::plus);
      forecast.left.clear((int) order.number());
    }
    boolean done = forecast.left.isEmpty() && forecasts.remove(choices, forecast);
    return plan.report(survey).answer(number, done, forecast.sums);
  }

  private boolean propose(
      CallOffPlan plan, PoolCalledOff after, List<PoolOrder> orders, Deadline deadline)
      throws Exception {
    return proposer.attempt(
        new OrderLogCommand.RefundPool(
            proposer.timeMs(),
            System.currentTimeMillis(),
            plan.before(),
            after,
            orders,
            plan.request().by()),
        deadline.timeLimit());
  }

  /**
   * Releases as many of the reserved checkouts as fit into one log entry. If a checkout is
   * confirmed before its release, it becomes orders, which the next step of the call-off finds.
   */
  private void release(BitSet reserved, Deadline deadline) throws Exception {
    ByteBudget budget = new ByteBudget();
    List<CheckoutStep> steps =
        reserved.stream()
            .mapToObj(number -> ((CheckoutEntry) log.journal().entry(number)).checkout())
            .takeWhile(checkout -> budget.tryAdd(checkout.bytes()))
            .map(checkout ->
                new CheckoutStep(new CheckoutRequest.Release(checkout.id()), null, null))
            .toList();
    var _ = proposer.sell(steps, List.of(), deadline.timeLimit());
  }

  private List<PoolOrder> batch(CallOffPlan plan, BitSet orders, int from) {
    ByteBudget budget = new ByteBudget();
    return IntStream.iterate(
            orders.nextSetBit(from), number -> number >= 0, number -> orders.nextSetBit(number + 1))
        .mapToObj(number -> order(plan, number))
        .takeWhile(order -> budget.tryAdd(order.bytes()))
        .toList();
  }

  /**
   * Reads an order from the journal record that placed it. The order itself may have been archived
   * since the call-off began.
   */
  private PoolOrder order(CallOffPlan plan, int number) {
    JournalRecord placing = requireNonNull(log.journal().placing(number));
    CheckoutRow checkout = ((CheckoutEntry) placing.entry()).checkout();
    BoughtOrder bought =
        FullOrders.bought(placing.order(new RunningHash(), number, RunningHash.START), checkout);
    bought = Payments.inUnit(bought, log.journal(), unitCents);
    return new PoolOrder(
        plan.next().start().amounts() ? Payments.addTo(bought, log.journal()) : bought,
        PaidBy.of(checkout),
        plan.rows().evenings(requireNonNull(bought.uses())));
  }
}
