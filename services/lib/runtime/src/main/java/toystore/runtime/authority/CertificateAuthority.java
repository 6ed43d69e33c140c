package toystore.runtime.authority;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.PeerIdentity;
import toystore.db.log.tls.PeerRole;
import toystore.db.log.tls.PemFile;

/**
 * The private certificate authority of a store. It issues certificates to nodes, operators and
 * monitoring programs. The nodes accept no certificate from another issuer.
 *
 * <p>A certificate contains the name and the role of its owner. Nodes check the role, so that a
 * front end, for example, cannot write to the Raft log of the order replicas.
 *
 * <p>This class runs the JDK's {@code keytool} to issue certificates. It does not use the library
 * Bouncy Castle, whose large signed jars would delay the start of every command. Certificates are
 * stored as PEM files, which Prometheus and curl can read too.
 */
public final class CertificateAuthority {
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);

  /** The X.509 type codes of a subject alternative name: 2 for a host name, 7 for an IP address. */
  private static final int DNS_TYPE = 2;

  private static final int IP_TYPE = 7;

  /** How far a new certificate is backdated, so that a host whose clock is behind accepts it. */
  private static final Duration BACKDATING = Duration.ofHours(1);

  private final CertificateFiles files;
  private final String cluster;
  private final Clock clock;

  /** The owner and the expiry time of a certificate that was just issued. */
  public record Issued(PeerIdentity owner, Instant expires) {}

  /**
   * Creates an instance for the authority in the given files. The files need not exist yet.
   *
   * @param cluster the name of the store
   */
  public CertificateAuthority(CertificateFiles files, String cluster) {
    this(files, cluster, Clock.systemUTC());
  }

  /** Creates an instance that takes the validity dates of its certificates from the given clock. */
  public CertificateAuthority(CertificateFiles files, String cluster, Clock clock) {
    this.clock = clock;
    this.files = files;
    this.cluster = cluster;
  }

  /** Returns whether the certificate file of the authority exists. */
  public boolean exists() {
    return Files.exists(files.authority());
  }

  /** Returns whether this computer has the private key of the authority. */
  public boolean canIssue() {
    return Files.exists(files.authorityKey());
  }

  /**
   * Creates the authority: its private key, and its certificate, which all nodes need.
   *
   * @throws IOException if the authority exists, or if the files cannot be written
   */
  public void create() throws IOException, InterruptedException {
    Files.createDirectories(
        files.directory(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    try (ChangeLock _ = ChangeLock.of(files.directory());
        KeytoolProcess keytool = new KeytoolProcess()) {
      if (exists() || canIssue()) {
        throw new IOException(files.directory() + " already contains a certificate authority");
      }
      PemFile authority = newAuthority(keytool, "authority");
      authority.write(files.authorityKey());
      new PemFile(null, authority.certificates()).write(files.authority());
    }
  }

  private PemFile newAuthority(KeytoolProcess keytool, String name)
      throws IOException, InterruptedException {
    return keytool.create(
        arguments(name, AUTHORITY_VALIDITY, "bc:c=ca:true,pathlen:0", "ku:c=keyCertSign"));
  }

  /**
   * Replaces the authority with a new authority, which issues all further certificates. This does
   * not need the private key of the old authority. Earlier authorities remain trusted until {@link
   * #distrustPredecessors} is called.
   */
  public void createSuccessor() throws IOException, InterruptedException {
    try (ChangeLock _ = ChangeLock.of(files.directory());
        KeytoolProcess keytool = new KeytoolProcess()) {
      // Each authority gets a unique name, so that the issuer field of a certificate shows which
      // authority has signed it.
      PemFile successor = newAuthority(keytool, "authority-" + clock.millis());
      List<X509Certificate> trusted = new ArrayList<>(successor.certificates());
      trusted.addAll(PemFile.read(files.authority()).certificates());
      // Write the trusted certificates first and the private key last. Otherwise a crash in between
      // would leave a private key that signs certificates that nobody trusts.
      new PemFile(null, trusted).write(files.authority());
      successor.write(files.authorityKey());
    }
  }

  /**
   * Removes all earlier authorities from the file of trusted authorities. Only the current
   * authority remains.
   */
  public void distrustPredecessors() throws IOException {
    try (ChangeLock _ = ChangeLock.of(files.directory())) {
      new PemFile(null, PemFile.read(files.authorityKey()).certificates()).write(files.authority());
    }
  }

  /**
   * Issues an operator certificate with a new private key, for use by toyctl on another host.
   * Returns both without writing a file.
   */
  public PemFile issueOperator(Duration validity) throws IOException, InterruptedException {
    return sign(
        new PeerIdentity(cluster, PeerRole.OPERATOR, CertificateFiles.OPERATOR),
        List.of(),
        validity);
  }

  /**
   * Issues a certificate with a new private key, and writes both to the owner's file. This replaces
   * any earlier certificate of the same owner.
   *
   * @param hosts the host names and IP addresses for which the certificate of a node is valid
   * @throws IOException if the files cannot be read or written, or if the name is reserved for the
   *     files of the authority
   */
  public Issued issue(PeerRole role, String name, Collection<String> hosts, Duration validity)
      throws IOException, InterruptedException {
    try (ChangeLock _ = ChangeLock.of(files.directory())) {
      return replace(role, name, hosts, validity);
    }
  }

  private Issued replace(PeerRole role, String name, Collection<String> hosts, Duration validity)
      throws IOException, InterruptedException {
    if (List.of(files.authority(), files.authorityKey()).contains(files.of(name))) {
      throw new IOException("the name " + name + " is reserved for the certificate authority");
    }
    PeerIdentity owner = new PeerIdentity(cluster, role, name);
    PemFile issued = sign(owner, hosts, validity);
    issued.write(files.of(name));
    return new Issued(owner, issued.certificates().getFirst().getNotAfter().toInstant());
  }

  private PemFile sign(PeerIdentity owner, Collection<String> hosts, Duration validity)
      throws IOException, InterruptedException {
    try (KeytoolProcess keytool = new KeytoolProcess()) {
      return keytool.create(
          arguments(
              owner.name(),
              validity,
              "san=" + names(owner, hosts),
              "ku:c=digitalSignature",
              owner.role().isNode() ? "eku=serverAuth,clientAuth" : "eku=clientAuth"),
          PemFile.readWithKey(files.authorityKey()));
    }
  }

  /**
   * Replaces a certificate with a new one that has a new private key, but the same owner and hosts.
   */
  public Issued renew(String name, Duration validity) throws IOException, InterruptedException {
    try (ChangeLock _ = ChangeLock.of(files.directory())) {
      X509Certificate old = PemFile.read(files.of(name)).certificates().getFirst();
      PeerIdentity owner = PeerIdentity.of(old);
      return replace(owner.role(), owner.name(), hosts(old), validity);
    } catch (CertificateException e) {
      throw new IOException(files.of(name) + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the host names and IP addresses in the certificate of the named owner, or an empty list
   * if the owner has no certificate.
   */
  public List<String> hostsOf(String name) throws IOException {
    Path file = files.of(name);
    try {
      return Files.exists(file) ? hosts(PemFile.read(file).certificates().getFirst()) : List.of();
    } catch (CertificateException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  private static List<String> hosts(X509Certificate certificate) throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null
        ? List.of()
        : names.stream()
            .filter(name -> name.get(0).equals(DNS_TYPE) || name.get(0).equals(IP_TYPE))
            .map(name -> name.get(1).toString())
            .toList();
  }

  /** Formats the subject alternative names of a certificate as keytool expects them. */
  private static String names(PeerIdentity owner, Collection<String> hosts) {
    List<String> names = new ArrayList<>();
    names.add("uri:" + owner.uri());
    for (String host : hosts) {
      boolean address = host.contains(":") || host.matches("[0-9.]+");
      names.add((address ? "ip:" : "dns:") + host);
    }
    return String.join(",", names);
  }

  private List<String> arguments(String name, Duration validity, String... extensions) {
    // Pass the start date as an offset from now, because keytool would interpret an absolute time
    // in its own time zone.
    long begin = Duration.between(Instant.now(), clock.instant()).minus(BACKDATING).toSeconds();
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-dname",
                "CN=" + name + ", O=" + cluster,
                "-startdate",
                (begin < 0 ? "" : "+") + begin + "S",
                "-validity",
                Long.toString(validity.toDays())));
    for (String extension : extensions) {
      arguments.addAll(List.of("-ext", extension));
    }
    return arguments;
  }
}
