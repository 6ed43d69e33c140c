package toystore.deploy.cli.membership;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.deploy.change.LeadershipChange;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cluster.ExitCode;

/** {@code toyctl leader …} */
@Command(
    name = "leader",
    description = "Changes the leader of a group of replicas.",
    synopsisSubcommandLabel = "transfer",
    subcommands = {LeaderCommand.TransferCommand.class})
public final class LeaderCommand {
  /** {@code toyctl leader transfer NODE} */
  @Command(
      name = "transfer",
      description = {
        "Makes a replica the leader of its group, while clients continue to use the store.",
        "The replica leads until it stops, until a replica with a higher number restarts, or until"
            + " the next transfer. To return to the normal order, transfer leadership to the"
            + " replica with the highest number."
      })
  public static final class TransferCommand extends ToyctlCommand {
    @Parameters(
        paramLabel = "NODE",
        completionCandidates = NodeNameCandidates.Replicas.class,
        description = "Name of a replica, such as order-2.")
    private String node = "";

    @Mixin private final WaitOption wait = new WaitOption("the replica leads", 30);

    /** The JSON output. */
    record Transferred(String leader, boolean changed) {}

    @Override
    public Integer call() throws InterruptedException {
      StoreConfig config = context.settings().load(OWN_PORTS);
      Node wanted = NamedNodes.one(context, config, node);
      context.interruption().interruptThisThread();
      boolean changed =
          new LeadershipChange(config, context.clients().nodes(config))
              .moveTo(wanted, wait.deadline());
      output.outcome(
          new Transferred(wanted.name(), changed),
          () -> wanted.name() + (changed ? " leads now" : " already leads"));
      return ExitCode.OK;
    }
  }
}
