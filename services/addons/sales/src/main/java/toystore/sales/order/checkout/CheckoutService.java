package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.time.Deadline;
import toystore.order.journal.Journal;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.OrderProposer;
import toystore.protocol.api.Checkout;
import toystore.sales.order.payment.Payments;

/**
 * Decides checkouts and cancellations while this replica leads (docs/internals/design/checkout.md).
 * The leader makes one attempt for each batch: one call to the catalog, one log entry unless
 * nothing changes, and a second call to the catalog if units return to the stock. The front end
 * repeats the requests that stay undecided, so a request that must wait does not delay the others.
 *
 * <p>Before the leader refuses a request, it confirms that it still leads, and then looks up the
 * request's key again. If an earlier attempt with that key has succeeded, the client gets that
 * success instead of the refusal.
 *
 * <p>A basket stays undecided in two cases. In the first, the stock is too low, but would be enough
 * if the open holds of other requests were released. In the second, the basket would exceed a limit
 * per customer only if the same customer's earlier baskets in the batch succeed.
 */
public final class CheckoutService {
  private static final CheckoutAnswer NO_CHECKOUT =
      new CheckoutAnswer.Failed(new ApiProblem(404, "checkout not found"));

  private static final CheckoutAnswer LABEL_IN_REFERENCE =
      new CheckoutAnswer.Failed(
          new ApiProblem(
              400,
              "this reference would book the sale as one of your staff; choose another reference, or say with paid_by how staff took the money"));

  private static final CheckoutAnswer STOPPED = new CheckoutAnswer.Failed(WentBack.REFUSAL);

  private final OrderLog log;
  private final Journal.View journal;
  private final CheckoutBook book;
  private final CheckoutBook bookForLog;
  private final OrderProposer proposer;
  private final BasketClient catalog;
  private final Queues queues;
  private final int unitCents;

  /**
   * The keys of the requests for which the leader is currently getting a hold from the catalog. If
   * a second request with the same key arrives meanwhile, it stays undecided, because the two could
   * otherwise get different answers.
   */
  private final Set<UUID> inProgress = ConcurrentHashMap.newKeySet();

  public CheckoutService(
      OrderLog log, OrderProposer proposer, BasketClient catalog, Queues queues, int unitCents) {
    this.queues = queues;
    this.log = log;
    this.journal = log.journal();
    this.book = log.feature(CheckoutFeature.class).forClients();
    this.bookForLog = log.feature(CheckoutFeature.class).bookForLog();
    this.proposer = proposer;
    this.catalog = catalog;
    this.unitCents = unitCents;
  }

  /**
   * Returns one answer for each request. If this method throws, the outcome of every request is
   * unknown.
   */
  public List<CheckoutAnswer> decide(List<CheckoutRequest> requests, Deadline deadline)
      throws Exception {
    List<CheckoutAttempt> attempts = requests.stream().map(CheckoutAttempt::new).toList();
    try {
      BitSet admitted = new BatchSizeLimit(journal).admit(requests);
      List<CheckoutAttempt> urgent = new ArrayList<>();
      List<CheckoutAttempt> others = new ArrayList<>();
      for (int i = 0; i < attempts.size(); i++) {
        if (admitted.get(i)) {
          (racesWithExpiry(requests.get(i)) ? urgent : others).add(attempts.get(i));
        } else {
          attempts.get(i).answer(new CheckoutAnswer.NoRoom());
        }
      }
      decideAll(urgent, deadline);
      decideAll(others, deadline);
      boolean returns = false;
      for (CheckoutAttempt attempt : attempts) {
        returns |= finish(attempt);
      }
      if (returns) {
        catalog.update(deadline);
      }
      return attempts.stream().map(attempt -> attempt.answer()).toList();
    } catch (Exception e) {
      if (attempts.stream().anyMatch(attempt -> attempt.wanted() != null)) {
        catalog.disownHolds();
      }
      throw e;
    } finally {
      attempts.stream()
          .flatMap(attempt -> Stream.ofNullable(attempt.wanted()))
          .forEach(hold -> inProgress.remove(hold.keyId()));
    }
  }

  /**
   * Returns whether the request is a confirm, release or extension, which races with the expiry of
   * its checkout. The leader decides these requests first, so that they do not wait while the
   * catalog holds the baskets of the same batch.
   */
  private static boolean racesWithExpiry(CheckoutRequest request) {
    return request instanceof CheckoutRequest.ToCheckout
        && !(request instanceof CheckoutRequest.Retake);
  }

  private void decideAll(List<CheckoutAttempt> attempts, Deadline deadline) throws Exception {
    long term = proposer.term();
    List<CheckoutAttempt> direct = new ArrayList<>();
    List<CheckoutAttempt> queued = new ArrayList<>();
    for (CheckoutAttempt attempt : attempts) {
      prepare(attempt, deadline);
      (attempt.wanted() != null && queues.appliesTo(attempt) ? queued : direct).add(attempt);
    }
    if (!direct.isEmpty()) {
      hold(direct.stream().filter(attempt -> attempt.wanted() != null).toList(), deadline);
      log(direct, term, deadline);
    }
    if (!queued.isEmpty()) {
      queues.decide(queued, deadline);
    }
  }

  private void prepare(CheckoutAttempt attempt, Deadline deadline) throws IOException {
    CheckoutRequest request = attempt.request();
    CheckoutRow checkout = null;
    if (request instanceof CheckoutRequest.ToCheckout to) {
      checkout = book.checkout(to.checkout());
      if (checkout == null) {
        attempt.answer(NO_CHECKOUT);
        return;
      }
    }
    boolean reserved = checkout != null && checkout.state() == Checkout.State.RESERVED;
    switch (request) {
      case CheckoutRequest _
          when request instanceof CheckoutRequest.Keyed keyed
              && journal.byKey(keyed.keyId()) != null ->
          attempt.leaveToLog();
      case CheckoutRequest.Create create
          when create.paidBy() == null && PaidBy.inReference(create.reference()) != null ->
          attempt.answer(LABEL_IN_REFERENCE);
      case CheckoutRequest.Create create ->
          want(
              attempt,
              create.customer(),
              new BasketHold(
                  catalog.newHoldId(deadline),
                  create.keyId(),
                  create.lines(),
                  create.customer() != null,
                  create.expectedCents()));
      case CheckoutRequest.Purchase purchase
          when !log.lookup().existing(List.of(purchase.keyId())).isEmpty() ->
          attempt.answer(CheckoutRules.OTHER_BODY);
      case CheckoutRequest.Purchase purchase ->
          want(
              attempt,
              purchase.customer(),
              new BasketHold(
                  catalog.newHoldId(deadline),
                  purchase.keyId(),
                  List.of(purchase.line()),
                  purchase.customer() != null,
                  null));
      case CheckoutRequest.Retake _ -> prepareRetake(attempt, requireNonNull(checkout), deadline);
      case CheckoutRequest.Cancel _ when journal.stopsSales() -> attempt.answer(STOPPED);
      case CheckoutRequest.Cancel cancel -> prepareCancel(attempt, cancel.order(), deadline);
      case CheckoutRequest.Exchange exchange -> prepareCancel(attempt, exchange.order(), deadline);
      case CheckoutRequest.Confirm _ when reserved && journal.stopsSales() ->
          attempt.answer(STOPPED);
      case CheckoutRequest.Confirm _, CheckoutRequest.Release _, CheckoutRequest.Extend _ ->
          attempt.leaveToLog();
    }
  }

  private void want(CheckoutAttempt attempt, @Nullable String customer, BasketHold hold) {
    if (journal.stopsSales()) {
      attempt.answer(STOPPED);
      return;
    }
    if (!inProgress.add(hold.keyId())) {
      return;
    }
    // Check the key again, because another request with this key may have finished since prepare()
    // checked it.
    if (journal.byKey(hold.keyId()) == null) {
      attempt.want(hold, customer);
    } else {
      inProgress.remove(hold.keyId());
    }
  }

  private void prepareRetake(CheckoutAttempt attempt, CheckoutRow checkout, Deadline deadline)
      throws IOException {
    if (book.mayRetake(checkout)) {
      BasketHold hold =
          new BasketHold(
              catalog.newHoldId(deadline),
              checkout.id(),
              checkout.basket(),
              checkout.customer() != null,
              checkout.totalCents());
      want(attempt, checkout.customer(), hold.orCheaper());
    } else {
      attempt.leaveToLog();
    }
  }

  private void prepareCancel(CheckoutAttempt attempt, long number, Deadline deadline)
      throws IOException {
    LoggedOrder order = log.lookup().byNumber(number);
    if (number < log.archived()) {
      attempt.answer(
          new CheckoutAnswer.Failed(ApiException.archived(number, log.archived()).problem()));
    } else if (order == null) {
      attempt.answer(
          new CheckoutAnswer.Failed(
              new ApiProblem(404, "order not found", Long.toString(number), null)));
    } else if (attempt.request() instanceof CheckoutRequest.Exchange exchange) {
      prepareExchange(attempt, exchange, order, deadline);
    } else {
      BoughtOrder bought =
          Payments.inUnit(new FullOrders(journal).bought(order), journal, unitCents);
      // If a part of the refund goes back by card, the refund rules must know how much of the
      // order's money the shop took, and how much staff took. withPayment always adds these amounts
      // to the order, while addTo leaves them out for an ordinary online sale.
      attempt.takeFrom(
          attempt.request() instanceof CheckoutRequest.Cancel cancel && cancel.hasPartByCard()
              ? Payments.withPayment(bought, journal)
              : Payments.addTo(bought, journal));
      attempt.leaveToLog();
    }
  }

  /**
   * Prepares an exchange. If the old tickets cannot be cancelled, the leader requests no hold, and
   * leaves the refusal to the rules of the order log.
   */
  private void prepareExchange(
      CheckoutAttempt attempt,
      CheckoutRequest.Exchange exchange,
      LoggedOrder order,
      Deadline deadline)
      throws IOException {
    FullOrders views = new FullOrders(journal);
    BoughtOrder labelled = views.bought(order).withLabel(views.paidBy(order.sale()));
    BoughtOrder bought = Payments.addTo(Payments.inUnit(labelled, journal, unitCents), journal);
    attempt.takeFrom(bought);
    if (book.refunds().atValue(journal, exchange.cancel(), bought)
        instanceof CheckoutAnswer.Refunded) {
      var hold =
          new BasketHold(
              catalog.newHoldId(deadline),
              exchange.keyId(),
              exchange.lines(),
              bought.customer() != null,
              null);
      want(attempt, bought.customer(), hold.bringing(bought.unitsOf(exchange.units().size())));
    } else {
      attempt.leaveToLog();
    }
  }

  private void hold(List<CheckoutAttempt> wanting, Deadline deadline) throws Exception {
    if (wanting.isEmpty()) {
      return;
    }
    long askedAtMs = proposer.reachedTimeMs();
    CustomerClaims claims = new CustomerClaims(book, queues::uses);
    List<BasketHold> holds = new ArrayList<>();
    wanting.forEach(
        each -> holds.add(claims.addTo(requireNonNull(each.wanted()), each.customer())));
    List<BasketHold.Answer> answers = catalog.hold(holds, deadline);
    for (int i = 0; i < holds.size(); i++) {
      switch (answers.get(i)) {
        case BasketHold.Granted granted ->
            wanting.get(i).grant(catalog.held(holds.get(i), askedAtMs, granted));
        case BasketHold.Denied denied -> wanting.get(i).deny(denied.why());
        case BasketHold.NotInTurn _ -> {
          wanting.get(i).deny(new CheckoutAnswer.Undecided("a pool has got a queue"));
          queues.markStale();
        }
      }
    }
  }

  /**
   * Decides the attempts that have a {@link CheckoutStep}, normally by proposing one log entry with
   * all these steps.
   *
   * <p>When this method returns, every log entry that was proposed before the call has either been
   * applied or can never be applied. So if the leader then refuses a request, no pending entry can
   * make an earlier attempt of that request succeed after the refusal.
   *
   * <p>If the steps would change nothing, the leader proposes no entry, and takes the answers from
   * a {@link DryRun}. In that case it first waits for its pending log entries, and confirms that it
   * has been the leader without a break since the Raft term {@code term}.
   */
  private void log(List<CheckoutAttempt> attempts, long term, Deadline deadline) throws Exception {
    List<CheckoutAttempt> stepping = attempts.stream().filter(each -> each.step() != null).toList();
    List<CheckoutStep> steps = stepping.stream().map(each -> requireNonNull(each.step())).toList();
    List<CheckoutAnswer> decided = null;
    // The dry run happens twice. The first run is cheap, and only predicts whether a log entry is
    // needed. The second run gives the answers, but it must wait in confirmReads and take the lock
    // in betweenEntries. So the leader skips it if an entry is needed anyway.
    if (DryRun.answers(book, steps, proposer.timeMs()) != null) {
      proposer.confirmReads(term, deadline.timeLimit());
      decided = log.betweenEntries(() -> DryRun.answers(bookForLog, steps, proposer.timeMs()));
    }
    if (decided == null) {
      decided = proposer.sell(steps, List.of(), deadline.timeLimit());
    }
    for (int i = 0; i < steps.size(); i++) {
      stepping.get(i).answer(decided.get(i));
    }
  }

  /**
   * Releases the attempt's hold if it was not used. If the attempt was refused but an earlier
   * attempt with the same key has succeeded, replaces the refusal with that success.
   *
   * @return whether units may have returned to the stock, so that the catalog must be updated
   *     before the leader answers
   */
  private boolean finish(CheckoutAttempt attempt) {
    CheckoutRequest request = attempt.request();
    CheckoutStep step = attempt.step();
    CheckoutStep.Held held = step == null ? null : step.held();
    if (held != null && CheckoutRules.releases(held, attempt.answer())) {
      catalog.release(held);
      return true;
    }
    if (step == null
        && CheckoutAttempt.isFinal(attempt.answer())
        && !(attempt.answer() instanceof CheckoutAnswer.Done)) {
      attempt.answer(requireNonNullElse(book.repeat(request, proposer.timeMs()), attempt.answer()));
    }
    return request instanceof CheckoutRequest.Release
        || request instanceof CheckoutRequest.Retake
        || request instanceof CheckoutRequest.Exchange
        || (request instanceof CheckoutRequest.Cancel cancel && cancel.restock());
  }
}
