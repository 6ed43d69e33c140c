package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.step.Demand;
import toystore.internal.stored.step.QueueRound;
import toystore.internal.time.Deadline;
import toystore.order.log.leader.OrderProposer;
import toystore.sales.order.checkout.BasketClient;
import toystore.sales.order.checkout.CheckoutAttempt;
import toystore.sales.order.checkout.CheckoutRules;

/**
 * Executes one <em>round</em>, a pass over the pools' queues that a {@link RoundPlanner} has
 * planned. It requests all holds from the catalog in one call, and then proposes one entry to the
 * order log, unless nothing changes.
 */
final class PlannedRound {

  private static final CheckoutAnswer REPLAN =
      new CheckoutAnswer.Undecided("the queue or the stock has changed meanwhile");

  private final RoundPlanner plan;
  private final BasketClient catalog;
  private final OrderProposer proposer;
  private final Map<CheckoutAttempt, NewRequests.Verdict> verdicts = new LinkedHashMap<>();

  /**
   * Decides the new requests in {@code attempts}. They come after the turns that the plan has given
   * to waiting checkouts.
   */
  PlannedRound(
      RoundPlanner plan,
      List<CheckoutAttempt> attempts,
      BasketClient catalog,
      OrderProposer proposer) {
    this.plan = plan;
    this.catalog = catalog;
    this.proposer = proposer;
    NewRequests newRequests = new NewRequests(plan);
    attempts.forEach(attempt -> verdicts.put(attempt, newRequests.decide(attempt)));
  }

  /**
   * Returns whether a turn or a new request cannot be decided until the catalog's open holds are
   * used or released.
   */
  boolean isContended() {
    return plan.isContended() || verdicts.containsValue(NewRequests.CONTENDED);
  }

  /**
   * Executes the round, and stores an answer in each attempt. The caller must release the attempts'
   * unused holds.
   *
   * @param term the Raft term of this leader, which the caller read before it made the plan
   * @return whether everything went as planned
   */
  boolean run(long term, Deadline deadline) throws Exception {
    if (verdicts.isEmpty() && plan.turns().isEmpty() && plan.ends().isEmpty()) {
      return true;
    }
    List<CheckoutStep.@Nullable Held> holds = hold(deadline);
    Iterator<CheckoutStep.@Nullable Held> nextHold = holds.iterator();
    // Each step was planned on the assumption that all earlier steps succeed. So the log entry
    // includes only the steps before the first one whose hold was denied.
    boolean complete = true;
    List<QueueRound.Step> steps = new ArrayList<>();
    for (CheckoutRow checkout : plan.turns()) {
      CheckoutStep.Held held = nextHold.next();
      complete &= held != null;
      if (complete) {
        steps.add(new QueueRound.Turn(checkout.number(), requireNonNull(held)));
      }
    }
    int turns = steps.size();
    List<CheckoutAttempt> logged = new ArrayList<>();
    for (Map.Entry<CheckoutAttempt, NewRequests.Verdict> each : verdicts.entrySet()) {
      CheckoutAttempt attempt = each.getKey();
      attempt.answer(REPLAN);
      if (each.getValue() instanceof NewRequests.Serve) {
        CheckoutStep.Held held = nextHold.next();
        complete &= held != null && hasPlannedPools(attempt, held);
        if (held != null) {
          attempt.grant(held);
        }
      }
      QueueRound.Step step = complete ? step(attempt, each.getValue()) : null;
      if (step != null) {
        steps.add(step);
        logged.add(attempt);
      }
    }
    // If a planned step was left out, expire no waiting checkout in this round, because an expiry
    // can depend on that step. For example, a customer waits in two queues, and the plan gives the
    // first checkout its turn. If the second checkout would then exceed a limit per customer, the
    // plan expires it. Without the first turn, that expiry would be wrong.
    List<Long> ends = complete ? plan.ends() : List.of();
    QueueRound.Outcome outcome =
        ends.isEmpty() && steps.isEmpty()
            ? confirm(term, deadline)
            : proposer.serve(
                new QueueRound(plan.revision(), List.of(), ends, steps), deadline.timeLimit());
    List<CheckoutAnswer> answers = outcome.answers();
    for (int i = 0; i < plan.turns().size(); i++) {
      CheckoutStep.Held held = holds.get(i);
      if (held != null
          && (i >= Math.min(turns, answers.size())
              || CheckoutRules.releases(held, answers.get(i)))) {
        catalog.release(held);
      }
    }
    for (int i = turns; i < answers.size(); i++) {
      logged.get(i - turns).answer(answers.get(i));
    }
    if (complete && outcome.asPlanned()) {
      return true;
    }
    // The round did not go as planned. The plan may have refused a request only because it expected
    // an earlier step to succeed. So leave all requests that were not in the log entry undecided.
    verdicts.keySet().stream()
        .filter(attempt -> !logged.contains(attempt))
        .forEach(attempt -> attempt.answer(REPLAN));
    return false;
  }

  /**
   * Returns whether the catalog has held the same units of pools that the plan expected. The seller
   * can change a product's pools between the plan and the hold, and the new pools may have a
   * different queue.
   */
  private boolean hasPlannedPools(CheckoutAttempt attempt, CheckoutStep.Held held) {
    Demand planned = requireNonNull(attempt.wanted()).demand(plan.stock()::row);
    return planned.shares().equals(requireNonNullElse(held.shares(), List.of()));
  }

  /**
   * Returns the outcome of a round that changes nothing, without proposing a log entry. It confirms
   * that this replica still leads, and checks that the queues have not changed since the plan.
   */
  private QueueRound.Outcome confirm(long term, Deadline deadline) throws Exception {
    proposer.confirmReads(term, deadline.timeLimit());
    return new QueueRound.Outcome(plan.isCurrent(), List.of());
  }

  /**
   * Requests the round's holds from the catalog. The returned list has the hold for each planned
   * turn first, and then the hold for each new request that is planned to get units. An element is
   * null if the catalog has denied that hold.
   */
  private List<CheckoutStep.@Nullable Held> hold(Deadline deadline) throws Exception {
    List<BasketHold> wanted = new ArrayList<>();
    for (CheckoutRow checkout : plan.turns()) {
      Long expectedCents = requireNonNull(checkout.entry()).expectedCents();
      wanted.add(
          new BasketHold(
                  catalog.newHoldId(deadline),
                  QueueRules.turnKey(checkout.id()),
                  checkout.basket(),
                  true,
                  expectedCents)
              .orCheaper()
              .withTurn());
    }
    verdicts.forEach((attempt, verdict) -> {
      if (verdict instanceof NewRequests.Serve) {
        wanted.add(requireNonNull(attempt.wanted()).withTurn());
      }
    });
    long askedAtMs = proposer.reachedTimeMs();
    List<CheckoutStep.@Nullable Held> holds = new ArrayList<>();
    for (BasketHold.Answer answer :
        wanted.isEmpty() ? List.<BasketHold.Answer>of() : catalog.hold(wanted, deadline)) {
      holds.add(
          answer instanceof BasketHold.Granted granted
              ? catalog.held(wanted.get(holds.size()), askedAtMs, granted)
              : null);
    }
    return holds;
  }

  /**
   * Returns the step that a new request adds to the log entry. Returns null if the request is
   * refused and its refusal need not be logged.
   */
  private static QueueRound.@Nullable Step step(
      CheckoutAttempt attempt, NewRequests.Verdict verdict) {
    return switch (verdict) {
      case NewRequests.Serve serve ->
          new QueueRound.Pass(requireNonNull(attempt.step()), serve.entry());
      case NewRequests.Wait wait ->
          new QueueRound.Enter(
              (CheckoutRequest.Create) attempt.request(),
              BasketClient.secret(),
              wait.prices(),
              wait.entry());
      case NewRequests.Refuse refuse -> {
        attempt.deny(refuse.why());
        CheckoutStep closing = attempt.step();
        yield closing == null ? null : new QueueRound.Pass(closing, null);
      }
    };
  }
}
