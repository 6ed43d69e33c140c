package toystore.lab.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.client.ToyStore;
import toystore.lab.chaos.PromiseReport;
import toystore.lab.check.CheckoutChecker;
import toystore.lab.check.CheckoutLedger;
import toystore.lab.check.LatencySummary;
import toystore.lab.check.Workload;
import toystore.lab.check.WorkloadMonitor;
import toystore.lab.check.WorkloadProfile;
import toystore.protocol.api.Product;
import toystore.sell.cli.setup.SetupWords;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.StoreCalls;

/**
 * The command {@code toyctl check}, which runs clients against the running store and checks the
 * answers that they receive.
 */
@Command(
    name = "check",
    description =
        "Runs clients against the running store and checks every promise of the store. You may"
            + " stop or kill nodes during the check.")
public final class CheckCommand extends ToyctlCommand {
  private static final Duration DECISION_TIMEOUT = Duration.ofSeconds(60);

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "Length of the check, such as 30s, 10m, 1h (default: 30s).")
  private Duration duration = Duration.ofSeconds(30);

  @Option(names = "--clients", paramLabel = "N", description = "Number of clients (default: 8).")
  private int clients = 8;

  @Mixin private final SeedOption seed = new SeedOption();
  @Mixin private final PurchaseConsent consent = new PurchaseConsent();

  /**
   * The result of the check, which the command prints as JSON or as text.
   *
   * @param errors the number of responses with status 503
   * @param disturbances the number of requests without a response
   */
  record Checked(
      long seed,
      int clients,
      double seconds,
      long orders,
      long reads,
      LatencySummary purchases,
      long errors,
      long disturbances,
      PromiseReport proof) {
    String text() {
      return String.format(
          Locale.ROOT,
          "seed %d, %d clients, %.0f s, %d orders, %d reads\npurchases, retries included: %s\n"
              + "%d answers with status 503, %d requests without an answer\n%s",
          seed,
          clients,
          seconds,
          orders,
          reads,
          purchases.inWords(),
          errors,
          disturbances,
          proof.text());
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireRange("--clients", clients, 1, 1000);
    StoreConfig config = context.settings().load(OWN_PORTS);
    List<String> frontEnds = config.nodes(Role.FRONTEND).stream().map(config::url).toList();
    StoreCalls store = context.clients().store(config);
    List<String> products = context.clients().productNames(config);
    consent.require(context, config, products);
    long begun = System.nanoTime();
    WorkloadMonitor monitor = new WorkloadMonitor();

    List<Product> full = store.call("check", null, context.timeout(), ToyStore::products);
    List<String> withoutLimit =
        full.stream()
            .filter(product -> product.limit() == 0 && SetupWords.uses(product).isEmpty())
            .map(Product::name)
            .toList();
    CheckoutLedger.Totals checkouts;
    try (Workload workload =
            new Workload(frontEnds, withoutLimit, WorkloadProfile.READERS, seed.value(), monitor);
        CheckoutChecker sales = new CheckoutChecker(frontEnds, monitor.violations())) {
      Interruption interruption = context.interruption();
      interruption.delayExitOnSignal();
      output.describeProgress(() ->
          monitor.ledger().acknowledged()
              + " orders, "
              + monitor.reads().sum()
              + " reads, "
              + monitor.violations().count()
              + " violations");
      workload.start(withoutLimit.isEmpty() ? 0 : clients);
      sales.startRandom(clients, products, seed.value());
      interruption.sleep(duration);
      if (!workload.stop(DECISION_TIMEOUT) || monitor.ledger().undecided() > 0) {
        monitor.violations().add(monitor.ledger().undecided() + " purchases have no known outcome");
      }
      checkouts = sales.finish();
    }
    PromiseReport proof =
        PromiseReport.of(config, context.clients().nodes(config), monitor, false, context.timeout())
            .with(checkouts, null, null, null);
    Checked checked =
        new Checked(
            seed.value(),
            clients,
            (System.nanoTime() - begun) / 1e9,
            monitor.ledger().acknowledged(),
            monitor.reads().sum(),
            monitor.acknowledgements().latencies(),
            monitor.unavailable().sum(),
            monitor.unanswered().sum(),
            proof);
    output.data(checked, checked::text);
    proof.findings().forEach(finding -> output.warn("check: " + finding));
    return proof.holds() ? ExitCode.OK : ExitCode.VERIFICATION_FAILED;
  }
}
