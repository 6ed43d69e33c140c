package toystore.replica.start;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.internal.codec.Json;
import toystore.internal.message.NodeReply;
import toystore.internal.message.NodeStatus;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.MemberGroup;
import toystore.settings.Founding;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.tests.support.ports.TestPorts;

@Timeout(240)
class FoundingServerTest {
  private static final StoreConfig CONFIG =
      StoreConfig.load(null).withPortBase(TestPorts.storeBase());
  private static final Founding OWN = Founding.proposed("");

  /** More connections than the server accepts. */
  private static final int SILENT_CONNECTIONS = 120;

  private static FoundingServer start(String node, SocketNodeCaller caller) {
    return new FoundingServer(
        CONFIG,
        CONFIG.node(node),
        caller,
        () -> {
          throw new IllegalStateException("nobody asks for the status");
        });
  }

  private static Map<String, MemberGroup> exchange(FoundingServer server) {
    return server.exchange(OWN, OWN.id());
  }

  @Test
  @DisplayName("Silent connections keep no member out")
  void silentConnectionsMakeRoom() throws Exception {
    List<Socket> silent = new ArrayList<>();
    try (SocketNodeCaller caller = new SocketNodeCaller(Duration.ofSeconds(5));
        FoundingServer first = start("order-1", caller);
        FoundingServer second = start("order-2", caller)) {
      for (int i = 0; i < SILENT_CONNECTIONS; i++) {
        silent.add(
            new Socket(InetAddress.getLoopbackAddress(), CONFIG.httpPort(CONFIG.node("order-2"))));
      }

      var _ = exchange(second);
      await().until(() -> exchange(first).containsKey("order-2"));
      assertThat(exchange(first).values()).extracting(MemberGroup::founding).containsExactly(OWN);
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  @Test
  @DisplayName(
      "A restored order replica sees no founder until the only catalog has its restore point")
  void waitsForTheOnlyCatalog() {
    StoreConfig apart =
        CONFIG.withNodes(
            CONFIG.nodes().stream()
                .map(node ->
                    node.role() == Role.CATALOG
                        ? new Topology.Node("catalog", Role.CATALOG, 1, "localhost", 1)
                        : node)
                .toList());
    Founding restored = Founding.proposed("A");
    AtomicInteger answers = new AtomicInteger();
    AtomicReference<Founding> catalog = new AtomicReference<>(Founding.UNKNOWN);
    NodeCaller caller =
        (url, _, _) -> {
          Topology.Node asked =
              apart.nodes().stream().filter(n -> url.startsWith(apart.url(n))).findAny().get();
          Founding record = asked.role() == Role.CATALOG ? requireNonNull(catalog.get()) : restored;
          byte[] body = Json.toJson(MemberGroup.of(apart, asked, record, record.id()));
          answers.incrementAndGet();
          return CompletableFuture.completedFuture(new NodeReply(200, body, null));
        };
    Supplier<NodeStatus> status =
        () -> NodeStatus.withoutLog("order-1", "follower", "starting", "store", null, 1, 0, 0);
    try (var first = new FoundingServer(apart, apart.node("order-1"), caller, status)) {
      assertThat(first.exchange(restored, restored.id())).isEmpty();
      assertThat(answers).hasValue(1);

      catalog.set(Founding.proposed("A"));

      assertThat(first.exchange(restored, restored.id())).containsOnlyKeys("order-2", "order-3");
    }
  }

  @Test
  @DisplayName("A silent member hides no answer of another one, and one that has gone is forgotten")
  void silentMemberHidesNoAnswer() throws Exception {
    int silent = CONFIG.httpPort(CONFIG.node("order-3"));
    try (SocketNodeCaller caller = new SocketNodeCaller(Duration.ofSeconds(5));
        // Connections to this socket succeed, but nobody answers.
        ServerSocket _ = new ServerSocket(silent, 1, InetAddress.getLoopbackAddress());
        FoundingServer first = start("order-1", caller)) {
      try (FoundingServer second = start("order-2", caller)) {
        var _ = exchange(second);
        await().until(() -> exchange(first).keySet().equals(Set.of("order-2")));
      }
      await().until(() -> exchange(first).isEmpty());
    }
  }
}
