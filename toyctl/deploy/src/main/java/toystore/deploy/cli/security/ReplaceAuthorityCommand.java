package toystore.deploy.cli.security;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.db.log.tls.CertificateFiles;
import toystore.runtime.authority.CertificateSummary;
import toystore.runtime.cluster.NodeSettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.status.StatusReader;

/** {@code toyctl certs replace-authority} */
@Command(
    name = "replace-authority",
    description = {
      "Creates a new certificate authority, after a key was lost or stolen. The store keeps running.",
      "Then copy ca.pem to all hosts and clients, renew all certificates, and use --finish."
    })
public final class ReplaceAuthorityCommand extends ToyctlCommand {
  @Option(names = "--finish", description = "Stop trusting earlier authorities.")
  private boolean finish;

  /** The JSON output. */
  record Authorities(String file, boolean finished) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    CertsCommand.Issuer issuer = new CertsCommand.Issuer(context, new CertsCommand.Validity());
    Path file = issuer.files.authority();
    if (!issuer.authority.exists()) {
      context.settings().requireCertificatesPresent(issuer.config);
      throw new ToyctlException(
          ExitCode.USAGE, file.toString(), "there is no authority to replace", "toyctl certs init");
    }
    if (finish) {
      requireRenewed(issuer.requireAuthority().files);
      issuer.authority.distrustPredecessors();
    } else {
      issuer.authority.createSuccessor();
    }
    String trusted = finish ? "only the new authority" : "a new authority beside the old one";
    output.outcome(
        new Authorities(file.toString(), finish),
        () -> file + " has " + trusted + "; now copy it to all hosts and clients");
    if (!finish) {
      output.hint("toyctl certs renew   # when all have the file");
    }
    return ExitCode.OK;
  }

  /**
   * Fails if a running node, or a certificate file on this host, still uses a certificate from an
   * earlier authority. That certificate would stop working when the earlier authorities are
   * distrusted.
   */
  private void requireRenewed(CertificateFiles files) throws IOException, InterruptedException {
    String successor = CertificateSummary.read(files.authorityKey()).issuer();
    Set<String> outdated = new TreeSet<>();
    for (String name : files.names()) {
      if (!CertificateSummary.read(files.of(name)).issuer().equals(successor)) {
        outdated.add(name);
      }
    }
    StoreConfig config = context.settings().load(OWN_PORTS);
    Map<Node, NodeSettings> running =
        new StatusReader(config, context.dataDirectory()).inspect(List.of(), List.of()).running();
    for (Node node : config.nodes()) {
      NodeSettings settings = running.get(node);
      CertificateSummary presented = settings == null ? null : settings.certificate();
      if (presented == null) {
        output.warn(node.name() + " does not answer; make sure that it has its new file");
      } else if (!presented.issuer().equals(successor)) {
        outdated.add(node.name());
      }
    }
    if (!outdated.isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "nothing was changed",
          "these still use an earlier authority: " + String.join(", ", outdated),
          "toyctl certs renew   # and copy the files to their hosts");
    }
  }
}
