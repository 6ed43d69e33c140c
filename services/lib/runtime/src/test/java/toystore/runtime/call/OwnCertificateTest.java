package toystore.runtime.call;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.PeerRole;
import toystore.runtime.authority.CertificateAuthority;
import toystore.settings.StoreConfig;

@Tag("slow")
class OwnCertificateTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName("Without an authority, the error says what a new store and a further host need")
  void missingCertificatesAreExplained() throws Exception {
    StoreConfig config = withCertificates();

    assertThatThrownBy(() -> OwnCertificate.read(config, "order-1"))
        .hasMessageContainingAll("order-1", "toyctl certs init", "toyctl config pack");
  }

  private StoreConfig withCertificates() throws IOException {
    String settings = "security: {certificates: '" + directory + "'}";
    return StoreConfig.loadOnly(Files.writeString(directory.resolve("store.yaml"), settings));
  }

  @Test
  @Timeout(300)
  @DisplayName("Two nodes of one process each present their own certificate")
  void eachNodePresentsItsOwn() throws Exception {
    CertificateAuthority authority =
        new CertificateAuthority(new CertificateFiles(directory), "toy-store");
    authority.create();
    authority.issue(PeerRole.ORDER, "order-1", List.of("127.0.0.1"), Duration.ofDays(90));
    authority.issue(PeerRole.CATALOG, "catalog", List.of("127.0.0.1"), Duration.ofDays(90));
    StoreConfig config = withCertificates();
    assertThat(OwnCertificate.read(config, "order-1")).isNotNull();
    assertThat(OwnCertificate.read(config, "catalog")).isNotNull();

    try (ServerSocket server =
            requireNonNull(OwnCertificate.context("catalog"))
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SocketNodeCaller caller = new SocketNodeCaller(MINUTE, OwnCertificate.context("order-1"))) {
      var _ = caller.call("https://127.0.0.1:" + server.getLocalPort() + "/status", null, MINUTE);
      try (SSLSocket accepted = (SSLSocket) server.accept()) {
        accepted.setNeedClientAuth(true);
        accepted.startHandshake();

        assertThat(accepted.getSession().getPeerPrincipal().getName()).contains("order-1");
        assertThat(accepted.getSession().getLocalPrincipal().getName()).contains("catalog");
      }
    }
  }
}
