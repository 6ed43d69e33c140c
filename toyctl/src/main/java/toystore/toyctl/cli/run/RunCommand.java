package toystore.toyctl.cli.run;

import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.logs.LogLine;
import toystore.toyctl.cluster.logs.MergedLog;
import toystore.toyctl.cluster.process.AttachedNode;
import toystore.toyctl.cluster.process.Cluster;

/** {@code toyctl run NODE} */
@Command(
    name = "run",
    description = {
      "Runs one node in this terminal and prints its log, until you press Ctrl-C.",
      "Run each node in a terminal of its own, in any order. If this command is killed, its node"
          + " crashes."
    })
public final class RunCommand extends ToyctlCommand {
  private static final Duration POLL = Duration.ofMillis(100);

  @Parameters(
      paramLabel = "NODE",
      completionCandidates = NodeNameCandidates.class,
      description = "Name of a node, such as order-3.")
  private String name = "";

  @Mixin private final FirstProducts products = new FirstProducts();

  private boolean isFirstLine = true;

  @Override
  public Integer call() throws IOException, InterruptedException {
    StoreConfig config = context.settings().load(STARTABLE);
    Node node = NamedNodes.local(context, config, List.of(name)).getFirst();
    if (products.areGiven() && node.role() != Role.CATALOG) {
      throw new ToyctlException(
          ExitCode.USAGE,
          node.name(),
          "only the catalog reads the first products, so give --catalog or --empty to that node",
          context.invocation().corrected(name, config.nodes(Role.CATALOG).getFirst().name()));
    }
    Cluster cluster = context.clients().cluster(config);
    context.interruption().delayExitOnSignal();
    AttachedNode running =
        cluster.attach(node, products.prepare(context, cluster), Deadline.in(context.timeout()));
    output.endProgress();
    MergedLog log = MergedLog.following(context.dataDirectory(), node.name(), running.logStart());
    try {
      while (running.isAlive() && !context.interruption().isRequested() && print(log)) {
        context.interruption().sleep(POLL);
      }
    } finally {
      running.stop();
    }
    var _ = print(log);
    running.requireOrderlyEnd();
    return ExitCode.OK;
  }

  /**
   * Prints the new lines of the node's log file. Returns false if the output has no reader any
   * more, as with a closed pipe.
   */
  private boolean print(MergedLog log) throws IOException {
    for (LogLine line = log.next(); line != null; line = log.next()) {
      if (!output.elements(List.of(line), isFirstLine, line::text)) {
        return false;
      }
      isFirstLine = false;
    }
    return true;
  }
}
