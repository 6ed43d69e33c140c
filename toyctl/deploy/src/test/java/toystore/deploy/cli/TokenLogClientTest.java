package toystore.deploy.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.client.ApiHttpClient;
import toystore.deploy.cli.security.TokenLogClient;
import toystore.protocol.token.StoredToken;
import toystore.protocol.token.TokenChange;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.nodes.NodeClient;

class TokenLogClientTest {

  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName("A leader that cannot take the role door ends the command at once, with the reason")
  void doorNeedsTheUpgrade() throws IOException {
    StoreConfig config = CliHarness.onFreePorts(directory).config();
    Topology.Node leader = config.node("order-3");
    var door = new StoredToken("north", "door", "2026-01-02", "new", null);
    var change = new TokenChange(UUID.randomUUID(), null, 0, List.of(door));
    try (ApiHttpClient http = new ApiHttpClient();
        FakeServer _ =
            new FakeServer(
                config.httpPort(leader),
                _ -> Reply.problem(400, "the role door needs all replicas upgraded"))) {
      var log =
          new TokenLogClient(new NodeClient(http, config), List.of(leader), Duration.ofMinutes(1));

      assertThatThrownBy(() -> log.change("north", change, false))
          .hasMessage("north: the role door needs all replicas upgraded; nothing was changed");
    }
  }
}
