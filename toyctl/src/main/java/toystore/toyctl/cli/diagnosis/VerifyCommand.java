package toystore.toyctl.cli.diagnosis;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.util.List;
import picocli.CommandLine.Command;
import toystore.runtime.notes.Rescues;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.verify.Verifier;
import toystore.toyctl.cluster.verify.VerifyReport;

/** {@code toyctl verify} */
@Command(
    name = "verify",
    description =
        "Compares the orders of all replicas row by row at one log index, and compares the stock"
            + " with the orders. Each replica also checks all its other rows against their checksums.")
public final class VerifyCommand extends ToyctlCommand {

  @Override
  public Integer call() throws InterruptedException {
    StoreConfig config = context.settings().load(OWN_PORTS);
    Verifier verifier = new Verifier(config, context.clients().nodes(config), context.timeout());
    output.describeProgress(verifier::progress);
    VerifyReport report = verifier.verify();
    output.data(report, report::text);
    verifier.findings().forEach(finding -> output.warn("verify: " + finding));
    if (verifier.stoppedWaiting()) {
      output.warn(
          "verify: stopped waiting at the time limit (--timeout) and checked the catalog's"
              + " last answer, in which stock was still held");
    }
    List<Node> catalogs = config.nodes(Role.CATALOG);
    if (report.result() == VerifyReport.Result.DIVERGED
        && report.catalogs().isEmpty()
        && report.replicas().stream().allMatch(one -> one.result() == VerifyReport.Result.EQUAL)) {
      output.warn(
          "the orders are intact, so a restore of the catalog corrects the stock; it loses the changes of products after the backup");
      output.hint(new Rescues(config, context.dataDirectory()).restore(catalogs.getFirst()));
    } else if (report.result() != VerifyReport.Result.EQUAL) {
      output.hint("toyctl status");
    }
    return report.result().exitCode();
  }
}
