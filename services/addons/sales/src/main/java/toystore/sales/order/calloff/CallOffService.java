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
 * Makes the steps that a {@link CallOffPlan} chooses, while this replica leads
 * (docs/internals/design/tickets.md). Memory only saves time: a new leader finds in the journal all
 * that it needs to continue.
 *
 * <p>An entry names the state of the call-off that the leader had read, and has no effect in any
 * other state. So a late entry can neither change the choices nor close a reopened pool.
 *
 * <p>An exchange holds none of its kept units, so the last step cannot wait for it. Its entry is
 * refused if a call-off is running, or began after the leader asked the catalog. The order log
 * therefore need not learn that a pool was opened again.
 *
 * <p>If the catalog returns to files from before a pool's reopening, it marks the pool as called
 * off again. A later sale in the journal removes the mark, but the pool stays closed ({@code
 * BasketRules}). A restore logs each running call-off again. A recovery reads from the journal
 * which pools are called off.
 */
public final class CallOffService {
  /** A request begins no further step after this time. */
  private static final Duration WORK = Duration.ofSeconds(2);

  /** How long a call-off looks for products that have left the pool, before it ends the sale. */
  private static final Duration GLANCE = Duration.ofMillis(200);

  private static final Duration PAUSE = Duration.ofMillis(100);

  /** How long memory keeps a survey for which nobody asks. */
  private static final Duration KEEP_SURVEY = Duration.ofMinutes(2);

  /** A dry run that nobody has continued for this time begins anew. */
  private static final Duration KEEP_FORECAST = Duration.ofSeconds(15);

  /** Returns once the catalog has followed the whole journal. */
  @FunctionalInterface
  public interface CatalogUpdate {
    void await(Deadline deadline) throws Exception;
  }

  /** What the requests for one pool share. They take turns. */
  private static final class Progress {
    final ReentrantLock turn = new ReentrantLock(true);
    final Map<CallOffChoices, Forecast> forecasts = new HashMap<>();
    @Nullable PoolSurvey survey;
    Deadline kept = Deadline.in(KEEP_SURVEY);
  }

  /** An unfinished dry run: the orders that it has yet to add to its sums. */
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

  /** Makes steps for a short while. A request that fails can be repeated. */
  public CallOff work(CallOffMessage request) throws Exception {
    return work(request, Duration.ofMillis(Math.min(WORK.toMillis(), request.budgetMs() / 4)));
  }

  /** Like {@link #work(CallOffMessage)}, for this time, but with at least one step. */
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
        CallOff answer = step(look(request, rows, deadline), progress, enough, deadline);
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

  /** Reads the journal and the catalog, in an order that misses no sale between them. */
  private CallOffPlan look(CallOffMessage request, PoolRows rows, Deadline deadline)
      throws Exception {
    long term = proposer.term();
    PoolCalledOff before = log.journal().callOffOf(request.pool());
    catalogUpdate.await(deadline);
    rows.refresh(!request.dryRun() && rows.held() > 0, deadline);
    // From here on, the journal has each order and reservation that the rows no longer call held.
    proposer.confirmReads(term, deadline.timeLimit());
    var start =
        new PoolCalledOff.Start(
            System.currentTimeMillis(),
            /* amounts= */ true,
            log.archived(),
            queueLength.applyAsInt(request.pool()));
    return CallOffPlan.of(request, rows, before, start);
  }

  /** Adds at most one entry to the log. */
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
    boolean hurries = plan.hurries(survey);
    if (!survey.advance(hurries ? Deadline.in(enough.atMost(GLANCE)) : enough) && !hurries) {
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

  /** A checkout that is confirmed first has orders, which the next step finds. */
  private void release(BitSet reserved, Deadline deadline) throws Exception {
    ByteBudget budget = new ByteBudget();
    List<CheckoutStep> steps =
        reserved.stream()
            .mapToObj(number -> ((CheckoutEntry) log.journal().entry(number)).checkout())
            .takeWhile(checkout -> budget.admits(checkout.bytes()))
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
        .takeWhile(order -> budget.admits(order.bytes()))
        .toList();
  }

  /** Reads an order from the journal, because it may have been archived since the beginning. */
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
