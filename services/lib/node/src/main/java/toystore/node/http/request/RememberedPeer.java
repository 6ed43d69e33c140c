package toystore.node.http.request;

import io.helidon.common.LazyValue;
import io.helidon.common.socket.PeerInfo;
import java.net.SocketAddress;
import java.security.Principal;
import java.security.cert.Certificate;
import java.util.Optional;

/**
 * The client of a connection, whose certificates are looked up only for its first request. In TLS
 * 1.3, they cannot change afterwards. If a client has no certificate, each lookup throws and
 * catches an exception, and each request needs two lookups.
 */
final class RememberedPeer implements PeerInfo {
  private final PeerInfo peer;
  private final LazyValue<Optional<Certificate[]>> certificates;

  RememberedPeer(PeerInfo peer) {
    this.peer = peer;
    this.certificates = LazyValue.create(peer::tlsCertificates);
  }

  @Override
  public SocketAddress address() {
    return peer.address();
  }

  @Override
  public String host() {
    return peer.host();
  }

  @Override
  public int port() {
    return peer.port();
  }

  @Override
  public Optional<Principal> tlsPrincipal() {
    return peer.tlsPrincipal();
  }

  @Override
  public Optional<Certificate[]> tlsCertificates() {
    return certificates.get();
  }
}
