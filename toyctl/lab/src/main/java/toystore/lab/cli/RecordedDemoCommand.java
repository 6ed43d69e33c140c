package toystore.lab.cli;

import java.io.IOException;
import picocli.CommandLine.Command;
import toystore.lab.recorded.RecordedExperiment;
import toystore.lab.recorded.RecordedReport;
import toystore.lab.store.StoreExperiment;
import toystore.lab.store.ThrowawayStore;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;

/**
 * The command {@code toyctl demo recorded}, which repeats a recorded sequence of orders and crashes
 * on a throwaway store.
 */
@Command(
    name = "recorded",
    description = {
      "Repeats a recorded experiment with the reference system, and its 19 test cases.",
      "Clients place 20 orders while a follower and the leader crash and return. At the end, the"
          + " command shows the order logs of all replicas side by side."
    })
public final class RecordedDemoCommand extends ToyctlCommand {

  @Override
  public Integer call() throws IOException, InterruptedException {
    context.interruption().interruptThisThread();
    output.progress("starting a throwaway store");
    boolean holds =
        StoreExperiment.run(
            RecordedExperiment.plan().withConfigFile(context.settings().checkedFile()),
            context.distribution(),
            Interruption.LIMIT,
            this::holds);
    return holds ? ExitCode.OK : ExitCode.VERIFICATION_FAILED;
  }

  private boolean holds(ThrowawayStore store) throws IOException, InterruptedException {
    RecordedReport report = RecordedExperiment.run(store, output::progress);
    output.data(report, () -> "\n" + report.text());
    report.findings().forEach(finding -> output.warn("demo: " + finding));
    return report.holds();
  }
}
