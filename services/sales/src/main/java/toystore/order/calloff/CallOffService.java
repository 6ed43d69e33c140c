package toystore.order.calloff;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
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
import toystore.client.Deadline;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.leader.OrderProposer;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.Spelling;
import toystore.protocol.calloff.CallOffChoices;
import toystore.protocol.calloff.CallOffMessage;
import toystore.protocol.calloff.PoolOrder;
import toystore.protocol.checkout.BoughtOrder;
import toystore.protocol.checkout.ByteBudget;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.checkout.CheckoutRow;
import toystore.protocol.checkout.CheckoutStep;
import toystore.protocol.checkout.PaidBy;
import toystore.protocol.checkout.PoolChanges;
import toystore.protocol.codec.RunningHash;
import toystore.protocol.journal.CheckoutEntry;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.journal.PoolCalledOff;

/**
 * Works on call-offs while this replica leads (docs/internals/design/tickets.md). Memory only saves
 * time: a new leader finds in the journal all that it needs to continue.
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

  /** Sends one request for its pools and their products to the catalog leader. */
  @FunctionalInterface
  public interface Rows {
    PoolChanges.Page changes(PoolChanges.Since since, Deadline deadline) throws IOException;
  }

  /** Returns once the catalog has followed the whole journal. */
  @FunctionalInterface
  public interface Follower {
    void update(Deadline deadline) throws Exception;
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
  private final Rows catalog;
  private final Follower follower;
  private final ToIntFunction<String> queueLength;
  private final Map<String, Progress> pools = new HashMap<>();

  public CallOffService(
      OrderLog log,
      OrderProposer proposer,
      Rows catalog,
      Follower follower,
      ToIntFunction<String> queueLength) {
    this.log = log;
    this.proposer = proposer;
    this.catalog = catalog;
    this.follower = follower;
    this.queueLength = queueLength;
  }

  /** Makes steps for a short while. A request that fails can be repeated. */
  public CallOff work(CallOffMessage request) throws Exception {
    return work(request, Duration.ofMillis(Math.min(WORK.toMillis(), request.budgetMs() / 4)));
  }

  /** Like {@link #work(CallOffMessage)}, for this time, but with at least one step. */
  public CallOff work(CallOffMessage request, Duration time) throws Exception {
    Deadline deadline = Deadline.in(Duration.ofMillis(request.budgetMs()));
    PoolRows rows = new PoolRows(request.pool());
    rows.refresh(catalog, false, deadline);
    Progress progress = progressOf(request.pool());
    Deadline enough = Deadline.in(time);
    if (!progress.turn.tryLock(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException();
    }
    try {
      while (true) {
        Step step = new Step(request, rows, progress, deadline);
        boolean done = step.make(enough);
        if (done || enough.passed()) {
          return step.report.answer(step.number, done, step.forecasts);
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

  /** One look at the catalog and the journal, and at most one entry of the log. */
  private final class Step {
    private final CallOffMessage request;
    private final PoolRows rows;
    private final Progress progress;
    private final Deadline deadline;
    private final @Nullable PoolCalledOff before;
    private final @Nullable CallOffState mark;
    private final PoolCalledOff next;
    private final PoolSurvey survey;
    private final CallOffReport report;
    private Map<String, RefundSums> forecasts = Map.of();
    private @Nullable Long number;

    Step(CallOffMessage request, PoolRows rows, Progress progress, Deadline deadline)
        throws Exception {
      this.request = request;
      this.rows = rows;
      this.progress = progress;
      this.deadline = deadline;
      String pool = request.pool();
      long term = proposer.term();
      before = log.journal().callOffOf(pool);
      follower.update(deadline);
      rows.refresh(catalog, !request.dryRun() && rows.held() > 0, deadline);
      // From here on, the journal has each order and reservation that the rows no longer call held.
      proposer.confirmReads(term, deadline.timeLimit());
      mark = rows.terms(pool).calledOff();
      number = request.number();
      if (number != null && (before == null || before.first() != number)) {
        throw ApiException.badRequest(
            "number is not that of this pool's newest call-off; look at the pool, and leave it out to call the pool off");
      }
      // Only the catalog knows that a pool was opened again after its call-off.
      if (before != null && (before.runs() || mark != null || number != null)) {
        number = before.first();
        next = before.with(before.state(), before.choices().and(request.choices()));
      } else {
        var start =
            new PoolCalledOff.Start(
                System.currentTimeMillis(),
                request.amounts(),
                log.archived(),
                queueLength.applyAsInt(pool));
        next = new PoolCalledOff(pool, 0, CallOffState.RUNNING, start, request.choices(), false);
      }
      if (progress.survey == null
          || !progress.survey.beganWith(next.start().archived(), rows.products())) {
        progress.survey = new PoolSurvey(log, pool, next.start().archived(), rows.products());
      }
      survey = progress.survey;
      report = new CallOffReport(request, next, rows, survey);
    }

    /** Returns whether nothing is left to do. */
    boolean make(Deadline enough) throws Exception {
      checkChoices();
      boolean begins = next.first() == 0;
      // The sale does not wait for a long search if the choices fit the products known so far.
      boolean hurries =
          begins
              && !request.dryRun()
              && unknownProduct() == null
              && survey.products.keySet().stream()
                  .allMatch(name -> next.choices().of(name) != null);
      if (!survey.advance(hurries ? Deadline.in(enough.atMost(GLANCE)) : enough) && !hurries) {
        return false;
      }
      String unknown = unknownProduct();
      if (unknown != null) {
        String similar = Spelling.nearest(unknown, List.copyOf(survey.products.keySet()));
        throw new ApiException(
            new ApiProblem(
                400,
                "no product of this pool has the name '"
                    + unknown
                    + "'"
                    + (similar == null ? "" : "; did you mean " + similar + "?"),
                unknown,
                similar));
      }
      if (!next.runs() && mark != CallOffState.RUNNING) {
        return true;
      }
      if (request.dryRun()) {
        return forecast();
      }
      String open =
          report.products(
              (name, found) -> (begins || found.hasOrders) && next.choices().of(name) == null);
      if (!open.isEmpty()) {
        throw ApiException.badRequest(
            begins
                ? "each product needs a choice, and nothing was changed; choose for " + open
                : "orders of " + open + " have no choice yet; add one, and repeat the call-off");
      }
      return change(enough);
    }

    private void checkChoices() {
      if (request.choices().hasFairShare() && !rows.isEvening(request.pool())) {
        throw ApiException.badRequest(
            "the fair share is only for an evening, and this pool has no starts_at; set it, or choose for each product");
      }
      if (next.choices().named().size() > CallOffChoices.MAX_NAMED) {
        throw ApiException.badRequest(
            "a call-off can name at most "
                + CallOffChoices.MAX_NAMED
                + " products; choose for the others at once");
      }
    }

    /** A mistyped pass must not be cancelled as one of the others. */
    private @Nullable String unknownProduct() {
      return request.choices().named().stream()
          .filter(named -> before == null || !before.choices().named().contains(named))
          .map(CallOffChoices.Named::product)
          .filter(name -> !survey.products.containsKey(name))
          .findFirst()
          .orElse(null);
    }

    private boolean forecast() {
      progress.forecasts.values().removeIf(other -> other.kept.passed());
      Forecast forecast =
          progress.forecasts.computeIfAbsent(next.choices(), _ -> new Forecast(survey));
      forecast.kept = Deadline.in(KEEP_FORECAST);
      CallOffRules rules = new CallOffRules(log.journal(), next);
      for (PoolOrder order : batch(forecast.left, 0)) {
        forecast.sums.merge(order.product(), rules.forecast(order), RefundSums::plus);
        forecast.left.clear((int) order.number());
      }
      forecasts = forecast.sums;
      return forecast.left.isEmpty() && progress.forecasts.remove(next.choices(), forecast);
    }

    private boolean change(Deadline enough) throws Exception {
      boolean done = false;
      if (!next.equals(before) || mark != next.state()) {
        var _ = propose(next, List.of());
        number = requireNonNull(log.journal().callOffOf(request.pool())).first();
      } else if (!survey.reserved.isEmpty()) {
        release();
      } else if (survey.open.nextSetBit(survey.decidedBelow) >= 0) {
        List<PoolOrder> orders = batch(survey.open, survey.decidedBelow);
        if (propose(next, orders)) {
          survey.decidedBelow = (int) orders.getLast().number() + 1;
        }
      } else if (rows.held() > 0) {
        enough.pause(PAUSE);
      } else {
        done = propose(next.with(CallOffState.DONE, next.choices()), List.of());
      }
      follower.update(deadline);
      return done;
    }

    private boolean propose(PoolCalledOff after, List<PoolOrder> orders) throws Exception {
      return proposer.attempt(
          new OrderLogCommand.RefundPool(
              proposer.timeMs(), System.currentTimeMillis(), before, after, orders, request.by()),
          deadline.timeLimit());
    }

    /** A checkout that is confirmed first has orders, which the next step finds. */
    private void release() throws Exception {
      ByteBudget budget = new ByteBudget();
      List<CheckoutStep> steps =
          survey.reserved.stream()
              .mapToObj(number -> ((CheckoutEntry) log.journal().entry(number)).checkout())
              .takeWhile(checkout -> budget.admits(checkout.bytes()))
              .map(
                  checkout ->
                      new CheckoutStep(new CheckoutRequest.Release(checkout.id()), null, null))
              .toList();
      var _ = proposer.sell(steps, List.of(), deadline.timeLimit());
    }

    private List<PoolOrder> batch(BitSet orders, int from) {
      ByteBudget budget = new ByteBudget();
      return IntStream.iterate(
              orders.nextSetBit(from),
              number -> number >= 0,
              number -> orders.nextSetBit(number + 1))
          .mapToObj(this::order)
          .takeWhile(order -> budget.admits(order.bytes()))
          .toList();
    }

    /** Reads an order from the journal, because it may have been archived since the beginning. */
    private PoolOrder order(int number) {
      JournalRecord placing = requireNonNull(log.journal().placing(number));
      CheckoutRow checkout = ((CheckoutEntry) placing.entry()).checkout();
      BoughtOrder bought =
          FullOrders.bought(placing.order(new RunningHash(), number, RunningHash.START), checkout);
      return new PoolOrder(
          bought, PaidBy.of(checkout), rows.evenings(requireNonNull(bought.uses())));
    }
  }
}
