package toystore.toyctl.cli.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.ApiHttpClient;
import toystore.client.Deadline;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.tls.CertificateAuthority;
import toystore.tls.CertificateFiles;
import toystore.tls.PeerRole;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.SecondsConverter;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.change.HostReplacement;
import toystore.toyctl.cluster.change.NodeChangesClient;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl member replace OLD NEW} */
@Command(
    name = "replace",
    description = {
      "Replaces a running or lost host by this one, while clients use the store.",
      "Run it on the new host. Each node of the old host gets a successor with a new name and the"
          + " same ports, and then stops. The other hosts need no command and no new settings, but"
          + " their replicas must be ready."
    })
public final class ReplaceHostCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(
      index = "0",
      paramLabel = "OLD",
      description = "The old host, as 'toyctl member list' names it.")
  private String oldHost = "";

  @Parameters(index = "1", paramLabel = "NEW", description = "The address or name of the new host.")
  private String newHost = "";

  @Option(
      names = "--prepare",
      description =
          "Only issue the certificates of the new nodes. Run this first, on the host that has the"
              + " key of the certificate authority.")
  private boolean prepare;

  @Option(
      names = "--wait-timeout",
      paramLabel = "SECONDS",
      converter = SecondsConverter.class,
      description = "How long to wait until all new nodes are ready (default: 600).")
  private Duration waitTimeout = Duration.ofMinutes(10);

  public ReplaceHostCommand(CommandContext context) {
    this.context = context;
  }

  /** The JSON output. */
  record NewHost(String host, List<String> nodes) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    StoreConfig known = context.supervisorConfig();
    context.interruption().interruptThisThread();
    try (ApiHttpClient http = new ApiHttpClient()) {
      NodeClient client = new NodeClient(http, known);
      StoreConfig config = new NodeChangesClient(known, client).fetch();
      HostReplacement replacement =
          new HostReplacement(
              config,
              bare(oldHost),
              bare(newHost),
              context.dataDirectory(),
              client,
              changed -> context.cluster(changed, http),
              context.output()::progress);
      List<Node> nodes = replacement.newNodes();
      NewHost host = new NewHost(newHost, nodes.stream().map(Node::name).toList());
      String names = String.join(", ", host.nodes());
      if (!prepare && !NodePorts.isLocal(nodes.getFirst())) {
        throw new ToyctlException(
            ExitCode.USAGE,
            newHost,
            "this is not the address of this host",
            command() + "   # on the new host");
      }
      if (config.security().encrypted()) {
        provideCertificates(config, nodes);
      }
      if (prepare) {
        context.output().outcome(host, () -> "prepared " + names);
      } else {
        replacement.run(Deadline.in(waitTimeout));
        context
            .output()
            .outcome(host, () -> newHost + " has replaced " + oldHost + ", and runs " + names);
      }
    } catch (InterruptedException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "interrupted",
          "the replacement may be incomplete; run the same command again",
          command(),
          e);
    }
    return ExitCode.OK;
  }

  /** Removes the brackets of an IPv6 address. */
  private static String bare(String host) {
    return host.replaceFirst("^\\[(.*)]$", "$1");
  }

  private String command() {
    return "toyctl member replace " + ShellWord.quoted(oldHost) + " " + ShellWord.quoted(newHost);
  }

  private void provideCertificates(StoreConfig config, List<Node> nodes)
      throws IOException, InterruptedException {
    CertificateFiles files = new CertificateFiles(config.security().certificateDirectory());
    CertificateAuthority authority = new CertificateAuthority(files, config.cluster());
    for (Node node : nodes) {
      if (prepare || !Files.exists(files.of(node.name()))) {
        if (!authority.canIssue()) {
          throw new ToyctlException(
              ExitCode.USAGE,
              node.name(),
              "the node needs a certificate, and this host cannot issue one",
              command() + " --prepare   # on the host with ca-key.pem");
        }
        var _ =
            authority.issue(
                PeerRole.valueOf(node.role().name()),
                node.name(),
                List.of(node.host()),
                Duration.ofDays(90));
      }
    }
  }
}
