package toystore.client;

import java.io.IOException;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.Credentials;
import toystore.protocol.api.UnsendableTextException;

/** What a client needs to use a store whose front ends have certificates. */
public final class StoreAccess {
  private final Credentials credentials;

  /**
   * Reads the certificate with which the client recognizes the front ends of the store.
   *
   * @param authority the file {@code ca.pem} of the store
   * @param token the secret that {@code toyctl token create} has printed, or null if the store
   *     permits the requests of this client without a token. White space at its ends is ignored
   * @throws IOException if the file cannot be read or contains no certificate
   * @throws UnsendableTextException if the token would arrive changed
   */
  public StoreAccess(Path authority, @Nullable String token) throws IOException {
    this.credentials = new Credentials(authority, token);
  }

  /**
   * Connects with the program's own context, which decides whom the client trusts, and which
   * certificate it shows. The client still checks the name of each front end's host.
   *
   * @param token as for {@link #StoreAccess(Path, String)}
   * @throws UnsendableTextException if the token would arrive changed
   */
  public StoreAccess(SSLContext tls, @Nullable String token) {
    this.credentials = new Credentials(tls, token);
  }

  Credentials credentials() {
    return credentials;
  }
}
