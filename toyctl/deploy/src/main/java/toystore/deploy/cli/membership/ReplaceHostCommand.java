package toystore.deploy.cli.membership;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.deploy.change.ReplacementPlan;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;

/** {@code toyctl member replace OLD NEW} */
@Command(
    name = "replace",
    description = {
      "Replaces a running or lost host by this one, while clients use the store.",
      "Run it on the new host. Each node of the old host gets a successor with a new name and the"
          + " same ports, and then stops. The other hosts need no command and no new settings, but"
          + " their replicas must be ready.",
      "'toyctl config pack NEW --replaces OLD' writes the files that the new host needs."
    })
public final class ReplaceHostCommand extends ToyctlCommand {
  @Parameters(
      index = "0",
      paramLabel = "OLD",
      description = "The old host, as 'toyctl member list' names it.")
  private String oldHost = "";

  @Parameters(index = "1", paramLabel = "NEW", description = "The address or name of the new host.")
  private String newHost = "";

  @Mixin private final WaitOption wait = new WaitOption("all new nodes are ready", 600);

  @Override
  public Integer call() throws IOException, InterruptedException {
    String old = ShellWord.quoted(oldHost);
    String added = ShellWord.quoted(newHost);
    HostAddition.NewHost host =
        new HostAddition(
                context,
                newHost,
                "toyctl member replace " + old + " " + added,
                "toyctl config pack " + added + " --replaces " + old)
            .run(config -> new ReplacementPlan(config, oldHost, newHost), wait);
    output.outcome(host, () -> oldHost + " has left the store; " + host.text());
    return ExitCode.OK;
  }
}
