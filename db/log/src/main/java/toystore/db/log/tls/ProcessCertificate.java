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
 * The certificate with which this process identifies itself, and the authorities that it trusts.
 * The files can be replaced while the process runs: connections that begin afterwards use the new
 * files. Connections that exist continue.
 */
public final class ProcessCertificate {
  private static final System.Logger LOG = System.getLogger(ProcessCertificate.class.getName());

  /** The only version of TLS that nodes speak. */
  public static final String PROTOCOL = "TLSv1.3";

  /** How long before its end a certificate should be renewed. */
  public static final Duration RENEWAL_TIME = Duration.ofDays(21);

  private static final long WARNING_NANOS = Duration.ofDays(1).toNanos();

  /** How often a process looks for changed files, at most. */
  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * How long the two sides of a connection may skip the exchange of certificates when they connect
   * again. A peer whose certificate has expired could otherwise connect for a day.
   */
  public static final int SESSION_SECONDS = 600;

  /**
   * One state of the files.
   *
   * @param alias identifies this state, so that a connection never combines an old certificate with
   *     a new key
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

  /** Why the files could last not be used, so that the log does not repeat the reason. */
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

  /** Whether another node has the same role, as all members of a group of replicas have. */
  public boolean hasSameRole(PeerIdentity peer) {
    return peer.role() == owner.role();
  }

  /** The time at which the certificate expires. */
  public Instant expiry() {
    return newest().chain().getFirst().getNotAfter().toInstant();
  }

  /** The files as they are now, if they are valid, and otherwise as they were last. */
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
   * Looks for changed files from time to time, and warns before the certificate expires. Without
   * this method, a process notices both only when a connection begins. The connections between the
   * nodes of a store can last for months.
   *
   * @param interval the time between two looks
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
   * Reads the files again if they have changed. Files that could not be used are read again at each
   * check, because a new owner or new permissions do not change the modification time.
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

  /** The state of the files with this alias. */
  public Version withAlias(String alias) {
    Version now = current;
    return now.alias().equals(alias) ? now : previous;
  }

  /** Presents the certificate to the other side of each connection. */
  public KeyManager keyManager() {
    return new OwnKeyManager(this);
  }

  /**
   * Accepts certificates of the same store whose owner the predicate accepts. If the connection was
   * opened to a host, the certificate must be valid for this host.
   */
  public TrustManager trustManager(Predicate<PeerIdentity> accepted) {
    return new PeerTrustManager(this, accepted);
  }

  /** Creates a context for connections to and from the owners that the predicate accepts. */
  public SSLContext context(Predicate<PeerIdentity> accepted) {
    return context(accepted, null);
  }

  /** Like the other method, with this implementation of TLS; null stands for that of the JDK. */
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
