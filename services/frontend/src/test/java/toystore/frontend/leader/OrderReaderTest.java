package toystore.frontend.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.client.http.NodeCaller;
import toystore.config.StoreConfig;
import toystore.protocol.message.NodeReply;

class OrderReaderTest {
  private final StoreConfig config = StoreConfig.load(null);

  @Test
  @DisplayName("The replicas that answer take turns, and a silent one is asked only if they fail")
  void silentReplicaIsAskedLast() throws InterruptedException {
    String silent = config.url(config.node("order-2"));
    List<String> asked = new ArrayList<>();
    NodeCaller caller =
        (url, _, _) -> {
          asked.add(url);
          int status = url.endsWith("/new") && !url.startsWith(silent) ? 503 : 200;
          return CompletableFuture.completedFuture(new NodeReply(status, new byte[0], null));
        };
    OrderReader reader = new OrderReader(caller, () -> config, node -> node.id() == 2);

    assertThat(List.of(reader.get(""), reader.get(""))).allMatch(NodeReply::ok);
    assertThat(asked).hasSize(2).doesNotHaveDuplicates().doesNotContain(silent);
    assertThat(reader.get("/new").ok()).isTrue();
    assertThat(asked).hasSize(5).endsWith(silent + "/new");
  }
}
