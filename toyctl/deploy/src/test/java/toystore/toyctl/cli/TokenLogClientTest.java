package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.client.ApiHttpClient;
import toystore.config.StoreConfig;
import toystore.config.Topology;
import toystore.protocol.token.StoredToken;
import toystore.protocol.token.TokenChange;
import toystore.protocol.token.TokenMessages;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.security.TokenLogClient;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

/** The leader confirms every change, as an older one does for each id that its log has. */
class TokenLogClientTest {
  private static final StoredToken NEW = new StoredToken("shop", "buy", "2026-01-02", "new", null);
  private static final StoredToken OLD = new StoredToken("shop", "buy", "2026-01-01", "old", null);

  @TempDir private Path directory = Path.of("");

  private List<String> create(Reply... listings) throws IOException, InterruptedException {
    StoreConfig config = CliHarness.onFreePorts(directory).config();
    Topology.Node leader = config.node("order-3");
    Queue<Reply> replies = new ConcurrentLinkedQueue<>(List.of(listings));
    Reply confirmed = Reply.ok(new TokenMessages.Changed(List.of()));
    try (ApiHttpClient http = new ApiHttpClient();
        FakeServer _ =
            new FakeServer(
                config.httpPort(leader),
                request -> request.method().equals("GET") ? replies.remove() : confirmed)) {
      return new TokenLogClient(
              new NodeClient(http, config), List.of(leader), Duration.ofMinutes(1))
          .change("shop", new TokenChange(UUID.randomUUID(), null, 0, List.of(NEW)), false);
    }
  }

  private static Reply listing(StoredToken token) {
    return Reply.ok(new TokenMessages.Listing(List.of(token)));
  }

  @Test
  @DisplayName("A confirmed change fails if the log does not list its secret")
  void refusesADeadSecret() {
    assertThatThrownBy(() -> create(Reply.problem(503, "no leader"), listing(OLD)))
        .isInstanceOf(ToyctlException.class)
        .hasMessageContaining("a token has this name already");
  }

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
                config.httpPort(leader), _ -> Reply.problem(400, "no change of tokens"))) {
      var log =
          new TokenLogClient(new NodeClient(http, config), List.of(leader), Duration.ofMinutes(1));

      assertThatThrownBy(() -> log.change("north", change, false))
          .hasMessage("north: the role door needs all replicas upgraded; nothing was changed");
    }
  }

  @Test
  @DisplayName("A confirmed change succeeds once a leader lists its secret")
  void acceptsAListedSecret() throws IOException, InterruptedException {
    assertThat(create(Reply.problem(503, "no leader"), listing(NEW))).isEmpty();
  }
}
