package toystore.client;

import java.io.IOException;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.Credentials;
import toystore.protocol.api.UnsendableTextException;

/**
 * The TLS settings and the access token with which a client connects to a store whose front ends
 * use HTTPS.
 */
public final class StoreAccess {
  private final Credentials credentials;

  /**
   * Reads the certificate of the store's certificate authority, with which the client verifies the
   * front ends.
   *
   * @param authority the file {@code ca.pem} of the store
   * @param token the secret that {@code toyctl token create} has printed, or null if the store
   *     permits the requests of this client without a token. White space at its ends is ignored
   * @throws IOException if the file cannot be read or contains no certificate
   * @throws UnsendableTextException if an HTTP header cannot carry the token unchanged
   */
  public StoreAccess(Path authority, @Nullable String token) throws IOException {
    this.credentials = new Credentials(authority, token);
  }

  /**
   * Uses the program's own {@link SSLContext}, which determines the certificates that the client
   * trusts and the client certificate that it presents. The client still verifies the host name of
   * each front end.
   *
   * @param token as for {@link #StoreAccess(Path, String)}
   * @throws UnsendableTextException if an HTTP header cannot carry the token unchanged
   */
  public StoreAccess(SSLContext tls, @Nullable String token) {
    this.credentials = new Credentials(tls, token);
  }

  Credentials credentials() {
    return credentials;
  }
}
