package toystore.node.access;

import static java.util.Objects.requireNonNull;

import io.helidon.common.tls.Tls;
import io.helidon.common.tls.TlsClientAuth;
import java.net.InetAddress;
import toystore.db.log.tls.ProcessCertificate;
import toystore.runtime.call.OwnCertificate;
import toystore.settings.ConfigException;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/** The encryption of a node's listeners. */
public final class ListenerEncryption {
  private ListenerEncryption() {}

  /**
   * Refuses a node that would listen without encryption at an address that other computers can
   * reach.
   *
   * @param address the address of the node
   */
  public static void require(StoreConfig config, Topology.Node node, InetAddress address) {
    if (!config.security().encrypted() && !address.isLoopbackAddress()) {
      throw new ConfigException(
          node.name()
              + " listens on "
              + node.host()
              + ", which other computers can reach, so the store needs certificates: set"
              + " security.certificates to the absolute path of a directory, then run 'toyctl certs"
              + " init'");
    }
  }

  /**
   * Returns the TLS settings of a listener.
   *
   * @param openToClients whether also clients without a certificate may connect; they then need an
   *     access token for most requests
   */
  public static Tls of(StoreConfig config, Topology.Node node, boolean openToClients) {
    if (!config.security().encrypted()) {
      return Tls.builder().enabled(false).build();
    }
    return Tls.builder()
        .sslContext(
            openToClients
                ? new PublicTls(
                        OwnCertificate.get(node.name()),
                        PublicTls.nativeProvider(),
                        System::nanoTime)
                    .context()
                : requireNonNull(OwnCertificate.context(node.name())))
        .addEnabledProtocol(ProcessCertificate.PROTOCOL)
        .clientAuth(openToClients ? TlsClientAuth.OPTIONAL : TlsClientAuth.REQUIRED)
        .build();
  }
}
