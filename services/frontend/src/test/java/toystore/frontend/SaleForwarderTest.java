package toystore.frontend;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.client.http.NodeCaller;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.protocol.api.Uuids;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.NodeReply;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleRequest;

class SaleForwarderTest {
  @Test
  @DisplayName("The attempt that the deadline ends does not replace the leader's reason")
  void errorHasTheLeadersReason() {
    byte[] undecided =
        MessageCodec.toCbor(new SaleAnswer.Batch(List.of(new SaleAnswer.Undecided("a reason"))));
    AtomicBoolean answered = new AtomicBoolean();
    NodeCaller caller =
        (url, body, timeout) ->
            body == null || answered.getAndSet(true)
                ? CompletableFuture.failedFuture(new IOException("no answer"))
                : CompletableFuture.completedFuture(new NodeReply(200, undecided, null));
    StoreConfig config =
        PurchaseForwarderTest.config(Duration.ofSeconds(8), StoreConfig.load(null).batch());
    LeaderClient orders =
        new LeaderClient(caller, config, config.nodes(Role.ORDER), LeaderObserver.NONE);

    try (SaleForwarder forwarder = new SaleForwarder(orders, config)) {
      assertThatThrownBy(() -> forwarder.decide(new SaleRequest.Release(Uuids.fresh())))
          .hasMessageContaining("(a reason)");
    }
  }
}
