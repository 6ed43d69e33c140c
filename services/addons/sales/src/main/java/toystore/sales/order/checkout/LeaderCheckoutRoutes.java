package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.internal.message.Found;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.CallContext;
import toystore.node.rpc.RecentRefusals;
import toystore.order.journal.Journal;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.BatchDecider;
import toystore.protocol.api.Checkout;
import toystore.replica.ReadGuard;
import toystore.replica.Replica;
import toystore.sales.message.SalesCalls;
import toystore.sales.order.payment.ProofCheck;

/** The endpoints of an order replica for checkouts and cancellations. */
public final class LeaderCheckoutRoutes {
  /**
   * The maximum number of checkouts that one page of a list scans, so that the call ends soon even
   * if few checkouts match.
   */
  private static final int MAX_SCANNED = 2_000;

  private final ReadGuard guard;
  private final OrderLog log;
  private final Journal.View journal;
  private final CheckoutFeature.View book;
  private final BatchDecider<CheckoutRequest, CheckoutAnswer> service;
  private final WaitingList waiting;
  private final ProofCheck proofs;
  private final JournalReads reads;
  private final Duration timeout;
  private final RecentRefusals<CheckoutRequest, CheckoutAnswer> refusals =
      new RecentRefusals<>(
          CheckoutRequest::repetitionId,
          LeaderCheckoutRoutes::refuses,
          new CheckoutAnswer.Undecided(RecentRefusals.IN_PROGRESS));

  public LeaderCheckoutRoutes(
      Replica<OrderLog> replica,
      BatchDecider<CheckoutRequest, CheckoutAnswer> service,
      WaitingList waiting,
      ProofCheck proofs,
      JournalReads reads,
      Duration timeout) {
    this.waiting = waiting;
    this.guard = replica.readGuard();
    this.log = replica.state();
    this.journal = log.journal();
    this.book = log.feature(CheckoutFeature.class).forClients();
    this.service = service;
    this.proofs = proofs;
    this.reads = reads;
    this.timeout = timeout;
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(SalesCalls.CHECKOUT_REQUESTS, this::decide)
        .serve(OrderCalls.STOCK_MOVES, this::moves)
        .serve(SalesCalls.CHECKOUT, reads.handler(this::checkout))
        .serve(SalesCalls.CHECKOUTS, reads.handler(this::checkouts));
  }

  /**
   * Prepares an answer for the front end. It adds the position of a waiting checkout in its queue.
   * It removes the checkout's pools, which the front end does not need, and which could make the
   * message too large.
   */
  private CheckoutAnswer shown(CheckoutRequest request, CheckoutAnswer answer) {
    if (answer instanceof CheckoutAnswer.Refunded made) {
      RefundDetails details = ((CheckoutRequest.Cancel) request).terms();
      return made.forFrontEnd(details == null || details.divides());
    }
    return answer instanceof CheckoutAnswer.Done done
        ? new CheckoutAnswer.Done(
            done.checkout().shown(),
            done.nowMs(),
            done.replayed(),
            waiting.ahead(done.checkout()),
            done.exchanged() == null ? null : done.exchanged().forFrontEnd(false))
        : answer;
  }

  private Checkout view(CheckoutRow checkout) {
    return checkout.view(log.nowMs(), waiting.ahead(checkout));
  }

  private CheckoutAnswer.Batch decide(CheckoutRequest.Batch batch) throws Exception {
    Deadline deadline = Deadline.in(Duration.ofMillis(batch.budgetMs()));
    return new CheckoutAnswer.Batch(
        proofs.decide(
            batch.requests(),
            batch.proofs(),
            LeaderCheckoutRoutes::write,
            CheckoutAnswer.Failed::new,
            proven -> decideProven(proven, deadline)));
  }

  private static ProofCheck.@Nullable Write write(CheckoutRequest request) {
    return switch (request) {
      case CheckoutRequest.Cancel cancel -> new ProofCheck.Write(cancel.order(), cancel.keyId());
      case CheckoutRequest.Exchange exchange ->
          new ProofCheck.Write(exchange.order(), exchange.keyId());
      default -> null;
    };
  }

  private List<CheckoutAnswer> decideProven(List<CheckoutRequest> requests, Deadline deadline)
      throws Exception {
    try {
      List<CheckoutAnswer> answers =
          refusals.decide(requests, open -> service.decide(open, deadline));
      return IntStream.range(0, requests.size())
          .mapToObj(i -> shown(requests.get(i), answers.get(i)))
          .toList();
    } catch (IOException | ApiException e) {
      return Collections.nCopies(
          requests.size(), new CheckoutAnswer.Undecided(FailureText.reason(e)));
    }
  }

  private static boolean refuses(CheckoutAnswer answer) {
    return switch (answer) {
      case CheckoutAnswer.Done _, CheckoutAnswer.Refunded _, CheckoutAnswer.Lapsed _ -> false;
      default -> CheckoutAttempt.isFinal(answer);
    };
  }

  private StockMove.Page moves(StockMove.Since since) throws Exception {
    guard.awaitAllCommitted(timeout);
    return journal.moves(since.from(), journal.count());
  }

  private Found<Checkout> checkout(SalesCalls.CheckoutId checkout, CallContext call) {
    return new Found<>(view(find(checkout.id(), call)), null);
  }

  private CheckoutRow find(UUID id, CallContext call) {
    call.requireCheap(() -> journal.bytesOf(CheckoutIds.number(id)));
    CheckoutRow checkout = book.checkout(id);
    if (checkout == null) {
      throw new ApiException(404, "checkout not found");
    }
    return checkout;
  }

  private Found<List<Checkout>> checkouts(SalesCalls.CheckoutSearch search, CallContext call)
      throws Exception {
    String customer = search.customer();
    String reference = search.reference();
    String state = search.state();
    String next = search.after();
    int limit = search.limit();
    long after =
        next == null
            ? -1
            : next.matches("[0-9]{1,18}")
                ? Long.parseLong(next)
                : find(InputLimits.checkoutId(next), call).number();
    boolean ofWaiting = Checkout.State.WAITING.toString().equals(state);
    if (customer == null && reference == null && !ofWaiting) {
      var _ = Deadline.in(timeout).await(log.journalWritten(0));
    }
    List<Long> numbers =
        reference != null
            ? journal.list(CheckoutIndex.withReference(reference), after, MAX_SCANNED)
            : customer != null
                ? journal.list(CheckoutIndex.withCustomer(customer), after, MAX_SCANNED)
                : ofWaiting
                    ? waiting.after(after, MAX_SCANNED)
                    : book.open(after, MAX_SCANNED).stream()
                        .map(CheckoutTables.Open::number)
                        .toList();
    // Estimate how many bytes the loop below reads. If the loop has to filter the checkouts in
    // "numbers", it may read all of them. Otherwise it reads one checkout more than the limit, to
    // find out whether another page follows.
    boolean filters =
        reference != null ? customer != null || state != null : customer != null && state != null;
    call.requireCheap(
        () -> journal.bytesOfPage(numbers.stream().limit(filters ? MAX_SCANNED : limit + 1)));
    List<Checkout> page = new ArrayList<>();
    ByteBudget budget = new ByteBudget();
    for (long number : numbers) {
      JournalRecord now = requireNonNull(book.latest(number));
      if (!budget.tryAdd(now.bytes())) {
        return new Found<>(page, next);
      }
      CheckoutRow checkout = CheckoutBook.shownIn(now);
      if (checkout != null
          && (customer == null || customer.equals(checkout.customer()))
          && (state == null || state.equals(checkout.state().toString()))) {
        if (page.size() == limit) {
          return new Found<>(page, next);
        }
        page.add(view(checkout));
      }
      next = checkout == null ? Long.toString(number) : checkout.id().toString();
    }
    return new Found<>(page, numbers.size() < MAX_SCANNED ? null : next);
  }
}
