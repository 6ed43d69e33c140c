package toystore.sales.order.ticket;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Encoded;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.internal.id.OrderProof;
import toystore.internal.message.Found;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.CallContext;
import toystore.node.rpc.CallHandler;
import toystore.node.rpc.RecentRefusals;
import toystore.order.log.JournalReads;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.BatchDecider;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Ticket;
import toystore.replica.Replica;
import toystore.sales.message.SalesCalls;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketCode;
import toystore.sales.message.TicketRequest;
import toystore.sales.order.payment.ProofCheck;

/** The endpoints of an order replica for tickets. */
public final class ReplicaTicketRoutes {
  private final OrderLog log;
  private final BatchDecider<TicketRequest, TicketAnswer> service;
  private final Function<UUID, @Nullable CheckoutRow> checkouts;
  private final ProofCheck proofs;
  private final int unitCents;
  private final JournalReads lists;
  private final JournalReads door;
  private final RecentRefusals<TicketRequest, TicketAnswer> refusals =
      new RecentRefusals<>(
          TicketRequest::keyId,
          answer -> answer instanceof TicketAnswer.Refused || answer instanceof TicketAnswer.Failed,
          new TicketAnswer.Undecided(RecentRefusals.IN_PROGRESS));

  /**
   * Creates the endpoints.
   *
   * @param checkouts returns the checkout with a given id, or null if there is none
   */
  public ReplicaTicketRoutes(
      Replica<OrderLog> replica,
      BatchDecider<TicketRequest, TicketAnswer> service,
      Function<UUID, @Nullable CheckoutRow> checkouts,
      ProofCheck proofs,
      int unitCents,
      Duration timeout) {
    this.log = replica.state();
    this.service = service;
    this.checkouts = checkouts;
    this.proofs = proofs;
    this.unitCents = unitCents;
    // Each JournalReads has its own concurrency limit, so that a lookup at the door never waits
    // behind the buyers' lists of tickets.
    this.lists = new JournalReads(replica, timeout);
    this.door = new JournalReads(replica, timeout);
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(SalesCalls.TICKET_REQUESTS, this::decide)
        .serve(SalesCalls.CHECKOUT_TICKETS, read(lists, this::ofCheckout))
        .serve(SalesCalls.ORDER_TICKETS, read(lists, this::ofOrder))
        .serve(SalesCalls.TICKET, read(door, (code, _) -> ticket(code.code())))
        .serve(SalesCalls.ADMISSIONS, read(door, (entrance, _) -> count(entrance.at())));
  }

  /**
   * Throws status 503 if the store does not have the secret for ticket codes yet. The store's first
   * leader commits the secret shortly after it starts, and the front end retries the call.
   */
  private void requireSecret() {
    if (!log.feature(TicketFeature.class).hasSecret()) {
      throw ApiException.unavailable("the store is starting");
    }
  }

  private <Q, T> CallHandler<Q, Encoded<Found<T>>> read(
      JournalReads reads, CallHandler<Q, Found<T>> query) {
    return reads.handler((request, call) -> {
      requireSecret();
      return query.answer(request, call);
    });
  }

  private TicketAnswer.Batch decide(TicketRequest.Batch batch) throws Exception {
    Deadline deadline = Deadline.in(Duration.ofMillis(batch.budgetMs()));
    requireSecret();
    List<TicketAnswer> answers =
        proofs.decide(
            batch.requests(),
            batch.proofs(),
            ReplicaTicketRoutes::write,
            TicketAnswer.Failed::new,
            proven -> refusals.decide(proven, open -> service.decide(open, deadline)));
    ByteBudget budget = new ByteBudget();
    return new TicketAnswer.Batch(
        answers.stream()
            .map(answer ->
                budget.tryAdd(bytesOfAdmissions(answer))
                    ? answer
                    : new TicketAnswer.Undecided("the answers of the batch were too large"))
            .toList());
  }

  /**
   * Returns the order and key of a request that may need a proof of its order, or null for any
   * other request. Only the replacement of a code may need a proof. An admission or an undo needs
   * none, because the scanned code is valid only for its own order.
   */
  private static ProofCheck.@Nullable Write write(TicketRequest request) {
    return request instanceof TicketRequest.Replace
        ? new ProofCheck.Write(request.order(), request.keyId())
        : null;
  }

  private static int bytesOfAdmissions(TicketAnswer answer) {
    List<Ticket.Admission> admissions =
        switch (answer) {
          case TicketAnswer.Done done -> done.ticket().admissions();
          case TicketAnswer.Refused refused -> refused.ticket().admissions();
          case TicketAnswer.Failed _, TicketAnswer.Undecided _ -> List.of();
        };
    return admissions.stream()
        .mapToInt(each -> ByteBudget.of(each.at()) + ByteBudget.of(each.by()))
        .sum();
  }

  private Found<List<Ticket>> ofCheckout(SalesCalls.TicketsOfCheckout page, CallContext call) {
    call.requireCheap(() -> log.journal().bytesOf(CheckoutIds.number(page.id())));
    CheckoutRow checkout = checkouts.apply(page.id());
    if (checkout == null) {
      throw new ApiException(404, "checkout not found");
    }
    if (checkout.state() != Checkout.State.CONFIRMED) {
      return new Found<>(List.of(), null);
    }
    long units = checkout.lines().stream().mapToLong(CheckoutRow.Line::quantity).sum();
    call.requireCheap(() -> bytesOfTickets(units, page.limit()));
    return new TicketReader(log, unitCents).ofCheckout(checkout, page.after(), page.limit());
  }

  private Found<List<Ticket>> ofOrder(SalesCalls.TicketsOfOrder page, CallContext call) {
    long number = page.number();
    String proof = page.proof();
    // The proof is null only in a call from a front end of release 2.0.0, which never forwards the
    // client's proof. Show the codes in that case. Otherwise even a shop that sends a proof would
    // get no codes during the upgrade.
    boolean withCodes =
        proof == null || proofs.showsCodes(number, proof.equals(OrderProof.NONE) ? null : proof);
    LoggedOrder order = log.lookup().kept(number);
    call.requireCheap(() -> bytesOfTickets(order == null ? 0 : order.quantity(), page.limit()));
    return new TicketReader(log, unitCents).ofOrder(number, page.after(), page.limit(), withCodes);
  }

  private static int bytesOfTickets(long units, int limit) {
    return ByteBudget.FIXED * (int) Math.min(limit, units);
  }

  private Found<Ticket> ticket(String code) {
    return new Found<>(new TicketReader(log, unitCents).ticket(TicketCode.parse(code)), null);
  }

  private Found<AdmissionCount> count(String at) {
    return new Found<>(new TicketIndex(log.journal()).admitted(InputLimits.checkName(at)), null);
  }
}
