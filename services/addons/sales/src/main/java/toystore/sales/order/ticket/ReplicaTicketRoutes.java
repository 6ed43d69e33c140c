package toystore.sales.order.ticket;

import static java.util.Objects.requireNonNullElse;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.PeerRole;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.node.http.CheapRead;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.node.rpc.RecentRefusals;
import toystore.order.log.JournalReads;
import toystore.order.log.JournalReads.Found;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.BatchDecider;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Ticket;
import toystore.replica.ReadGuard;
import toystore.replica.Replica;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketCode;
import toystore.sales.message.TicketRequest;
import toystore.sales.order.payment.ProofCheck;

/** The endpoints of an order replica for tickets. */
public final class ReplicaTicketRoutes {
  private final ReadGuard guard;
  private final OrderLog log;
  private final BatchDecider<TicketRequest, TicketAnswer> service;
  private final Function<UUID, @Nullable CheckoutRow> checkouts;
  private final ProofCheck proofs;
  private final JournalReads lists;
  private final JournalReads door;
  private final RecentRefusals<TicketRequest, TicketAnswer> refusals =
      new RecentRefusals<>(
          TicketRequest::keyId,
          answer -> answer instanceof TicketAnswer.Refused || answer instanceof TicketAnswer.Failed,
          new TicketAnswer.Undecided(RecentRefusals.IN_PROGRESS));

  /**
   * @param checkouts returns the checkout with an id, or null
   */
  public ReplicaTicketRoutes(
      Replica<OrderLog> replica,
      BatchDecider<TicketRequest, TicketAnswer> service,
      Function<UUID, @Nullable CheckoutRow> checkouts,
      ProofCheck proofs,
      Duration timeout) {
    this.guard = replica.readGuard();
    this.log = replica.state();
    this.service = service;
    this.checkouts = checkouts;
    this.proofs = proofs;
    // Each has limits of its own, so that the door waits for no buyer's list.
    this.lists = new JournalReads(replica, timeout);
    this.door = new JournalReads(replica, timeout);
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .message(
            TicketRequest.PATH,
            TicketRequest.Batch.class,
            Set.of(PeerRole.FRONTEND),
            guard.leaderOnly(this::decide))
        .get(ApiPaths.CHECKOUTS + "/{id}" + ApiPaths.TICKETS, read(lists, this::ofCheckout))
        .get(ApiPaths.ORDERS + "/{number}" + ApiPaths.TICKETS, read(lists, this::ofOrder))
        .get(ApiPaths.TICKETS + "/{code}", read(door, this::ticket))
        .get(ApiPaths.ADMISSIONS, read(door, this::count))
        // A front end of release 1.5.0 asks this before each call-off, exchange and refund.
        .get("/refund-options", read(lists, _ -> new Found(Map.of("amounts", true), null)));
  }

  /** The first leader logs the secret within a moment, and the front end then asks again. */
  private void requireSecret() {
    if (!log.feature(TicketFeature.class).hasSecret()) {
      throw ApiException.unavailable("the store is starting");
    }
  }

  private Handler read(JournalReads reads, JournalReads.Query query) {
    return reads.handler(request -> {
      requireSecret();
      return query.run(request);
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
                budget.admits(bytesOfAdmissions(answer))
                    ? answer
                    : new TicketAnswer.Undecided("the answers of the batch were too large"))
            .toList());
  }

  /** A code fits only its own order, so an admission needs no proof. */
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

  private Found ofCheckout(ServerRequest request) {
    UUID id = InputLimits.checkoutId(request.path().pathParameters().get("id"));
    CheapRead.check(request, () -> log.journal().bytesOf(CheckoutIds.number(id)));
    CheckoutRow checkout = checkouts.apply(id);
    if (checkout == null) {
      throw new ApiException(404, "checkout not found");
    }
    int orders = checkout.state() == Checkout.State.CONFIRMED ? checkout.lines().size() : 0;
    long units = checkout.lines().stream().mapToLong(CheckoutRow.Line::quantity).sum();
    return page(request, checkout.firstOrder(), orders, units, true);
  }

  private Found ofOrder(ServerRequest request) {
    long number = RequestParameters.orderNumber(request);
    String proof = RequestParameters.text(request, OrderProof.PARAMETER);
    // Only a front end of release 2.0.0 omits the parameter. It also drops the client's proof, so a
    // shop that sends one would get no codes during the upgrade.
    boolean withCodes =
        proof == null || proofs.showsCodes(number, proof.equals(OrderProof.NONE) ? null : proof);
    LoggedOrder order = log.lookup().kept(number);
    return page(request, number, 1, order == null ? 0 : order.quantity(), withCodes);
  }

  private Found page(
      ServerRequest request, long firstOrder, int orders, long units, boolean withCodes) {
    int limit = RequestParameters.limit(request, Ticket.MAX_PAGE);
    if (orders == 0) {
      return new Found(List.of(), null);
    }
    CheapRead.check(request, () -> ByteBudget.FIXED * (int) Math.min(limit, units));
    return new TicketReader(log)
        .page(firstOrder, orders, RequestParameters.text(request, "after"), limit, withCodes);
  }

  private Found ticket(ServerRequest request) {
    TicketCode code = TicketCode.parse(request.path().pathParameters().get("code"));
    return new Found(new TicketReader(log).ticket(code), null);
  }

  private Found count(ServerRequest request) {
    String at =
        InputLimits.checkName(requireNonNullElse(RequestParameters.text(request, "at"), ""));
    return new Found(new TicketIndex(log.journal()).admitted(at), null);
  }
}
