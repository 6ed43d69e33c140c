package toystore.lab.cli;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;
import toystore.productfile.ProductCsv;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Asks the user before test clients buy from a running store that may be a real one. No question is
 * needed with {@code --yes}, or if the store has no certificates and sells only the ten sample
 * toys.
 */
final class PurchaseConsent {
  @Option(
      names = "--yes",
      description =
          "Buy without asking, even if the running store has certificates, or other products than"
              + " the ten toys.")
  private boolean yes;

  /**
   * Returns normally if the test clients may buy these products, after asking the user if
   * necessary. Throws if the user declines, or if there is no terminal on which to ask.
   */
  void require(CommandContext context, StoreConfig config, List<String> products)
      throws IOException, InterruptedException {
    List<String> own = products.stream().filter(n -> !ProductCsv.TOYS.contains(n)).toList();
    if (yes || (own.isEmpty() && !config.security().encrypted())) {
      return;
    }
    String effect =
        "This store "
            + (own.isEmpty() ? "has certificates" : "sells " + own.getFirst())
            + ", so it may be a real one. The test clients would buy its stock for good";
    String withoutQuestion = context.invocation().withOption("--yes");
    if (!context.output().canAsk()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "no confirmation",
          "there is no terminal to ask, and nothing was bought. " + effect,
          withoutQuestion);
    }
    if (!context.output().confirm(effect + ".\nLet them buy?", withoutQuestion)) {
      throw new ToyctlException(ExitCode.FAILED, "no confirmation", "nothing was bought", null);
    }
  }
}
