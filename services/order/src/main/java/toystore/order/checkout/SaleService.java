package toystore.order.checkout;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.order.journal.Journal;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderProposer;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Basket;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.sale.BasketHold;
import toystore.protocol.sale.BoughtOrder;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleRequest;
import toystore.protocol.sale.SaleStep;

/**
 * Decides checkouts and cancellations while this replica leads (docs/design/checkout.md). A batch
 * gets one attempt: one call to the catalog, one log entry, and another call if units return. The
 * front end repeats what stays undecided, so a request that must wait delays no other.
 */
public final class SaleService {
  private static final SaleAnswer NO_CHECKOUT =
      new SaleAnswer.Failed(new ApiProblem(404, "checkout not found"));

  private final OrderLog log;
  private final Journal.View journal;
  private final SaleBook book;
  private final OrderProposer proposer;
  private final BasketClient catalog;
  private final SecureRandom random = new SecureRandom();

  /** The keys for which a batch asks the catalog. Two attempts could get different answers. */
  private final Set<UUID> inProgress = ConcurrentHashMap.newKeySet();

  public SaleService(OrderLog log, OrderProposer proposer, BasketClient catalog) {
    this.log = log;
    this.journal = log.journal();
    this.book = log.feature(CheckoutFeature.class).forClients();
    this.proposer = proposer;
    this.catalog = catalog;
  }

  /** One request on its way. It has a step if the log must decide it. */
  private static final class Attempt {
    final SaleRequest request;
    @Nullable BasketHold wanted;
    @Nullable String customer;
    @Nullable SaleStep step;
    SaleAnswer answer = new SaleAnswer.Undecided("an equal request is in progress");

    Attempt(SaleRequest request) {
      this.request = request;
    }
  }

  /** Returns one answer for each request. If this method throws, all are undecided. */
  public List<SaleAnswer> decide(List<SaleRequest> requests, Deadline deadline) throws Exception {
    List<Attempt> attempts = requests.stream().map(Attempt::new).toList();
    try {
      BitSet admitted = new BatchRoom(journal).admit(requests);
      for (int i = 0; i < attempts.size(); i++) {
        if (admitted.get(i)) {
          prepare(attempts.get(i), deadline);
        } else {
          attempts.get(i).answer = new SaleAnswer.NoRoom();
        }
      }
      hold(attempts.stream().filter(attempt -> attempt.wanted != null).toList(), deadline);
      if (log(attempts, deadline)) {
        catalog.update(deadline);
      }
      return attempts.stream().map(attempt -> attempt.answer).toList();
    } catch (Exception e) {
      if (attempts.stream().anyMatch(attempt -> attempt.wanted != null)) {
        catalog.disownHolds();
      }
      throw e;
    } finally {
      attempts.stream()
          .flatMap(attempt -> Stream.ofNullable(attempt.wanted))
          .forEach(hold -> inProgress.remove(hold.keyId()));
    }
  }

  private void prepare(Attempt attempt, Deadline deadline) throws IOException {
    SaleRequest request = attempt.request;
    CheckoutRow checkout = null;
    if (request instanceof SaleRequest.ToCheckout to) {
      checkout = book.checkout(to.checkout());
      if (checkout == null) {
        attempt.answer = NO_CHECKOUT;
        return;
      }
    }
    switch (request) {
      case SaleRequest _
          when request instanceof SaleRequest.Keyed keyed && journal.byKey(keyed.keyId()) != null ->
          attempt.step = new SaleStep(request, null, null);
      case SaleRequest.Create create ->
          want(
              attempt,
              create.customer(),
              new BasketHold(
                  catalog.newHoldId(deadline),
                  create.keyId(),
                  create.lines(),
                  create.customer() != null,
                  create.expectedCents()));
      case SaleRequest.Purchase purchase
          when !log.lookup().existing(List.of(purchase.keyId())).isEmpty() ->
          attempt.answer = SaleRules.OTHER_BODY;
      case SaleRequest.Purchase purchase ->
          want(
              attempt,
              purchase.customer(),
              new BasketHold(
                  catalog.newHoldId(deadline),
                  purchase.keyId(),
                  List.of(purchase.line()),
                  true,
                  null));
      case SaleRequest.Retake _ -> prepareRetake(attempt, requireNonNull(checkout), deadline);
      case SaleRequest.Cancel cancel -> prepareCancel(attempt, cancel.order());
      case SaleRequest.Confirm _, SaleRequest.Release _, SaleRequest.Extend _ ->
          attempt.step = new SaleStep(request, null, null);
    }
  }

  private void want(Attempt attempt, @Nullable String customer, BasketHold hold) {
    if (!inProgress.add(hold.keyId())) {
      return;
    }
    // Another request with this key may have ended since the first look.
    if (journal.byKey(hold.keyId()) == null) {
      attempt.wanted = hold;
      attempt.customer = customer;
    } else {
      inProgress.remove(hold.keyId());
    }
  }

  private void prepareRetake(Attempt attempt, CheckoutRow checkout, Deadline deadline)
      throws IOException {
    if (book.mayRetake(checkout)) {
      List<Basket.Line> lines =
          checkout.lines().stream()
              .map(line -> new Basket.Line(line.name(), line.quantity()))
              .toList();
      want(
          attempt,
          checkout.customer(),
          new BasketHold(
              catalog.newHoldId(deadline),
              checkout.id(),
              lines,
              checkout.customer() != null,
              checkout.totalCents()));
    } else {
      attempt.step = new SaleStep(attempt.request, null, null);
    }
  }

  private void prepareCancel(Attempt attempt, long number) {
    LoggedOrder order = log.lookup().byNumber(number);
    if (number < log.archived()) {
      attempt.answer =
          new SaleAnswer.Failed(ApiException.archived(number, log.archived()).problem());
    } else if (order == null) {
      attempt.answer =
          new SaleAnswer.Failed(
              new ApiProblem(404, "order not found", Long.toString(number), null));
    } else {
      String customer = new FullOrders(journal).withBuyer(order).customer();
      attempt.step = new SaleStep(attempt.request, null, new BoughtOrder(order.sale(), customer));
    }
  }

  private void hold(List<Attempt> wanting, Deadline deadline) throws Exception {
    if (wanting.isEmpty()) {
      return;
    }
    long askedAtMs = proposer.reachedTimeMs();
    CustomerClaims claims = new CustomerClaims(book);
    List<BasketHold> holds = new ArrayList<>();
    wanting.forEach(each -> holds.add(claims.addTo(requireNonNull(each.wanted), each.customer)));
    List<BasketHold.Answer> answers = catalog.hold(holds, deadline);
    for (int i = 0; i < holds.size(); i++) {
      Attempt attempt = wanting.get(i);
      switch (answers.get(i)) {
        case BasketHold.Granted granted -> {
          UUID secret = new UUID(random.nextLong(), random.nextLong());
          attempt.step =
              new SaleStep(
                  attempt.request,
                  new SaleStep.Held(holds.get(i).holdId(), askedAtMs, secret, granted.lines()),
                  null);
        }
        case BasketHold.Denied(SaleAnswer.Undecided undecided) -> attempt.answer = undecided;
        case BasketHold.Denied _ when attempt.request instanceof SaleRequest.Retake ->
            attempt.step = new SaleStep(attempt.request, null, null);
        case BasketHold.Denied denied -> attempt.answer = denied.why();
      }
    }
  }

  /**
   * Lets the log decide. Even an entry without steps is needed: it proves that this replica still
   * leads, and decides every earlier attempt, so that a refusal is final.
   *
   * @return whether an answer tells of units that have returned
   */
  private boolean log(List<Attempt> attempts, Deadline deadline) throws Exception {
    List<SaleStep> steps =
        attempts.stream().flatMap(attempt -> Stream.ofNullable(attempt.step)).toList();
    Iterator<SaleAnswer> decided = proposer.sell(steps, List.of(), deadline.timeLimit()).iterator();
    boolean returns = false;
    for (Attempt attempt : attempts) {
      if (attempt.step != null) {
        attempt.answer = decided.next();
        SaleStep.Held held = attempt.step.held();
        if (held != null && SaleRules.releases(held, attempt.answer)) {
          catalog.release(held);
          returns = true;
        }
      } else if (!(attempt.answer instanceof SaleAnswer.Undecided
          || attempt.answer instanceof SaleAnswer.NoRoom)) {
        attempt.answer =
            requireNonNullElse(
                book.repeat(attempt.request, proposer.reachedTimeMs()), attempt.answer);
      }
      returns |=
          attempt.request instanceof SaleRequest.Release
              || attempt.request instanceof SaleRequest.Retake
              || (attempt.request instanceof SaleRequest.Cancel cancel && cancel.restock());
    }
    return returns;
  }
}
