package toystore.db.log.tls;

import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The owner of a certificate. The certificate contains the owner as a URI among its subject
 * alternative names (RFC 5280 section 4.2.1.6), for example {@code
 * toystore:toy-store/order/order-1}.
 *
 * @param cluster the name of the store
 * @param name the name of the node, person or program
 */
public record PeerIdentity(String cluster, PeerRole role, String name) {
  private static final String SCHEME = "toystore:";

  /** The number that X.509 uses for a subject alternative name of the type URI. */
  private static final int URI_TYPE = 6;

  /** Returns the URI that identifies this owner in a certificate. */
  public String uri() {
    return SCHEME + cluster + "/" + role.word() + "/" + name;
  }

  /**
   * Reads the owner of a certificate.
   *
   * @throws CertificateException if the certificate contains no valid {@code toystore:} URI
   */
  public static PeerIdentity of(X509Certificate certificate) throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    for (List<?> name : names == null ? List.<List<?>>of() : names) {
      if (name.get(0).equals(URI_TYPE) && name.get(1).toString().startsWith(SCHEME)) {
        String[] parts = name.get(1).toString().substring(SCHEME.length()).split("/", -1);
        PeerRole role = parts.length == 3 ? PeerRole.of(parts[1]) : null;
        if (role != null) {
          return new PeerIdentity(parts[0], role, parts[2]);
        }
      }
    }
    throw new CertificateException("the certificate does not name a node or operator of a store");
  }

  /**
   * Reads the owner of the first certificate in a chain.
   *
   * @throws CertificateException if the chain is empty, or if the certificate contains no valid
   *     {@code toystore:} URI
   */
  public static PeerIdentity of(Certificate[] chain) throws CertificateException {
    if (chain.length > 0 && chain[0] instanceof X509Certificate certificate) {
      return of(certificate);
    }
    throw new CertificateException("the other side has sent no certificate");
  }

  /**
   * Reads the owner of the certificate with which the other side of a connection has identified
   * itself.
   *
   * @throws SSLPeerUnverifiedException if the other side has sent no certificate with a valid
   *     {@code toystore:} URI
   */
  static PeerIdentity of(SSLSession session) throws SSLPeerUnverifiedException {
    try {
      return of(session.getPeerCertificates());
    } catch (CertificateException e) {
      SSLPeerUnverifiedException unverified = new SSLPeerUnverifiedException(e.getMessage());
      unverified.initCause(e);
      throw unverified;
    }
  }
}
