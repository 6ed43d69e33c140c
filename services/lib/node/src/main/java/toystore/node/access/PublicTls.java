package toystore.node.access;

import java.lang.System.Logger.Level;
import java.security.Provider;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.ProcessCertificate;
import toystore.internal.text.FailureText;
import toystore.node.overload.PacedEngine;

/**
 * The TLS context of a listener to which thousands of clients connect at once. It uses the native
 * TLS library Conscrypt. In a JVM that has not warmed up yet, a handshake with Conscrypt takes a
 * sixth of the time that the JDK's TLS needs. This context works only for the server side of a
 * connection.
 *
 * <p>If Conscrypt cannot be loaded, the front end logs a warning and uses the JDK's TLS. A client
 * can resume a TLS session at the same front end for at most ten minutes, regardless of the
 * lifetime that its session ticket states.
 */
final class PublicTls extends SSLContextSpi {
  private static final System.Logger LOG = System.getLogger(PublicTls.class.getName());
  private static final long SESSION_NANOS =
      TimeUnit.SECONDS.toNanos(ProcessCertificate.SESSION_SECONDS);

  private final ProcessCertificate certificate;
  private final @Nullable Provider provider;
  private final LongSupplier clock;
  private SSLContext current;
  private long createdNanos;

  /**
   * Creates the TLS context for a certificate.
   *
   * @param provider Conscrypt, or null for the JDK's TLS
   * @param clock a monotonic clock in nanoseconds
   */
  PublicTls(ProcessCertificate certificate, @Nullable Provider provider, LongSupplier clock) {
    this.certificate = certificate;
    this.provider = provider;
    this.clock = clock;
    this.current = certificate.context(_ -> true, provider);
    this.createdNanos = clock.getAsLong();
  }

  /** Returns the Conscrypt provider, or null if its native library cannot be loaded. */
  static @Nullable Provider nativeProvider() {
    try {
      return Conscrypt.newProvider();
    } catch (UnsatisfiedLinkError e) {
      LOG.log(
          Level.WARNING,
          "new connections cost several times as much, because Conscrypt cannot be loaded ({0}). It needs glibc or macOS, and a java.io.tmpdir that may hold programs",
          FailureText.reason(e));
      return null;
    }
  }

  SSLContext context() {
    return new SSLContext(this, current().getProvider(), ProcessCertificate.PROTOCOL) {};
  }

  /**
   * Returns the underlying context, and first replaces it if it is older than the lifetime of a
   * session. Conscrypt accepts a session ticket for days, even from a client whose certificate has
   * expired. A new context encrypts its session tickets with new secrets, and so rejects all
   * earlier session tickets.
   */
  private synchronized SSLContext current() {
    if (clock.getAsLong() - createdNanos >= SESSION_NANOS) {
      current = certificate.context(_ -> true, provider);
      createdNanos = clock.getAsLong();
    }
    return current;
  }

  @Override
  protected SSLEngine engineCreateSSLEngine() {
    SSLEngine engine = current().createSSLEngine();
    if (provider != null) {
      Conscrypt.setUseSessionTickets(engine, true);
    }
    return new PacedEngine(engine, PacedEngine.HANDSHAKES);
  }

  @Override
  protected SSLEngine engineCreateSSLEngine(String host, int port) {
    return engineCreateSSLEngine();
  }

  @Override
  protected void engineInit(KeyManager[] keys, TrustManager[] trusted, SecureRandom random) {
    throw new UnsupportedOperationException("the certificate of the process is used");
  }

  @Override
  protected SSLSocketFactory engineGetSocketFactory() {
    return current().getSocketFactory();
  }

  @Override
  protected SSLServerSocketFactory engineGetServerSocketFactory() {
    return current().getServerSocketFactory();
  }

  @Override
  protected SSLSessionContext engineGetServerSessionContext() {
    return current().getServerSessionContext();
  }

  @Override
  protected SSLSessionContext engineGetClientSessionContext() {
    return current().getClientSessionContext();
  }
}
