package toystore.order.log.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.storage.Database;
import toystore.internal.message.NodeReply;
import toystore.internal.stored.FeatureLevel;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.replica.PeerReader;
import toystore.settings.StoreConfig;

class LevelUpgradeTest {
  private static final int TOO_NEW = FeatureLevel.NEWEST + 1;
  private static final String REASON = "the store has feature level " + TOO_NEW;

  @AutoClose private final InstantLog log;
  private final LevelUpgrade upgrade;
  private final StoreConfig config = StoreConfig.load(null);

  /** The status and the body with which one replica answers, or null if it is down. */
  private @Nullable String last;

  /** The body with which all other replicas answer. */
  private String others = Integer.toString(FeatureLevel.NEWEST);

  LevelUpgradeTest(@TempDir Path directory) {
    log = new InstantLog(directory);
    upgrade = upgradeOf(log);
  }

  private LevelUpgrade upgradeOf(InstantLog leader) {
    PeerReader peers = new PeerReader((url, _, _) -> reply(url), () -> config);
    return new LevelUpgrade(leader.state().journal(), leader.proposer(), peers, () -> config);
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

  private int levelAfter(@Nullable String answer) throws Exception {
    last = answer;
    upgrade.raiseToBase();
    var _ = upgrade.tryToRaise();
    return log.state().journal().level();
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.NONE, FeatureLevel.CHECKOUTS, FeatureLevel.PAYMENTS})
  @DisplayName("The base level needs no replica's answer, and only one entry, also after a restart")
  void reachesBase(int stored) throws Exception {
    if (stored > FeatureLevel.NONE) {
      log.commit(new OrderLogCommand.RaiseLevel(1, 1, stored));
      log.commands().clear();
    }

    upgrade.raiseToBase();
    upgrade.raiseToBase();
    log.restart();
    upgradeOf(log).raiseToBase();

    assertThat(log.commands()).hasSize(1);
    assertThat(log.state().journal().level()).isEqualTo(FeatureLevel.BASE);
  }

  @Test
  @DisplayName("A later level waits for every replica, and never falls")
  void followsTheOldestReplica() throws Exception {
    assertThat(levelAfter(null)).isEqualTo(FeatureLevel.BASE);
    assertThat(upgrade.obstacle()).isEqualTo("order-2 does not answer");
    assertThat(levelAfter("503 {}")).isEqualTo(FeatureLevel.BASE);
    assertThat(upgrade.obstacle()).isEqualTo("order-2 is starting");
    assertThat(levelAfter("200 " + FeatureLevel.BASE)).isEqualTo(FeatureLevel.BASE);
    assertThat(upgrade.obstacle()).isEqualTo("order-2 runs an older version");
    assertThat(log.commands()).hasSize(1);

    assertThat(levelAfter("200 " + TOO_NEW)).isEqualTo(FeatureLevel.NEWEST);

    log.proposer().raiseLevel(FeatureLevel.BASE, Duration.ofMinutes(1));
    assertThat(log.state().journal().moves(0, 0).level())
        .as("told to the catalog")
        .isEqualTo(FeatureLevel.NEWEST);
  }

  @Test
  @DisplayName("A replica that is down counts as what it last said")
  void remembersLevels() throws Exception {
    others = Integer.toString(FeatureLevel.BASE);
    assertThat(levelAfter("200 " + FeatureLevel.NEWEST)).isEqualTo(FeatureLevel.BASE);
    others = Integer.toString(FeatureLevel.NEWEST);
    assertThat(levelAfter(null)).isEqualTo(FeatureLevel.NEWEST);
  }

  @Test
  @DisplayName(
      "A replica halts at an entry with a level above its newest, and stores nothing of it")
  void haltsAtNewerEntry() {
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.NEWEST));

    assertThatThrownBy(() -> log.commit(new OrderLogCommand.RaiseLevel(1, 1, TOO_NEW)))
        .hasMessageContaining(REASON);

    log.restart();
    assertThat(log.state().journal().level()).isEqualTo(FeatureLevel.NEWEST);
  }

  @Test
  @DisplayName(
      "A replica opens no file with a level above its newest, and does not call it damaged")
  void refusesNewerFile() {
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.NEWEST));
    log.restart();
    log.execute("UPDATE journal_values SET number = " + TOO_NEW);

    assertThatThrownBy(log::restart)
        .hasMessageContaining(REASON)
        .matches(e -> !Database.isDamageAtOpening((RuntimeException) e));
  }
}
