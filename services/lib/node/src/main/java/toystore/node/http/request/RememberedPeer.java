package toystore.node.http.request;

import io.helidon.common.LazyValue;
import io.helidon.common.socket.PeerInfo;
import java.net.SocketAddress;
import java.security.Principal;
import java.security.cert.Certificate;
import java.util.Optional;

/**
 * The client of a connection, with a cache of its certificates. The certificates are looked up only
 * once, because in TLS 1.3 they cannot change after the first request. The cache saves time: each
 * request needs two lookups, and for a client without a certificate, each lookup throws and catches
 * an exception.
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
