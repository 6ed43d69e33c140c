package toystore.db.log.tls;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.PeriodicTask;

/**
 * The certificate with which this process identifies itself, and the certificate authorities that
 * it trusts. The files can be replaced while the process runs. New connections then use the new
 * files, and existing connections stay open.
 */
public final class ProcessCertificate {
  private static final System.Logger LOG = System.getLogger(ProcessCertificate.class.getName());

  /** The only version of TLS that nodes speak. */
  public static final String PROTOCOL = "TLSv1.3";

  /** How long before its expiry a certificate should be renewed. */
  public static final Duration RENEWAL_TIME = Duration.ofDays(21);

  private static final long WARNING_NANOS = Duration.ofDays(1).toNanos();

  /** The shortest time between two automatic checks for changed files. */
  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * How long a TLS session can be resumed, in seconds. A resumed session does not check the
   * certificates again. With the JDK's default limit, a peer could therefore still connect for a
   * day after its certificate has expired.
   */
  public static final int SESSION_SECONDS = 600;

  /**
   * The content of the process's certificate file and of the authorities' file, as read at one
   * time.
   *
   * @param alias identifies this version, so that a handshake never combines an old certificate
   *     with a new private key
   */
  public record Version(
      String alias,
      List<FileTime> changed,
      PrivateKey key,
      List<X509Certificate> chain,
      X509ExtendedTrustManager authorities) {}

  private final Path ownFile;
  private final Path authorityFile;
  private final AtomicLong nextCheck = new AtomicLong(System.nanoTime() + CHECK_NANOS);
  private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());
  private final PeerIdentity owner;
  private volatile Version current;
  private volatile Version previous;

  /**
   * The error message of the last failed attempt to reload the files. It is kept so that the same
   * warning is not logged repeatedly.
   */
  private volatile String reason = "";

  private ProcessCertificate(Path ownFile, Path authorityFile) throws IOException {
    this.ownFile = ownFile;
    this.authorityFile = authorityFile;
    this.current = read();
    this.previous = current;
    try {
      this.owner = PeerIdentity.of(current.chain().getFirst());
    } catch (GeneralSecurityException e) {
      throw new IOException(ownFile + ": " + e.getMessage(), e);
    }
  }

  /**
   * Reads the certificate of a node, person or program.
   *
   * @param name the name of the owner
   * @throws IOException if the files are missing or invalid; the message names the file
   */
  public static ProcessCertificate open(CertificateFiles files, String name) throws IOException {
    return new ProcessCertificate(files.of(name), files.authority());
  }

  private Version read() throws IOException {
    List<FileTime> changed = CertificateFiles.changeTimes(ownFile, authorityFile);
    PemFile own = PemFile.readWithKey(ownFile);
    X509Certificate certificate = own.certificates().getFirst();
    return new Version(
        certificate.getSerialNumber().toString(16) + "-" + changed.hashCode(),
        changed,
        own.requireKey(),
        own.certificates(),
        authorities(PemFile.read(authorityFile)));
  }

  private X509ExtendedTrustManager authorities(PemFile authorities) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (X509Certificate certificate : authorities.certificates()) {
        store.setCertificateEntry("authority-" + store.size(), certificate);
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new IOException(authorityFile + " cannot be used: " + e.getMessage(), e);
    }
  }

  /** The owner of this certificate. */
  public PeerIdentity owner() {
    return owner;
  }

  /**
   * Returns whether the peer has the same role as this process. All replicas of one group have the
   * same role.
   */
  public boolean hasSameRole(PeerIdentity peer) {
    return peer.role() == owner.role();
  }

  /** The time at which the certificate expires. */
  public Instant expiry() {
    return newest().chain().getFirst().getNotAfter().toInstant();
  }

  /**
   * Returns the newest valid version of the files. At most once a second, this method first reloads
   * changed files and checks whether the certificate expires soon.
   */
  public Version newest() {
    long now = System.nanoTime();
    long check = nextCheck.get();
    if (now - check >= 0 && nextCheck.compareAndSet(check, now + CHECK_NANOS)) {
      useChangedFiles();
      warnBeforeExpiry(now);
    }
    return current;
  }

  /**
   * Starts a background task that reloads changed files and warns before the certificate expires.
   * Without this task, the process makes these checks only when a connection begins. That is too
   * rare, because the connections between the nodes of a store can last for months.
   *
   * @param interval the time between two checks
   */
  public void watch(Duration interval) {
    PeriodicTask.named("certificate").start(Thread.ofVirtual(), interval, this::newest);
  }

  private void warnBeforeExpiry(long now) {
    Instant expiry = current.chain().getFirst().getNotAfter().toInstant();
    long warning = nextWarning.get();
    if (Instant.now().plus(RENEWAL_TIME).isAfter(expiry)
        && now - warning >= 0
        && nextWarning.compareAndSet(warning, now + WARNING_NANOS)) {
      LOG.log(
          Level.WARNING,
          Instant.now().isBefore(expiry)
              ? "the certificate in {0} expires at {1}; renew it with ''toyctl certs renew''"
              : "the certificate in {0} expired at {1}, so other nodes refuse new connections of"
                  + " this one; renew it with ''toyctl certs renew''",
          ownFile,
          expiry);
    }
  }

  /**
   * Reloads the files if their modification times differ from those of the version in use. If the
   * changed files cannot be used, each later call tries them again. This is necessary because
   * correcting a file's owner or permissions does not change its modification time.
   */
  public void useChangedFiles() {
    try {
      List<FileTime> changed = CertificateFiles.changeTimes(ownFile, authorityFile);
      if (!changed.equals(current.changed())) {
        Version read = read();
        previous = current;
        current = read;
        reason = "";
        LOG.log(Level.INFO, "{0} has changed and is in use now", ownFile);
      }
    } catch (IOException e) {
      String now = String.valueOf(e.getMessage());
      if (!now.equals(reason)) {
        reason = now;
        LOG.log(Level.WARNING, "the changed certificate is not used: {0}", now);
      }
    }
  }

  /**
   * Returns the current version of the files if it has this alias, and otherwise the previous
   * version. A handshake that began just before the files were reloaded still asks for the previous
   * version.
   */
  public Version withAlias(String alias) {
    Version now = current;
    return now.alias().equals(alias) ? now : previous;
  }

  /**
   * Returns a key manager that presents the newest certificate to the other side of each
   * connection.
   */
  public KeyManager keyManager() {
    return new OwnKeyManager(this);
  }

  /**
   * Returns a trust manager that accepts a certificate if its owner belongs to the same store and
   * passes the predicate. If the connection was opened to a host, the certificate must also be
   * valid for that host.
   */
  public TrustManager trustManager(Predicate<PeerIdentity> accepted) {
    return new PeerTrustManager(this, accepted);
  }

  /**
   * Creates a TLS context for incoming and outgoing connections. The context accepts only peers
   * that pass the predicate.
   */
  public SSLContext context(Predicate<PeerIdentity> accepted) {
    return context(accepted, null);
  }

  /**
   * Creates a TLS context like {@link #context(Predicate)}, but with the given implementation of
   * TLS. If {@code provider} is null, the context uses the JDK's implementation.
   */
  public SSLContext context(Predicate<PeerIdentity> accepted, @Nullable Provider provider) {
    try {
      SSLContext context =
          provider == null
              ? SSLContext.getInstance(PROTOCOL)
              : SSLContext.getInstance(PROTOCOL, provider);
      context.init(
          new KeyManager[] {keyManager()}, new TrustManager[] {trustManager(accepted)}, null);
      context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
      context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support " + PROTOCOL, e);
    }
  }
}
