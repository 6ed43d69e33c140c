package toystore.sales.order.calloff;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import toystore.internal.http.ApiException;
import toystore.internal.message.Found;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.order.log.JournalReads;
import toystore.order.log.leader.FirstComparison;
import toystore.protocol.api.CallOff;
import toystore.sales.message.CallOffMessage;
import toystore.sales.message.SalesCalls;
import toystore.sales.order.payment.ProofCheck;

/** The endpoints of an order replica for call-offs and payouts. */
public record ReplicaCallOffRoutes(
    CallOffService callOffs,
    Payouts payouts,
    ProofCheck proofs,
    FirstComparison comparison,
    JournalReads reads) {
  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(SalesCalls.CALL_OFF, this::callOff)
        .serve(SalesCalls.PAY_OUT, this::payOutUnproven)
        .serve(SalesCalls.PAY_OUT_WITH_PROOF, this::payOutProven)
        .serve(
            SalesCalls.PAYOUTS,
            reads.handler((order, _) -> new Found<>(payouts.account(order.number()), null)));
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
}
