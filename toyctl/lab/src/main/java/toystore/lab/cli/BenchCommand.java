package toystore.lab.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.lab.load.BenchReport;
import toystore.lab.load.BenchRequest;
import toystore.lab.load.BenchRun;
import toystore.lab.load.BenchStreams;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.productfile.ProductCsv;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.StoreClients;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** The command {@code toyctl bench}, which measures the throughput and the latency of a store. */
@Command(
    name = "bench",
    description = {
      "Measures the throughput and the latency of the store.",
      "Without --rate, each client sends its next request as soon as its last request is answered.",
      "With --rate, requests are due at fixed times, even if the store is slower. The latency of a"
          + " request is measured from the time when the request is due."
    })
public final class BenchCommand extends ToyctlCommand {
  private static final int MAX_CLIENTS = 10_000;
  private static final Duration MAX_DURATION = Duration.ofDays(1);

  @Option(
      names = "--what",
      paramLabel = "purchase|read|checkout",
      description =
          "The kind of request: a purchase, a product query, or a basket of three lines that is"
              + " reserved and confirmed (default: purchase).")
  private BenchRequest what = BenchRequest.PURCHASE;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Number of clients, each with one connection (default: 16).")
  private int clients = 16;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Requests per second of all clients together (default: as many as the store can answer).")
  private @Nullable Double rate;

  @Option(
      names = "--streams",
      paramLabel = "N",
      description =
          "Number of live streams that are open during the measurement, as on open pages (default:"
              + " 0).")
  private int streams;

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      description = "Length of the load before the measurement (default: 20s).")
  private Duration warmUp = Duration.ofSeconds(20);

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "Length of the measurement, such as 10s, 5m (default: 20s).")
  private Duration duration = Duration.ofSeconds(20);

  @Option(
      names = "--running",
      description = {
        "Measure the running store. The measurement buys products, and its purchases fail when a"
            + " product is out of stock.",
        "By default, the command measures a throwaway store with practically unlimited stock."
      })
  private boolean running;

  @Mixin private final PurchaseConsent consent = new PurchaseConsent();

  @Override
  public Integer call() throws IOException, InterruptedException {
    check();
    BenchReport report = running ? measureRunningStore() : measureThrowawayStore();
    output.data(report, report::text);
    if (report.failed() > 0) {
      output.warn("bench: " + report.failed() + " requests failed: " + report.answers());
    }
    return report.failed() > 0 ? ExitCode.FAILED : ExitCode.OK;
  }

  private void check() {
    requireRange("--clients", clients, 1, MAX_CLIENTS);
    requireRange("--streams", streams, 0, MAX_CLIENTS);
    if (rate != null && !(rate >= 0.1 && rate <= 1_000_000)) {
      throw usage("--rate", "must be from 0.1 to 1000000");
    }
    if (duration.compareTo(Duration.ofSeconds(1)) < 0 || duration.compareTo(MAX_DURATION) > 0) {
      throw usage("--duration", "must be from 1s to 24h");
    }
    if (warmUp.compareTo(MAX_DURATION) > 0) {
      throw usage("--warm-up", "must be at most 24h");
    }
  }

  private BenchReport measureRunningStore() throws IOException, InterruptedException {
    StoreConfig config = context.settings().load(OWN_PORTS);
    List<String> names = context.clients().productNames(config);
    if (names.isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED, "bench", "the store has no products", "toyctl product list");
    }
    if (what != BenchRequest.READ) {
      consent.require(context, config, names);
    }
    return measure(StoreClients.frontEndUrls(config), names);
  }

  private BenchReport measureThrowawayStore() throws IOException, InterruptedException {
    output.progress("starting a throwaway store");
    List<String> names = ProductCsv.TOYS;
    ThrowawayStorePlan plan =
        ThrowawayStorePlan.minimal(0)
            .withConfigFile(context.configFile())
            .withCatalog(ThrowawayStorePlan.unlimitedStock(names));
    context.interruption().interruptThisThread();
    try (ThrowawayStore store =
        ThrowawayStore.start(plan, context.distribution(), Interruption.LIMIT)) {
      return measure(store.frontEnds(), names);
    }
  }

  private BenchReport measure(List<String> frontEnds, List<String> names)
      throws IOException, InterruptedException {
    try (BenchStreams open = BenchStreams.open(frontEnds, streams)) {
      BenchReport report = measureRequests(frontEnds, names);
      if (streams > 0) {
        output.progress(
            open.stillOpen()
                + " of "
                + streams
                + " streams stayed open and received "
                + open.receivedBytes() / 1_000
                + " kB in total");
      }
      return report;
    }
  }

  private BenchReport measureRequests(List<String> frontEnds, List<String> names)
      throws InterruptedException {
    Interruption interruption = context.interruption();
    interruption.delayExitOnSignal();
    BenchRun bench = new BenchRun(frontEnds, names, what, clients, rate, context.timeout());
    if (warmUp.isPositive()) {
      output.progress("warming up for " + warmUp.toMillis() / 1000.0 + " s");
      var _ = bench.run(warmUp, interruption::isRequested);
      if (interruption.isRequested()) {
        throw new ToyctlException(
            ExitCode.FAILED, "bench", "interrupted before the measurement began", null);
      }
    }
    output.progress("measuring for " + duration.toMillis() / 1000.0 + " s");
    return bench.run(duration, interruption::isRequested);
  }
}
