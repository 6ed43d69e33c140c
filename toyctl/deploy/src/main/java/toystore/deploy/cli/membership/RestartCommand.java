package toystore.deploy.cli.membership;

import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.deploy.change.RollingRestart;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.ReleaseCheck;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.InterruptedStart;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cli.run.StartCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.NodePorts;
import toystore.toyctl.cluster.process.ReadyNode;

/** {@code toyctl restart NODE…} and {@code toyctl restart --rolling} */
@Command(
    name = "restart",
    description = {
      "Restarts nodes one after the other.",
      "With --rolling, the store stays in use: another replica leads before a leader stops, and"
          + " each node catches up before the next one stops. If a node does not come back, the"
          + " command stops, and the other nodes continue to run."
    })
public final class RestartCommand extends ToyctlCommand {
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

  @Parameters(
      arity = "0..*",
      paramLabel = "NODE",
      completionCandidates = NodeNameCandidates.class,
      description = "Name of a node, such as order-3.")
  private List<String> nodes = List.of();

  @Option(
      names = "--rolling",
      description =
          "Restart all nodes of this host, or the given ones, while clients use the store.")
  private boolean rolling;

  @Mixin private final WaitOption wait = new WaitOption("each node is ready", 60);

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (nodes.isEmpty() && !rolling) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "restart",
          "name the nodes, or restart all nodes with --rolling",
          "toyctl restart --rolling");
    }
    StoreConfig config = context.settings().load(STARTABLE);
    List<Node> wanted =
        nodes.isEmpty()
            ? NodePorts.local(config.nodes())
            : NamedNodes.local(context, config, nodes);
    refuseOlderNodes(config);
    Cluster cluster = context.clients().cluster(config);
    List<ReadyNode> ready;
    context.interruption().interruptThisThread();
    try {
      ready =
          rolling
              ? new RollingRestart(
                      config, context.clients().nodes(config), cluster, output::progress)
                  .run(wanted, context.timeout(), wait.limit())
              : restart(cluster, wanted);
    } catch (InterruptedException e) {
      throw InterruptedStart.error(cluster, wanted, e);
    }
    StartCommand.Nodes started = new StartCommand.Nodes(ready);
    // A rolling restart has already printed a line for each node.
    String names = ready.stream().map(ReadyNode::node).collect(Collectors.joining(", "));
    output.outcome(started, () -> rolling ? "restarted " + names : started.text());
    return ExitCode.OK;
  }

  /**
   * Fails if any running node has a release that is too old to work together with this one. The
   * first restarted node would otherwise refuse to start, and stay down.
   */
  private static void refuseOlderNodes(StoreConfig config) throws InterruptedException {
    try (var caller = new SocketNodeCaller(RELEASE_TIMEOUT)) {
      String obstacle = new ReleaseCheck(config, caller).obstacle(config.nodes(), RELEASE_TIMEOUT);
      if (obstacle != null) {
        throw new ToyctlException(
            ExitCode.FAILED, "no node was stopped", obstacle + ". " + ReleaseCheck.STEPS, null);
      }
    }
  }

  private List<ReadyNode> restart(Cluster cluster, List<Node> wanted)
      throws IOException, InterruptedException {
    List<ReadyNode> ready = new ArrayList<>();
    for (List<Node> unit : cluster.restartSets(wanted)) {
      ready.addAll(cluster.restart(unit, context.timeout(), wait.limit(), output::progress));
    }
    return ready;
  }
}
