package toystore.node.http;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.node.failure.StartRefusedException;
import toystore.settings.StoreConfig;

class ListenerAddressesTest {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.1.1");

  @TempDir private Path directory = Path.of("");

  /** Checks the catalog on the first host, whose name belongs to a loopback address. */
  private void check(String host, String otherHost) throws Exception {
    Path settings = directory.resolve("store.yaml");
    Files.writeString(
        settings,
        """
        nodes:
          - {name: catalog, role: catalog, id: 1, host: '%1$s', port-offset: 1}
          - {name: order-1, role: order, id: 1, host: '%2$s', port-offset: 2}
          - {name: frontend, role: frontend, id: 1, host: '%1$s', port-offset: 3}
        """
            .formatted(host, otherHost));
    StoreConfig config = StoreConfig.loadOnly(settings);
    ListenerAddresses.requireReachable(config, config.node("catalog"), LOOPBACK);
  }

  @Test
  @DisplayName("A node does not start if /etc/hosts hides it from the other hosts")
  void unreachableNodeIsRefused() {
    assertThatThrownBy(() -> check("one.example", "10.0.0.2"))
        .isInstanceOf(StartRefusedException.class)
        .hasMessageContaining("'one.example' has the address 127.0.1.1")
        .hasMessageContaining("/etc/hosts");
    assertThatCode(() -> check("one.example", "127.0.0.1")).doesNotThrowAnyException();
    assertThatCode(() -> check("localhost", "10.0.0.2")).doesNotThrowAnyException();
    assertThatCode(() -> check("127.0.1.1", "10.0.0.2")).doesNotThrowAnyException();
  }
}
