package toystore.deploy.cli.security;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.PeerRole;
import toystore.runtime.authority.CertificateAuthority;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl certs …} */
@Command(
    name = "certs",
    description = {
      "Issues the certificates of a store.",
      "The setting security.certificates contains the directory of the certificates."
    },
    synopsisSubcommandLabel = "(init | issue | renew | replace-authority)",
    subcommands = {
      CertsCommand.InitCommand.class,
      CertsCommand.IssueCommand.class,
      CertsCommand.RenewCommand.class,
      ReplaceAuthorityCommand.class
    })
public final class CertsCommand {
  private static final String INIT = "toyctl certs init";
  private static final String REPLACE =
      "toyctl certs replace-authority   # only if no host has ca-key.pem";

  /** The option {@code --days} of the subcommands that issue certificates. */
  public static final class Validity {
    @Option(
        names = "--days",
        paramLabel = "N",
        description = "How long the certificates are valid. Default: ${DEFAULT-VALUE}.")
    private int days = 90;

    Duration duration() {
      if (days < 1 || days > 3650) {
        throw new ToyctlException(ExitCode.USAGE, "--days", "must be from 1 to 3650", null);
      }
      return Duration.ofDays(days);
    }
  }

  /**
   * Issues certificates for the store that the settings describe, and collects a row of output for
   * each certificate.
   */
  public static final class Issuer {
    private final CommandContext context;
    public final StoreConfig config;
    public final CertificateFiles files;
    public final CertificateAuthority authority;
    private final Duration validity;
    private final List<Row> issued = new ArrayList<>();

    /** The JSON output for one certificate. */
    record Row(String name, String role, String expires, String file) {}

    public Issuer(CommandContext context, Validity validity) {
      this.context = context;
      this.validity = validity.duration();
      this.config = context.settings().load();
      if (!config.security().encrypted()) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "security.certificates",
            "this setting must contain the absolute path of the directory for the certificates",
            "TOYSTORE_SECURITY_CERTIFICATES="
                + ShellWord.quoted(Path.of("certs").toAbsolutePath())
                + " "
                + INIT);
      }
      requireNoReservedName(config);
      this.files = new CertificateFiles(config.security().certificateDirectory());
      this.authority = new CertificateAuthority(files, config.cluster());
    }

    /**
     * Fails if a node has the name of the operator certificate (for toyctl) or of the monitor
     * certificate (for Prometheus). The node's certificate would overwrite that file.
     */
    private static void requireNoReservedName(StoreConfig config) {
      for (Node node : config.nodes()) {
        if (List.of(CertificateFiles.OPERATOR, CertificateFiles.MONITOR).contains(node.name())) {
          throw new ToyctlException(
              ExitCode.USAGE, node.name(), "a node with certificates cannot have this name", null);
        }
      }
    }

    public Issuer requireAuthority() {
      if (!authority.canIssue()) {
        context.settings().requireCertificatesPresent(config);
        throw new ToyctlException(
            ExitCode.USAGE,
            "certificate authority",
            "its private key " + files.authorityKey() + " is not on this host",
            authority.exists() ? REPLACE : INIT);
      }
      return this;
    }

    public void issue(Node node, List<String> otherHosts) throws IOException, InterruptedException {
      List<String> hosts = new ArrayList<>(List.of(node.host()));
      hosts.addAll(otherHosts);
      add(
          authority.issue(
              PeerRole.valueOf(node.role().name()),
              node.name(),
              new LinkedHashSet<>(hosts),
              validity));
    }

    void issue(PeerRole role, String name) throws IOException, InterruptedException {
      add(authority.issue(role, name, List.of(), validity));
    }

    void renew(String name) throws IOException, InterruptedException {
      List<String> hosts = authority.hostsOf(name);
      for (Node node : config.nodes()) {
        if (node.name().equals(name) && !hosts.contains(node.host())) {
          issue(node, hosts);
          return;
        }
      }
      add(authority.renew(name, validity));
    }

    private void add(CertificateAuthority.Issued one) {
      String name = one.owner().name();
      issued.add(
          new Row(
              name,
              one.owner().role().word(),
              LocalDate.ofInstant(one.expires(), config.zoneId()).toString(),
              files.of(name).toString()));
    }

    int report() {
      context.output().data(issued, () -> render(issued, config.zoneId()));
      return ExitCode.OK;
    }

    static String render(List<Row> rows, ZoneId zone) {
      TextTable table = new TextTable("NAME", "ROLE", "EXPIRES (" + zone + ")", "FILE");
      rows.forEach(row -> table.row(row.name(), row.role(), row.expires(), row.file()));
      return table.render();
    }
  }

  /** {@code toyctl certs init} */
  @Command(
      name = "init",
      description = {
        "Creates a certificate authority, and certificates for all nodes, toyctl and Prometheus.",
        "'toyctl config pack' gives the other hosts their files. Keep ca-key.pem safe: whoever has"
            + " this file can issue certificates."
      })
  public static final class InitCommand extends ToyctlCommand {
    @Mixin private final Validity validity = new Validity();

    @Override
    public Integer call() throws IOException, InterruptedException {
      Issuer issuer = new Issuer(context, validity);
      if (issuer.authority.exists()) {
        throw new ToyctlException(
            ExitCode.USAGE,
            issuer.files.directory().toString(),
            "the directory already contains a certificate authority; nothing was changed",
            issuer.authority.canIssue() ? "toyctl certs renew" : REPLACE);
      }
      issuer.authority.create();
      for (Node node : issuer.config.nodes()) {
        issuer.issue(node, List.of());
      }
      issuer.issue(PeerRole.OPERATOR, CertificateFiles.OPERATOR);
      issuer.issue(PeerRole.MONITOR, CertificateFiles.MONITOR);
      return issuer.report();
    }
  }

  /** {@code toyctl certs issue NAME…} */
  @Command(
      name = "issue",
      description = {
        "Issues new certificates to nodes, operators or monitoring programs.",
        "A running node uses its new certificate within seconds."
      })
  public static final class IssueCommand extends ToyctlCommand {
    @Parameters(
        paramLabel = "NAME",
        arity = "1..*",
        description =
            "Names of nodes, also of a replica that you want to add; with --role, the names"
                + " of other owners.")
    private List<String> names = List.of();

    @Option(
        names = "--role",
        paramLabel = "operator|monitor",
        description =
            "The role of owners that are not nodes. An operator may use every command. A monitor"
                + " may only read health and metrics.")
    private @Nullable String role;

    @Option(
        names = "--host",
        paramLabel = "HOST",
        description =
            "Another host name or IP address under which clients reach the node. Can be repeated.")
    private List<String> hosts = List.of();

    @Mixin private final Validity validity = new Validity();

    @Override
    public Integer call() throws IOException, InterruptedException {
      Issuer issuer = new Issuer(context, validity).requireAuthority();
      for (String name : new LinkedHashSet<>(names)) {
        PeerRole other = roleOf(name);
        if (other == null) {
          issuer.issue(node(issuer.config, name), hosts);
        } else {
          requireNoNode(issuer.config, name);
          issuer.issue(other, name);
        }
      }
      return issuer.report();
    }

    /**
     * Returns the node with this name. The name may also be that of a replica that has not been
     * added to the store yet.
     */
    private Node node(StoreConfig config, String name) {
      Node added = config.topology().newReplica(name);
      boolean listed = config.nodes().stream().anyMatch(node -> node.name().equals(name));
      return added == null || listed ? NamedNodes.one(context, config, name) : added;
    }

    /**
     * Returns the role for the certificate with this name (operator or monitor), or null if the
     * certificate is for a node.
     */
    private @Nullable PeerRole roleOf(String name) {
      if (role == null) {
        return switch (name) {
          case CertificateFiles.OPERATOR -> PeerRole.OPERATOR;
          case CertificateFiles.MONITOR -> PeerRole.MONITOR;
          default -> null;
        };
      }
      PeerRole wanted = PeerRole.of(role);
      if (wanted == null || wanted.isNode()) {
        throw new ToyctlException(
            ExitCode.USAGE, "--role", "'" + role + "' is neither operator nor monitor", null);
      }
      return wanted;
    }

    private static void requireNoNode(StoreConfig config, String name) {
      if (!name.matches("[a-z][a-z0-9-]{0,30}")) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "'" + name + "'",
            "a name has 1 to 31 lower-case letters, digits and hyphens, and begins with a letter",
            null);
      }
      if (config.nodes().stream().anyMatch(node -> node.name().equals(name))) {
        throw new ToyctlException(
            ExitCode.USAGE, name, "this name belongs to a node", "toyctl certs issue " + name);
      }
    }
  }

  /** {@code toyctl certs renew} */
  @Command(
      name = "renew",
      description = {
        "Replaces certificates before they expire. Owners and hosts remain the same, and a node that has moved also gets its new address.",
        "Running nodes use their new certificates within seconds. Copy the files to the other hosts"
            + " of the store."
      })
  public static final class RenewCommand extends ToyctlCommand {
    @Parameters(
        paramLabel = "NAME",
        arity = "0..*",
        description = "The owners. Default: all nodes, and all other owners in the directory.")
    private List<String> names = List.of();

    @Mixin private final Validity validity = new Validity();

    @Override
    public Integer call() throws IOException, InterruptedException {
      Issuer issuer = new Issuer(context, validity).requireAuthority();
      List<String> owners = issuer.files.names();
      for (String name : names.isEmpty() ? owners : new LinkedHashSet<>(names)) {
        if (!owners.contains(name)) {
          throw new ToyctlException(
              ExitCode.USAGE,
              name,
              "has no certificate; the owners are " + String.join(", ", owners),
              "toyctl certs issue " + name);
        }
        issuer.renew(name);
      }
      // Also issue certificates for nodes that have no certificate file on this host. Each host
      // receives only the files of its own nodes. So the other files are missing if this host has
      // taken over as the certificate authority from another host.
      for (Node node : issuer.config.nodes()) {
        if (names.isEmpty() && !owners.contains(node.name())) {
          issuer.issue(node, List.of());
        }
      }
      return issuer.report();
    }
  }
}
