package toystore.deploy.cli.membership;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.deploy.change.ReplacementPlan;
import toystore.settings.Role;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;

/** {@code toyctl member join HOST} */
@Command(
    name = "join",
    description = {
      "Adds this host to a store, while clients use the store.",
      "The host gets an order replica, a front end, and a catalog replica unless the store has"
          + " three. The other hosts need no command and no new settings, but their replicas must"
          + " be ready.",
      "'toyctl config pack HOST --joins' writes the files that the host needs."
    })
public final class JoinHostCommand extends ToyctlCommand {
  @Parameters(paramLabel = "HOST", description = "The address or name of this host.")
  private String host = "";

  @Mixin private final WaitOption wait = new WaitOption("all new nodes are ready", 600);

  @Override
  public Integer call() throws IOException, InterruptedException {
    String word = ShellWord.quoted(host);
    HostAddition.NewHost joined =
        new HostAddition(
                context,
                host,
                "toyctl member join " + word,
                "toyctl config pack " + word + " --joins")
            .run(config -> ReplacementPlan.joining(config, host), wait);
    output.outcome(joined, joined::text);
    MemberCommand.warnIfEven(
        context, context.settings().load().nodes(Role.ORDER).stream().map(Node::name).toList());
    return ExitCode.OK;
  }
}
