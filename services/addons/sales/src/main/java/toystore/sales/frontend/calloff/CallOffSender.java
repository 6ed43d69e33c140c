package toystore.sales.frontend.calloff;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import toystore.frontend.leader.Forwarder;
import toystore.frontend.leader.ProvenWrite;
import toystore.frontend.leader.WriteSender;
import toystore.internal.call.CallRequest;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;
import toystore.protocol.api.CallOff;
import toystore.sales.message.CallOffMessage;
import toystore.sales.message.SalesCalls;
import toystore.settings.BatchSettings;
import toystore.settings.StoreConfig;

/**
 * Forwards call-offs and payouts to the order leader, which decides them. These requests are rare,
 * so they are not batched.
 */
public final class CallOffSender implements AutoCloseable {
  private static final int LANES = 4;
  private static final Duration MAX_PAUSE = Duration.ofMillis(100);

  private final Forwarder<ProvenWrite<CallOffMessage>, CallOff> callOffs;
  private final Forwarder<ProvenWrite<PayoutMessage>, PayoutMessage.Answer> payouts;

  public CallOffSender(LeaderClient orders, StoreConfig config) {
    callOffs =
        singly("call-offs", orders, config, (callOff, _) -> SalesCalls.CALL_OFF.with(callOff));
    payouts =
        singly(
            "payouts",
            orders,
            config,
            (payout, proofs) ->
                proofs == null
                    ? SalesCalls.PAY_OUT.with(payout)
                    : SalesCalls.PAY_OUT_WITH_PROOF.with(
                        new PayoutMessage.Proven(payout, proofs.getFirst())));
  }

  private static <R, A> Forwarder<ProvenWrite<R>, A> singly(
      String name,
      LeaderClient orders,
      StoreConfig config,
      BiFunction<R, @Nullable List<OrderProof>, CallRequest<?, A>> calls) {
    var sender =
        new WriteSender<R, A>() {
          @Override
          protected List<A> call(
              List<R> requests, @Nullable List<OrderProof> proofs, Deadline deadline)
              throws IOException {
            return List.of(orders.ask(calls.apply(requests.getFirst(), proofs), deadline));
          }

          @Override
          protected boolean refusesWithStatus() {
            return true;
          }
        };
    return new Forwarder<>(
        name, new BatchSettings(1, config.batch().maxQueued()), LANES, MAX_PAUSE, sender);
  }

  /**
   * Sends the request to the leader and returns its final answer. Throws the same exceptions as
   * {@link Forwarder#decide}.
   */
  CallOff callOff(CallOffMessage request, Deadline deadline) throws InterruptedException {
    return callOffs.decide(new ProvenWrite<>(request, null), null, deadline);
  }

  PayoutMessage.Answer payOut(PayoutMessage request, @Nullable OrderProof proof, Deadline deadline)
      throws InterruptedException {
    return payouts.decide(new ProvenWrite<>(request, proof), request.keyId(), deadline);
  }

  @Override
  public void close() {
    callOffs.close();
    payouts.close();
  }
}
