package toystore.deploy.cli.membership;

import static toystore.toyctl.cli.context.SettingsCheck.RECORDED_REPLICAS;
import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Function;
import toystore.db.log.tls.CertificateFiles;
import toystore.deploy.change.HostReplacement;
import toystore.deploy.change.NodeChangesClient;
import toystore.deploy.change.ReplacementPlan;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodePorts;

/**
 * Adds this host to a running store, for {@code member join} and {@code member replace}.
 *
 * @param command the user's command line, which error messages suggest running again
 * @param pack the {@code toyctl config pack} command line that creates the files for this host,
 *     which an error message suggests if a certificate is missing
 */
record HostAddition(CommandContext context, String host, String command, String pack) {
  /** The JSON output. */
  record NewHost(String host, List<String> nodes) {
    String text() {
      return host + " runs " + String.join(", ", nodes);
    }
  }

  /**
   * Plans the change, starts the new nodes on this host, and returns their names.
   *
   * @param planner creates the plan. It receives the settings, updated with all additions and
   *     removals of nodes that the store has recorded
   */
  NewHost run(Function<StoreConfig, ReplacementPlan> planner, WaitOption wait)
      throws IOException, InterruptedException {
    StoreConfig known = context.settings().load(STARTABLE, RECORDED_REPLICAS);
    context.interruption().interruptThisThread();
    try {
      NodeClient client = context.clients().nodes(known);
      StoreConfig config = new NodeChangesClient(known, client).fetch();
      ReplacementPlan plan = planner.apply(config);
      plan.newNodes().forEach(node -> requireStartable(config, node));
      new HostReplacement(
              config,
              plan,
              context.dataDirectory(),
              client,
              context.clients()::cluster,
              context.output()::progress)
          .run(wait.deadline());
      return new NewHost(host, plan.newNodes().stream().map(Node::name).toList());
    } catch (InterruptedException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "interrupted",
          "the change of the hosts may be incomplete; run the same command again",
          command,
          e);
    }
  }

  private void requireStartable(StoreConfig config, Node node) {
    if (!NodePorts.isLocal(node)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          host,
          "this is not the address of this host",
          command + "   # on the new host");
    }
    if (config.security().encrypted()
        && !Files.exists(
            new CertificateFiles(config.security().certificateDirectory()).of(node.name()))) {
      throw new ToyctlException(
          ExitCode.USAGE,
          node.name(),
          "this host has no certificate for the node",
          pack + "   # on the host with ca-key.pem");
    }
  }
}
