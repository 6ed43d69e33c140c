package toystore.frontend.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static toystore.frontend.FrontendFixtures.error;
import static toystore.frontend.FrontendFixtures.message;
import static toystore.frontend.FrontendFixtures.orderLeader;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.patience.Patience;
import toystore.internal.message.NodeReply;
import toystore.internal.message.TokenMessages;
import toystore.node.access.TokenRegistry;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.call.NodeCaller;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

class TokenPollerTest {
  @Test
  @DisplayName("The poller goes on after errors, and keeps the log's tokens")
  void followsTheLeader(@TempDir Path directory) {
    TokenRegistry tokens =
        new TokenRegistry(new TokenFile(directory.resolve("tokens")), System::nanoTime);
    List<String> seen = new CopyOnWriteArrayList<>();
    LeaderClient leader =
        orderLeader(
            TokenMessages.Poll.class,
            poll -> {
              seen.add(poll.tag());
              return switch (seen.size()) {
                case 1, 3, 4 -> error(500, "internal error", null);
                default -> message(new TokenMessages.Answer("t", List.of()));
              };
            });

    try (var _ = new TokenPoller("frontend", tokens, leader)) {
      await().until(() -> seen.size() >= 6);
    }

    assertThat(seen).startsWith("", "", "t", "t", "t", "t");
  }

  @Test
  @DisplayName("On a crowded machine, a poll waits longer than usual, but less than its lease")
  void waitsOnACrowdedMachine(@TempDir Path directory) {
    List<Duration> limits = new CopyOnWriteArrayList<>();
    NodeCaller crowded =
        new NodeCaller() {
          @Override
          public CompletableFuture<NodeReply> call(
              String url, byte @Nullable [] body, Duration timeout) {
            limits.add(timeout);
            return message(new TokenMessages.Answer("t", List.of()));
          }

          @Override
          public Patience patience() {
            return new Patience(System::nanoTime, () -> 100, Patience.LONGEST);
          }
        };
    StoreConfig config = StoreConfig.load(null);
    TokenRegistry tokens =
        new TokenRegistry(new TokenFile(directory.resolve("tokens")), System::nanoTime);
    LeaderClient leader = new LeaderClient(crowded, () -> config, Role.ORDER, LeaderObserver.NONE);

    try (var _ = new TokenPoller("frontend", tokens, leader)) {
      await().until(tokens::isCurrent);
    }

    assertThat(limits.getFirst())
        .isGreaterThan(Duration.ofSeconds(3))
        .isLessThan(TokenMessages.LEASE);
  }
}
