package toystore.sales.order.calloff;

import io.helidon.webserver.http.ServerRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import toystore.db.log.tls.PeerRole;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.order.log.JournalReads;
import toystore.order.log.leader.FirstComparison;
import toystore.protocol.api.CallOff;
import toystore.replica.ReadGuard;
import toystore.sales.message.CallOffMessage;
import toystore.sales.order.payment.ProofCheck;

/** The endpoints of an order replica for call-offs and payouts. */
public record ReplicaCallOffRoutes(
    ReadGuard guard,
    CallOffService callOffs,
    Payouts payouts,
    ProofCheck proofs,
    FirstComparison comparison,
    JournalReads reads) {
  public NodeRoutes addTo(NodeRoutes routes) {
    Set<PeerRole> callers = Set.of(PeerRole.FRONTEND);
    return routes
        .message(ApiPaths.CALL_OFF, CallOffMessage.class, callers, guard.leaderOnly(this::callOff))
        .message(
            ApiPaths.PAYOUTS, PayoutMessage.class, callers, guard.leaderOnly(this::payOutUnproven))
        .message(
            OrderProof.PREFIX + ApiPaths.PAYOUTS,
            PayoutMessage.Proven.class,
            callers,
            guard.leaderOnly(this::payOutProven))
        .get(ApiPaths.ORDERS + "/{number}" + ApiPaths.PAYOUTS, reads.handler(this::account));
  }

  private CallOff callOff(CallOffMessage request) throws Exception {
    comparison.await(Deadline.in(Duration.ofMillis(request.budgetMs())));
    try {
      return callOffs.work(request);
    } catch (IOException e) {
      throw new ApiException(503, "the catalog does not answer", e);
    }
  }

  private PayoutMessage.Answer payOutProven(PayoutMessage.Proven proven) throws Exception {
    proofs.require(List.of(proven.proof()));
    return payOut(proven.payout());
  }

  private PayoutMessage.Answer payOutUnproven(PayoutMessage request) throws Exception {
    proofs.requireNone(new ProofCheck.Write(request.order(), request.keyId()));
    return payOut(request);
  }

  private PayoutMessage.Answer payOut(PayoutMessage request) throws Exception {
    comparison.await(Deadline.in(payouts.timeout()));
    return payouts.pay(request);
  }

  private JournalReads.Found account(ServerRequest request) {
    return new JournalReads.Found(payouts.account(RequestParameters.orderNumber(request)), null);
  }
}
