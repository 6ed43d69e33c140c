package toystore.runtime.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.codec.Json;
import toystore.internal.message.NodeReply;
import toystore.internal.message.NodeStatus;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

class ReleaseCheckTest {
  private final StoreConfig config = StoreConfig.load(null);
  private final List<String> asked = new ArrayList<>();

  /** Only one node runs. It gives this status. */
  private @Nullable String obstacle(String name, Object status) throws InterruptedException {
    Node node = config.node(name);
    return new ReleaseCheck(
            config,
            (url, _, _) -> {
              if (!url.startsWith(config.url(node))) {
                return CompletableFuture.failedFuture(new ConnectException());
              }
              asked.add(URI.create(url).getPath());
              return CompletableFuture.completedFuture(
                  new NodeReply(200, Json.toJson(status), null));
            })
        .obstacle(config.nodes(), Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"order-2", "catalog", "frontend"})
  @DisplayName("A node that tells no release is too old")
  void refusesNodesWithoutARelease(String name) throws InterruptedException {
    var status = Map.of("node", name, "cluster", config.cluster());

    assertThat(obstacle(name, status)).startsWith(name + " runs a release before 2.0.0");
  }

  @ParameterizedTest
  @CsvSource({
    "1.5.0, true",
    "1.10.0, true",
    "2.0.0, false",
    "2.1.0, false",
    "10.0.0, false",
    "2.2.0-rc1, false"
  })
  @DisplayName("One request tells whether a node is older than the release before")
  void comparesToldReleases(String release, boolean tooOld) throws InterruptedException {
    var told = new ReleaseCheck.Told("catalog", config.cluster(), release);

    assertThat(obstacle("catalog", told) != null).isEqualTo(tooOld);
    assertThat(asked).containsExactly("/status");
  }

  @Test
  @DisplayName("A replica that waits for its group tells no release, and is no obstacle")
  void acceptsReplicaWithoutAGroup() throws InterruptedException {
    var status =
        NodeStatus.withoutLog("order-2", "follower", "starting", config.cluster(), null, 1, 0, 0);

    assertThat(obstacle("order-2", status)).isNull();
  }

  @Test
  @DisplayName("Nodes tell the release that this build has")
  void releaseIsThatOfTheBuild() {
    assertThat(Path.of("pom.xml")).content().contains("<version>" + ReleaseCheck.RELEASE + "<");
  }

  @Test
  @DisplayName("Another store or program at the address of a node is no older node")
  void ignoresStrangers() throws InterruptedException {
    assertThat(obstacle("catalog", Map.of("node", "catalog", "cluster", "other"))).isNull();
    assertThat(obstacle("catalog", "hello")).isNull();
  }
}
