package toystore.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import toystore.client.internal.ApiHttpClient;
import toystore.deploy.change.LeadershipChange;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.Topology;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;
import toystore.toyctl.clock.TestClock;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

@ExtendWith(TestClock.class)
class LeadershipChangeTest {
  @TempDir private Path directory = Path.of("");

  /** The last value of {@code declines} that each replica received. */
  private final Map<String, Long> declines = new ConcurrentHashMap<>();

  /** The requests to decline leadership. */
  private final List<String> declining = new CopyOnWriteArrayList<>();

  private Reply answer(CliHarness cli, String node, Request request) {
    if (request.path().equals("/leadership")) {
      declines.put(node, request.parameter("declines", -1));
      if (request.parameter("declines", -1) > 0) {
        declining.add(node + " " + request.query());
      }
      return Reply.ok(List.of());
    }
    return Reply.ok(cli.statusUnderOrder3(node));
  }

  private List<FakeServer> startReplicas(CliHarness cli) throws IOException {
    List<FakeServer> servers = new ArrayList<>();
    for (Topology.Node node : cli.config().nodes(Role.ORDER)) {
      servers.add(
          new FakeServer(
              cli.config().httpPort(node), request -> answer(cli, node.name(), request)));
    }
    return servers;
  }

  /** After a transfer, the other replicas decline leadership as long as the new leader leads. */
  @Test
  @DisplayName("Before a leader declines leadership, the other replicas accept it again")
  void leaderCanStopAfterTransfer() throws IOException, InterruptedException {
    CliHarness cli = CliHarness.onFreePorts(directory);
    List<FakeServer> servers = startReplicas(cli);
    try (ApiHttpClient http = new ApiHttpClient()) {
      LeadershipChange change =
          new LeadershipChange(cli.config(), new NodeClient(http, cli.config()));

      assertThatThrownBy(() ->
              change.moveAwayFrom(cli.config().node("order-3"), Deadline.in(Duration.ofSeconds(1))))
          .isInstanceOf(ToyctlException.class)
          .hasMessageContaining("order-3 still leads");
      assertThat(declines)
          .containsOnly(
              Map.entry("order-1", 0L), Map.entry("order-2", 0L), Map.entry("order-3", 0L));

      declines.clear();
      change.moveAwayFrom(cli.config().node("order-1"), Deadline.in(Duration.ofSeconds(60)));
      assertThat(declines).containsOnlyKeys("order-1");
    } finally {
      servers.forEach(FakeServer::close);
    }
  }

  /** The simulated replica order-3 always leads. */
  @Test
  @DisplayName("If a replica does not become the leader in time, all replicas accept leadership")
  void failedTransferLeavesNothingBehind() throws IOException, InterruptedException {
    CliHarness cli = CliHarness.onFreePorts(directory);
    List<FakeServer> servers = startReplicas(cli);
    try (ApiHttpClient http = new ApiHttpClient()) {
      LeadershipChange change =
          new LeadershipChange(cli.config(), new NodeClient(http, cli.config()));

      assertThat(change.moveTo(cli.config().node("order-3"), Deadline.in(Duration.ofSeconds(60))))
          .isFalse();
      assertThatThrownBy(
              () -> change.moveTo(cli.config().node("order-1"), Deadline.in(Duration.ofSeconds(1))))
          .isInstanceOf(ToyctlException.class)
          .hasMessageContaining("order-3 leads");
      assertThat(declines)
          .containsOnly(
              Map.entry("order-1", 0L), Map.entry("order-2", 0L), Map.entry("order-3", 0L));
      // If toyctl is killed now, both replicas accept leadership 10 s after the deadline.
      assertThat(declining)
          .hasSize(2)
          .allMatch(request -> request.matches("order-[23] declines=1[01]&leader=order-1"));
    } finally {
      servers.forEach(FakeServer::close);
    }
  }
}
