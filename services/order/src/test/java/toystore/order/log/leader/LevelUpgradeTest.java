package toystore.order.log.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.message.NodeReply;
import toystore.replica.PeerReader;
import toystore.settings.StoreConfig;

class LevelUpgradeTest {
  @AutoClose private final InstantLog log;
  private final LevelUpgrade upgrade;
  private final StoreConfig config = StoreConfig.load(null);

  /** The status and the body with which one replica answers, or null if it is down. */
  private @Nullable String last;

  /** The body with which all other replicas answer. */
  private String others = "true";

  LevelUpgradeTest(@TempDir Path directory) {
    log = new InstantLog(directory);
    PeerReader peers = new PeerReader((url, _, _) -> reply(url), () -> config);
    upgrade = new LevelUpgrade(log.state().journal(), log.proposer(), peers, () -> config);
  }

  private CompletableFuture<NodeReply> reply(String url) {
    assertThat(url).endsWith("/knows-checkouts");
    String answer =
        url.startsWith(config.url(config.node("order-2")) + "/") ? last : "200 " + others;
    return answer == null
        ? CompletableFuture.failedFuture(new IOException("refused"))
        : CompletableFuture.completedFuture(
            new NodeReply(
                Integer.parseInt(answer.substring(0, 3)),
                answer.substring(4).getBytes(UTF_8),
                null));
  }

  private int levelAfter(@Nullable String answer, int newest) throws Exception {
    last = answer;
    upgrade.tryToRaise(newest);
    return log.state().journal().level();
  }

  @Test
  @DisplayName("The level of checkouts waits for every replica, and needs only released bytes")
  void reachesCheckouts() throws Exception {
    assertThat(levelAfter(null, FeatureLevel.CHECKOUTS)).isZero();
    assertThat(upgrade.obstacle()).isEqualTo("order-2 does not answer");
    assertThat(levelAfter("503 {}", FeatureLevel.CHECKOUTS)).isZero();
    assertThat(upgrade.obstacle()).isEqualTo("order-2 is starting");
    assertThat(log.commands()).isEmpty();

    others = "7";
    assertThat(levelAfter("200 true", FeatureLevel.CHECKOUTS)).isOne();
    assertThat(levelAfter("200 7", FeatureLevel.CHECKOUTS)).isOne();

    upgrade.require(FeatureLevel.CHECKOUTS);
    assertThat(log.commands()).singleElement().isInstanceOf(OrderLogCommand.Sell.class);
    assertThat(log.state().journal().moves(0, 1).level()).isNull();
  }

  @Test
  @DisplayName("A later level is the lowest that the replicas know, and never falls")
  void followsTheOldestReplica() throws Exception {
    others = "3";
    assertThat(levelAfter("200 true", 3)).isOne();
    assertThat(log.commands()).singleElement().isInstanceOf(OrderLogCommand.Sell.class);

    assertThat(levelAfter("200 2", 3)).isEqualTo(2);
    assertThat(upgrade.obstacle()).isEqualTo("order-2 runs an older version");
    assertThat(levelAfter("200 true", 3)).isEqualTo(2);
    assertThat(levelAfter("200 3", 3)).isEqualTo(3);

    log.proposer().raiseLevel(2, Duration.ofMinutes(1));
    assertThat(log.state().journal().moves(0, 0).level()).as("told to the catalog").isEqualTo(3);
  }

  @Test
  @DisplayName("A replica that is down counts as what it last said, and a restart keeps the level")
  void remembersLevels(@TempDir Path other) throws Exception {
    others = "true";
    assertThat(levelAfter("200 2", 2)).isOne();
    others = "2";
    assertThat(levelAfter(null, 2)).isEqualTo(2);

    try (InstantLog first = new InstantLog(other)) {
      first.proposer().raiseLevel(2, Duration.ofMinutes(1));
      first.state().persist().join();
    }

    try (InstantLog restarted = new InstantLog(other)) {
      assertThat(restarted.state().journal().level()).isEqualTo(2);
    }
  }
}
