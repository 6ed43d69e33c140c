package toystore.call;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import toystore.config.ConfigException;
import toystore.config.StoreConfig;
import toystore.protocol.api.FailureText;
import toystore.tls.CertificateFiles;
import toystore.tls.ProcessCertificate;

/** Gives this process its certificate. */
public final class OwnCertificate {
  private static volatile @Nullable ProcessCertificate current;

  private OwnCertificate() {}

  /** The certificate that {@link #use} has read. */
  public static ProcessCertificate get() {
    return requireNonNull(current, "this process has no certificate");
  }

  /**
   * Reads the certificate of this process if the store encrypts its connections, and makes it the
   * default of the JVM. Every part of the process that connects to a node, also the HTTP client of
   * the JDK, then uses the certificate.
   *
   * @param name the name of the node, or {@link CertificateFiles#OPERATOR}
   * @return the certificate, or null if the store does not encrypt its connections
   * @throws ConfigException if the certificate is missing or invalid
   */
  public static @Nullable ProcessCertificate use(StoreConfig config, String name) {
    if (!config.security().encrypted()) {
      return null;
    }
    ProcessCertificate certificate;
    try {
      certificate =
          ProcessCertificate.open(
              new CertificateFiles(config.security().certificateDirectory()), name);
    } catch (IOException e) {
      throw new ConfigException(
          "the certificate of "
              + name
              + " cannot be used: "
              + FailureText.reasonWithPath(e)
              + "; 'toyctl certs issue "
              + name
              + "' creates a new one",
          e);
    }
    if (!certificate.owner().cluster().equals(config.cluster())) {
      throw new ConfigException(
          "the certificate of "
              + name
              + " belongs to the store '"
              + certificate.owner().cluster()
              + "', not to '"
              + config.cluster()
              + "'");
    }
    SSLContext.setDefault(certificate.context(peer -> true));
    current = certificate;
    return certificate;
  }
}
