package toystore.db.log.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Decides which TLS peers this process trusts. A peer's certificate must be issued by a certificate
 * authority of the store. Its owner must belong to the same store, and must pass the given
 * predicate. The owner of a server's certificate must also be a node.
 */
final class PeerTrustManager extends X509ExtendedTrustManager {
  private final ProcessCertificate own;
  private final Predicate<PeerIdentity> accepted;

  PeerTrustManager(ProcessCertificate own, Predicate<PeerIdentity> accepted) {
    this.own = own;
    this.accepted = accepted;
  }

  private X509ExtendedTrustManager authorities() {
    return own.newest().authorities();
  }

  private void checkOwner(X509Certificate[] chain) throws CertificateException {
    PeerIdentity peer = PeerIdentity.of(chain);
    if (!peer.cluster().equals(own.owner().cluster())) {
      throw new CertificateException("the certificate belongs to another store: " + peer.uri());
    }
    if (!accepted.test(peer)) {
      throw new CertificateException(peer.uri() + " is not permitted here");
    }
  }

  private void checkServer(X509Certificate[] chain) throws CertificateException {
    checkOwner(chain);
    if (!PeerIdentity.of(chain).role().isNode()) {
      throw new CertificateException("the certificate does not belong to a node");
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities().checkClientTrusted(chain, type);
    checkOwner(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    authorities().checkClientTrusted(chain, type, socket);
    checkOwner(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    authorities().checkClientTrusted(chain, type, engine);
    checkOwner(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities().checkServerTrusted(chain, type);
    checkServer(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    authorities().checkServerTrusted(chain, type, socket);
    checkServer(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    authorities().checkServerTrusted(chain, type, engine);
    checkServer(chain);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities().getAcceptedIssuers();
  }
}
