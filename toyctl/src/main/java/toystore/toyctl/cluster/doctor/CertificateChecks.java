package toystore.toyctl.cluster.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.PemFile;
import toystore.db.log.tls.ProcessCertificate;
import toystore.internal.text.FailureText;
import toystore.runtime.authority.CertificateSummary;
import toystore.runtime.cluster.NodeSettings;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.process.NodePorts;

/** Finds TLS certificates that are unreadable, untrusted, expired, or about to expire. */
public final class CertificateChecks {
  private final CertificateFiles files;
  private final List<Finding> findings = new ArrayList<>();

  private CertificateChecks(StoreConfig config) {
    this.files = new CertificateFiles(config.security().certificateDirectory());
  }

  /**
   * Returns the problem with toyctl's own certificate, which makes every node refuse toyctl's
   * connections. Returns empty if the certificate is valid or the store does not use TLS.
   */
  public static Optional<String> ownProblem(StoreConfig config) {
    CertificateChecks checks = new CertificateChecks(config);
    if (config.security().encrypted()) {
      checks.checkFile(CertificateFiles.OPERATOR);
    }
    return checks.findings.stream()
        .filter(finding -> finding.result() == Finding.Result.PROBLEM)
        .map(Finding::details)
        .findFirst();
  }

  /**
   * Checks the certificates that running nodes present. Also checks the certificate files of
   * toyctl, of the monitoring, and of the nodes of this host that have not answered.
   *
   * @param probes the result of a status request to each node
   * @param running the settings that the running nodes have reported, including their certificates
   * @return only warnings and problems
   */
  public static List<Finding> run(
      StoreConfig config, Map<Node, ProbeResult> probes, Map<Node, NodeSettings> running)
      throws InterruptedException {
    if (!config.security().encrypted()) {
      return List.of();
    }
    CertificateChecks checks = new CertificateChecks(config);
    checks.checkFile(CertificateFiles.OPERATOR);
    if (Files.exists(checks.files.of(CertificateFiles.MONITOR))) {
      checks.checkFile(CertificateFiles.MONITOR);
    }
    List<Node> local = NodePorts.local(config.nodes());
    for (Node node : config.nodes()) {
      if (running.get(node) instanceof NodeSettings(_, var presented) && presented != null) {
        checks.checkExpiry(node.name(), presented);
      } else if (probes.get(node) instanceof ProbeResult.Silent silent && silent.untrusted()) {
        checks.add(Finding.Result.PROBLEM, node.name() + ": " + silent.why());
      } else if (local.contains(node)) {
        checks.checkFile(node.name());
      }
    }
    return checks.findings;
  }

  private void checkFile(String name) {
    try {
      List<X509Certificate> chain = PemFile.read(files.of(name)).certificates();
      if (PemFile.read(files.authority()).certificates().stream()
          .map(X509Certificate::getSubjectX500Principal)
          .noneMatch(chain.getLast().getIssuerX500Principal()::equals)) {
        add(
            Finding.Result.PROBLEM,
            "the certificate of " + name + " is not from an authority in " + files.authority());
      }
      checkExpiry(name, CertificateSummary.of(chain.getFirst()));
    } catch (IOException e) {
      add(Finding.Result.PROBLEM, FailureText.reasonWithPath(e));
    }
  }

  private void checkExpiry(String name, CertificateSummary certificate) {
    Instant expiry = Instant.ofEpochMilli(certificate.expiryMs());
    if (expiry.isBefore(Instant.now())) {
      add(Finding.Result.PROBLEM, "the certificate of " + name + " expired at " + expiry);
    } else if (expiry.isBefore(Instant.now().plus(ProcessCertificate.RENEWAL_TIME))) {
      add(Finding.Result.WARNING, "the certificate of " + name + " expires at " + expiry);
    }
  }

  private void add(Finding.Result result, String details) {
    findings.add(new Finding("certificates", result, details));
  }
}
