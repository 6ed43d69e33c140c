package toystore.lab.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.internal.time.Deadline;
import toystore.lab.load.LoadReport;
import toystore.lab.load.LoadRun;
import toystore.lab.load.LoadStatistics;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.StoreClients;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The command {@code toyctl load}, which runs clients that query and buy products in the running
 * store.
 */
@Command(
    name = "load",
    description =
        "Runs clients that query and buy products, and then checks that the store still has each"
            + " order that these clients placed.")
public final class LoadCommand extends ToyctlCommand {
  private static final int MAX_CLIENTS = 10_000;
  private static final int MAX_ERRORS_SHOWN = 5;
  private static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);

  @Option(names = "--clients", paramLabel = "N", description = "Number of clients (default: 5).")
  private int clients = 5;

  @Option(
      names = "--requests",
      paramLabel = "N",
      description = "Total number of product queries, as an alternative to --duration.")
  private @Nullable Long requests;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "How long the clients run, such as 500ms, 30s, 5m (default: 30s).")
  private @Nullable Duration duration;

  @Option(
      names = "--buy-probability",
      paramLabel = "P",
      description =
          "Probability that a client buys a product that it found in stock (default: 0.8).")
  private double buyProbability = 0.8;

  @Option(
      names = "--trace",
      description = "Print each query and order, and the final check of each order.")
  private boolean trace;

  @Mixin private final SeedOption seed = new SeedOption();
  @Mixin private final PurchaseConsent consent = new PurchaseConsent();

  @Override
  public Integer call() throws IOException, InterruptedException {
    check();
    StoreConfig config = context.settings().load(OWN_PORTS);
    List<String> names = context.clients().productNames(config);
    if (names.isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED, "load", "the store has no products", "toyctl product list");
    }
    if (buyProbability > 0) {
      consent.require(context, config, names);
    }
    LoadStatistics statistics = new LoadStatistics();
    long begin = System.nanoTime();
    List<String> errors = run(StoreClients.frontEndUrls(config), names, statistics);
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    LoadReport report = statistics.report(clients, seed.value(), took);
    output.data(report, report::text);
    if (!report.clean()) {
      errors.stream().limit(MAX_ERRORS_SHOWN).forEach(error -> output.warn("load: " + error));
      output.hint("toyctl verify");
    }
    return report.clean() ? ExitCode.OK : ExitCode.FAILED;
  }

  private void check() {
    requireRange("--clients", clients, 1, MAX_CLIENTS);
    if (requests != null && duration != null) {
      throw usage("--requests", "cannot be given together with --duration");
    }
    if (requests != null && requests < 1) {
      throw usage("--requests", "must be at least 1");
    }
    if (!(buyProbability >= 0 && buyProbability <= 1)) {
      throw usage("--buy-probability", "must be from 0 to 1");
    }
  }

  /** Runs all clients and returns the errors of the clients, without duplicates. */
  private List<String> run(List<String> frontEnds, List<String> names, LoadStatistics statistics)
      throws InterruptedException {
    Interruption interruption = context.interruption();
    interruption.delayExitOnSignal();
    BooleanSupplier limit = limit();
    output.describeProgress(statistics::text);
    return new LoadRun(frontEnds, names, clients, buyProbability, seed.value(), context.timeout())
        .run(
            statistics,
            () -> !interruption.isRequested() && limit.getAsBoolean(),
            () -> !interruption.isRequested(),
            trace ? output::progress : _ -> {});
  }

  private BooleanSupplier limit() {
    if (requests != null) {
      AtomicLong left = new AtomicLong(requests);
      return () -> left.getAndDecrement() > 0;
    }
    Deadline end = Deadline.in(duration == null ? DEFAULT_DURATION : duration);
    return () -> !end.passed();
  }
}
