package toystore.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.support.disk.FileNameLocale;

class SavedSettingsTest {
  @TempDir private Path directory = Path.of("");

  private StoreConfig load(String text) throws IOException {
    return StoreConfig.loadOnly(Files.writeString(directory.resolve("settings.yaml"), text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{cluster: 'null', port-base: 2000, frontends: 2, catalog: {replicas: 3, retention: 90m}}",
        "{cluster: '007', cache: {enabled: no}, replication: {engine: ratis}}",
        "http: {cors-origins: ['https://shop.example', 'http://localhost:8080']}",
        "{security: {certificates: '/é #1: x', anonymous: buy}, jvm: {order: '-Xmx1g -Da=\"b\"'}}",
        """
        nodes:
          - {name: c, role: catalog, id: 4, host: '::1', port-offset: 0}
          - {name: 'no', role: order, id: 1, host: 10.0.0.1, port-offset: 2}
          - {name: f, role: frontend, id: 1, host: shop.example, port-offset: 3}
        """
      })
  @DisplayName("Saved settings are read back as they were")
  void roundTrip(String text) throws IOException {
    FileNameLocale.assumeCanEncode(text);
    StoreConfig config = load(text);

    assertThat(load(SavedSettings.text(config, config.sharedValues()))).isEqualTo(config);
  }

  @Test
  @DisplayName("Saved settings have the present nodes, and add none that was removed")
  void changedNodes() throws IOException {
    StoreConfig first = load("{frontends: 2, catalog: {replicas: 3}}");
    StoreConfig changed =
        first
            .withChanges(NodeChanges.removing(first.node("catalog-2")))
            .withChanges(NodeChanges.removing(first.node("frontend-2")))
            .withChanges(NodeChanges.adding(Topology.newNode(Role.ORDER, 4, "10.0.0.4")));

    assertThat(load(SavedSettings.text(changed, Map.of())).nodes()).isEqualTo(changed.nodes());
  }
}
