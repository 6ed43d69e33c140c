package toystore.toyctl.cli;

import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.ApiHttpClient;
import toystore.client.Deadline;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.SecondsConverter;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.change.LeadershipChange;
import toystore.toyctl.cluster.nodes.NodeClient;

/** {@code toyctl leader …} */
@Command(
    name = "leader",
    description = "Changes the leader of a group of replicas.",
    synopsisSubcommandLabel = "transfer")
final class LeaderCommand {
  /** {@code toyctl leader transfer NODE} */
  @Command(
      name = "transfer",
      description = {
        "Makes a replica the leader of its group, while clients continue to use the store.",
        "The replica leads until it stops, until a replica with a higher number restarts, or until"
            + " the next transfer. To return to the normal order, transfer leadership to the"
            + " replica with the highest number."
      })
  static final class TransferCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "NODE", description = "Name of a replica, such as order-2.")
    private String node = "";

    @Option(
        names = "--wait-timeout",
        paramLabel = "SECONDS",
        converter = SecondsConverter.class,
        description = "How long to wait until the replica leads (default: 30).")
    private Duration waitTimeout = Duration.ofSeconds(30);

    TransferCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output. */
    record Transferred(String leader, boolean changed) {}

    @Override
    public Integer call() throws InterruptedException {
      StoreConfig config = context.config();
      Node wanted = context.node(config, node);
      context.interruption().interruptThisThread();
      try (ApiHttpClient http = new ApiHttpClient()) {
        boolean changed =
            new LeadershipChange(config, new NodeClient(http, config))
                .moveTo(wanted, Deadline.in(waitTimeout));
        context
            .output()
            .outcome(
                new Transferred(wanted.name(), changed),
                () -> wanted.name() + (changed ? " leads now" : " already leads"));
      }
      return ExitCode.OK;
    }
  }
}
