package toystore.toyctl.cli;

import java.util.ArrayList;
import java.util.List;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cluster.process.Distribution;

/** The command line of the toy store. */
public final class ToyctlMain {
  public static final CommandRunner RUNNER = new CommandRunner(ToyctlMain::parts);

  private ToyctlMain() {}

  public static void main(String[] args) {
    System.exit(RUNNER.run(Distribution::installed, args));
  }

  /** Runs one command within another program, and returns its exit code. */
  public static int run(Invocation invocation) {
    return RUNNER.run(invocation);
  }

  private static List<AddOn> parts() {
    List<AddOn> parts = new ArrayList<>(List.of(new CoreCommands()));
    parts.addAll(AddOn.installed()); // The add-ons are sell, backup, deploy and lab.
    return parts;
  }
}
