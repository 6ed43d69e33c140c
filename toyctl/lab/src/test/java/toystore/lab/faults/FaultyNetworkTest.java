package toystore.lab.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.tests.support.ports.TestPorts;

class FaultyNetworkTest {
  private final StoreConfig config = StoreConfig.load(null).withPortBase(TestPorts.storeBase());

  static List<Boolean> ownAddresses() {
    return FaultyNetwork.hasMultipleLoopbackAddresses() ? List.of(true, false) : List.of(false);
  }

  @ParameterizedTest
  @MethodSource("ownAddresses")
  @DisplayName("Each node has its own address, and reaches each peer through a separate proxy")
  void eachNodeReachesEachPeerThroughAProxy(boolean ownAddresses) throws IOException {
    try (FaultyNetwork network = FaultyNetwork.between(config, 1, ownAddresses)) {
      for (Node self : config.nodes()) {
        for (Node seen : network.addressesFor(self.name())) {
          boolean proxied = !seen.name().equals(self.name()) && !seen.name().equals("frontend");
          assertThat(!config.nodes().contains(seen))
              .as(self + " reaches " + seen)
              .isEqualTo(proxied);
        }
      }
      assertThat(
              config.nodes().stream()
                  .flatMap(node -> network.addressesFor(node.name()).stream())
                  .filter(seen -> !config.nodes().contains(seen))
                  .map(config::url))
          .doesNotHaveDuplicates()
          .hasSize(16);
    }
  }

  @ParameterizedTest
  @MethodSource("ownAddresses")
  @DisplayName("A proxy connects to the port of the node")
  void proxyConnectsToThePortOfTheNode(boolean ownAddresses) throws IOException {
    Node order = config.node("order-2");
    try (FaultyNetwork network = FaultyNetwork.between(config, 1, ownAddresses);
        ServerSocket server = new ServerSocket()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), config.raftPort(order)));
      Node proxy =
          network.addressesFor("order-1").stream()
              .filter(node -> node.name().equals("order-2"))
              .findFirst()
              .orElseThrow();

      try (Socket near = new Socket(proxy.host(), config.raftPort(proxy));
          Socket far = server.accept()) {
        near.getOutputStream().write(7);
        assertThat(far.getInputStream().read()).isEqualTo(7);
      }
    }
  }

  @Test
  @DisplayName("The description of a fault says which node is on which side")
  void faultsNameTheirSides() throws IOException {
    List<String> all = List.of("order-1", "order-2", "order-3");
    LinkConditions late = LinkConditions.cutWithExtraDelay(Duration.ofMillis(300));
    LinkConditions slow = LinkConditions.slow(Duration.ofMillis(50), Duration.ofMillis(30));
    try (FaultyNetwork network = FaultyNetwork.between(config, 1)) {
      assertThat(
              List.of(
                  NetworkFault.bothWays(network, "order-2", all, LinkConditions.CUT),
                  NetworkFault.bothWays(network, "order-2", all, late),
                  NetworkFault.bothWays(network, "order-2", all, slow),
                  NetworkFault.bothWays(network, "order-2", all, LinkConditions.lossy(0.1)),
                  NetworkFault.outgoing(network, "order-2", all, LinkConditions.CUT),
                  NetworkFault.incoming(network, "order-2", all, LinkConditions.CUT)))
          .map(NetworkFault::description)
          .containsExactly(
              "order-2 is cut off from order-1 and order-3",
              "order-2 is cut off from order-1 and order-3; waiting messages arrive 300 ms after the cut ends",
              "the links of order-2 with order-1 and order-3 are delayed by 50 to 80 ms",
              "the links of order-2 with order-1 and order-3 are losing 10 % of the packets",
              "the links from order-2 to order-1 and order-3 are cut",
              "the links from order-1 and order-3 to order-2 are cut");
    }
  }
}
