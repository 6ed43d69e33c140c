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
 * The TLS certificates of a temporary store, which runs only during one command. Until this object
 * is closed, new connections of this process use the operator certificate of that store.
 */
public final class ThrowawayCertificates implements AutoCloseable {
  /**
   * How long the certificates are valid. The period is long because nodes log a warning about a
   * certificate that expires within a few weeks.
   */
  private static final Duration VALIDITY = Duration.ofDays(90);

  private final SSLContext previous;

  /**
   * Creates a certificate authority and all certificates in the certificate directory of {@code
   * config}.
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
