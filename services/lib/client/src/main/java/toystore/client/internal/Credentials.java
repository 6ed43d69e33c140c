package toystore.client.internal;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The certificate that a client trusts, and the token that it sends. */
public final class Credentials {
  private final SSLContext tls;
  private final @Nullable String token;

  public Credentials(Path authority, @Nullable String token) throws IOException {
    this.token = checked(token);
    this.tls = trusting(authority);
  }

  public Credentials(SSLContext tls, @Nullable String token) {
    this.tls = requireNonNull(tls, "tls");
    this.token = checked(token);
  }

  private static @Nullable String checked(@Nullable String token) {
    return token == null ? null : HeaderText.exact("an access token", token.strip());
  }

  private static SSLContext trusting(Path authority) throws IOException {
    try (InputStream in = Files.newInputStream(authority)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
      }
      if (trusted.size() == 0) {
        throw new IOException(authority + " contains no certificate");
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(trusted);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(null, factory.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(authority + " is not a valid certificate file", e);
    }
  }

  SSLContext tls() {
    return tls;
  }

  /** Returns the value of the Authorization header, or null if the client has no token. */
  public @Nullable String authorization() {
    return token == null ? null : "Bearer " + token;
  }
}
