package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.PeerRole;
import toystore.runtime.authority.CertificateAuthority;
import toystore.runtime.call.OwnCertificate;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * The certificates of a store that runs only during one command. Until this object is closed, new
 * connections of this process use the certificate of that store's operator.
 */
public final class ThrowawayCertificates implements AutoCloseable {
  /** Processes warn of a certificate that expires within a few weeks. */
  private static final Duration VALIDITY = Duration.ofDays(90);

  private final SSLContext previous;

  /**
   * Creates a certificate authority and all certificates in the directory that the settings name.
   */
  public ThrowawayCertificates(StoreConfig config) throws IOException, InterruptedException {
    CertificateAuthority authority =
        new CertificateAuthority(
            new CertificateFiles(config.security().certificateDirectory()), config.cluster());
    authority.create();
    for (Node node : config.nodes()) {
      PeerRole role = PeerRole.valueOf(node.role().name());
      var _ = authority.issue(role, node.name(), List.of(node.host()), VALIDITY);
    }
    var _ = authority.issue(PeerRole.OPERATOR, CertificateFiles.OPERATOR, List.of(), VALIDITY);
    try {
      this.previous = SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new IOException("this JVM cannot encrypt connections", e);
    }
    var _ = OwnCertificate.use(config, CertificateFiles.OPERATOR);
  }

  @Override
  public void close() {
    SSLContext.setDefault(previous);
  }
}
