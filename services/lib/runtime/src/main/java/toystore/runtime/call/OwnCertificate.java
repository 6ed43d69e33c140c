package toystore.runtime.call;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.ProcessCertificate;
import toystore.internal.text.FailureText;
import toystore.settings.ConfigException;
import toystore.settings.StoreConfig;

/**
 * Loads and caches the certificates with which this process identifies itself. toyctl has one
 * certificate. A process that runs nodes has one certificate for each of its nodes.
 */
public final class OwnCertificate {
  private record Own(ProcessCertificate certificate, SSLContext context) {}

  private static final Map<String, Own> BY_NAME = new ConcurrentHashMap<>();

  private OwnCertificate() {}

  /** Returns the certificate that {@link #use} or {@link #read} has loaded for this name. */
  public static ProcessCertificate get(String name) {
    return requireNonNull(BY_NAME.get(name), "this node has no certificate").certificate();
  }

  /**
   * Returns the TLS context that presents the certificate with this name, or null if that
   * certificate has not been loaded.
   */
  public static @Nullable SSLContext context(String name) {
    Own own = BY_NAME.get(name);
    return own == null ? null : own.context();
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
    ProcessCertificate certificate = read(config, name);
    if (certificate != null) {
      SSLContext.setDefault(requireNonNull(context(name)));
    }
    return certificate;
  }

  /**
   * Reads a certificate like {@link #use}, but does not change the JVM's default. If several nodes
   * share a process, only the first node sets the default.
   */
  public static @Nullable ProcessCertificate read(StoreConfig config, String name) {
    if (!config.security().encrypted()) {
      return null;
    }
    CertificateFiles files = new CertificateFiles(config.security().certificateDirectory());
    ProcessCertificate certificate;
    try {
      certificate = ProcessCertificate.open(files, name);
    } catch (IOException e) {
      throw new ConfigException(
          "the certificate of "
              + name
              + " cannot be used: "
              + FailureText.reasonWithPath(e)
              + (Files.exists(files.authority())
                  ? "; 'toyctl certs issue " + name + "' creates a new one"
                  : "; 'toyctl certs init' creates those of a new store, and a further host gets"
                      + " its own from 'toyctl config pack'"),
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
    BY_NAME.put(name, new Own(certificate, certificate.context(peer -> true)));
    return certificate;
  }
}
