package toystore.db.log.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS to sockets that are already connected.
 *
 * <p>To end an encrypted connection at once, close the original socket and not the {@link
 * SSLSocket}. Closing the {@code SSLSocket} would wait for any thread that is blocked in a write.
 */
public final class EncryptedSockets {
  private EncryptedSockets() {}

  /**
   * Encrypts a connection that this process has opened to a host.
   *
   * @param host the host, for which the certificate of the other side must be valid
   * @param timeoutMs how long to wait for each message of the other side
   * @throws IOException if the other side has no valid certificate, or does not answer in time
   */
  public static SSLSocket toHost(
      SSLContext context, Socket socket, String host, int port, int timeoutMs) throws IOException {
    SSLSocket encrypted =
        (SSLSocket) context.getSocketFactory().createSocket(socket, host, port, true);
    SSLParameters parameters = parameters(encrypted);
    // Checks that the certificate is valid for the host (RFC 2818 section 3.1).
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    encrypted.setSSLParameters(parameters);
    return shakeHands(encrypted, timeoutMs);
  }

  /**
   * Encrypts a connection that this process has opened to a node.
   *
   * @param name the name of the node, which its certificate must contain
   * @param timeoutMs how long to wait for each message of the other side
   * @throws IOException if the other side is a different node, has no valid certificate, or does
   *     not answer in time
   */
  public static SSLSocket toNode(SSLContext context, Socket socket, String name, int timeoutMs)
      throws IOException {
    SSLSocket encrypted =
        (SSLSocket) context.getSocketFactory().createSocket(socket, name, socket.getPort(), true);
    encrypted.setSSLParameters(parameters(encrypted));
    SSLSocket connected = shakeHands(encrypted, timeoutMs);
    PeerIdentity peer = peer(connected);
    if (!peer.name().equals(name)) {
      throw new SSLPeerUnverifiedException(peer.uri() + " has answered in place of " + name);
    }
    return connected;
  }

  /**
   * Encrypts a connection that this process has accepted. The other side must have a certificate.
   *
   * @param timeoutMs how long to wait for each message of the other side
   * @throws IOException if the other side has no valid certificate, or does not answer in time
   */
  public static SSLSocket accepted(SSLContext context, Socket socket, int timeoutMs)
      throws IOException {
    SSLSocket encrypted = (SSLSocket) context.getSocketFactory().createSocket(socket, null, true);
    SSLParameters parameters = parameters(encrypted);
    parameters.setNeedClientAuth(true);
    encrypted.setSSLParameters(parameters);
    return shakeHands(encrypted, timeoutMs);
  }

  private static SSLParameters parameters(SSLSocket socket) {
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setProtocols(new String[] {ProcessCertificate.PROTOCOL});
    return parameters;
  }

  private static SSLSocket shakeHands(SSLSocket socket, int timeoutMs) throws IOException {
    socket.setSoTimeout(timeoutMs);
    socket.startHandshake();
    socket.setSoTimeout(0);
    return socket;
  }

  /**
   * Describes why a certificate was refused. Returns null if the connection failed for another
   * reason.
   */
  public static @Nullable String refusal(IOException failure) {
    if (failure instanceof SSLPeerUnverifiedException) {
      return failure.getMessage();
    }
    return failure.getCause() instanceof CertificateException cause ? cause.getMessage() : null;
  }

  /** The owner of the certificate with which the other side has identified itself. */
  public static PeerIdentity peer(SSLSocket socket) throws SSLPeerUnverifiedException {
    return PeerIdentity.of(socket.getSession());
  }
}
