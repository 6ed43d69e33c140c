package toystore.backup.cli;

import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.verify.Verifier;
import toystore.toyctl.cluster.verify.VerifyReport;

/** Verifies the store as the last step of a recovery or a heal. */
public final class FinalVerification {
  private FinalVerification() {}

  /**
   * Verifies the running store, prints the findings, and returns the exit code that {@code toyctl
   * verify} would return.
   */
  public static int run(CommandContext context, StoreConfig config) throws InterruptedException {
    Verifier verifier = new Verifier(config, context.clients().nodes(config), context.timeout());
    context.output().describeProgress(verifier::progress);
    VerifyReport.Result result = verifier.verify().result();
    verifier.findings().forEach(finding -> context.output().warn("verify: " + finding));
    if (result == VerifyReport.Result.EQUAL) {
      context.output().progress("verified: the stock agrees with the orders");
    } else {
      context.output().hint("toyctl verify");
    }
    return result.exitCode();
  }
}
