package toystore.lab.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

class SettingsFilesTest {
  @TempDir private Path temp = Path.of("");

  @Test
  @DisplayName("A throwaway store runs on this machine, even if the settings contain other hosts")
  void allNodesRunOnThisMachine() throws IOException {
    Path settings =
        Files.writeString(
            temp.resolve("mine.yaml"),
            """
            catalog: {replicas: 3}
            nodes:
              - {name: stock, role: catalog,  id: 1, host: 10.0.0.1,     port-offset: 1}
              - {name: log,   role: order,    id: 1, host: '::1',        port-offset: 1}
              - {name: web,   role: frontend, id: 1, host: shop.example, port-offset: 1}
            """);
    SettingsFiles files =
        new SettingsFiles(ThrowawayStorePlan.minimal(1).withConfigFile(settings), temp);
    List<Node> planned = files.plannedNodes();

    StoreConfig config = files.writeCommon(planned);

    assertThat(config.nodes())
        .containsExactlyInAnyOrderElementsOf(planned)
        .extracting(Node::name)
        .containsExactlyInAnyOrder("stock", "catalog-2", "catalog-3", "log", "web");
    assertThat(config.nodes()).extracting(Node::host).containsOnly("127.0.0.1");
  }

  @Test
  @DisplayName("The plan contains all front ends that the settings require")
  void plannedNodesIncludeAllFrontEnds() throws IOException {
    Path settings = Files.writeString(temp.resolve("mine.yaml"), "frontends: 3");
    SettingsFiles files =
        new SettingsFiles(ThrowawayStorePlan.minimal(1).withConfigFile(settings), temp);
    List<Node> planned = files.plannedNodes();

    assertThat(files.writeCommon(planned).nodes()).containsExactlyInAnyOrderElementsOf(planned);
    assertThat(planned).extracting(Node::name).contains("frontend", "frontend-2", "frontend-3");
  }

  @Test
  @DisplayName("An empty section and an alias mean what they mean to a store")
  void settingsAreReadLikeTheStores() throws IOException {
    Path settings =
        Files.writeString(
            temp.resolve("mine.yaml"),
            "cache: ~\nfrontends: &three 3\ncatalog: {replicas: *three}\n");
    SettingsFiles files =
        new SettingsFiles(ThrowawayStorePlan.minimal(1).withConfigFile(settings), temp);

    assertThat(files.writeCommon(files.plannedNodes()).nodes())
        .extracting(Node::name)
        .contains("frontend-3", "catalog-3");
  }
}
