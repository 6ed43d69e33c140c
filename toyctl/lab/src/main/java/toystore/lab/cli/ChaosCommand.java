package toystore.lab.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.lab.chaos.ChaosRun;
import toystore.lab.chaos.RandomFaults;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The command {@code toyctl chaos}, which injects random faults into a throwaway store under load.
 */
@Command(
    name = "chaos",
    description =
        "Starts a throwaway store under load, injects the faults that this machine supports, and"
            + " checks every promise of the store.")
public final class ChaosCommand extends ToyctlCommand {
  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "Length of the run, such as 30s, 10m, 1h (default: 10m).")
  private Duration duration = Duration.ofMinutes(10);

  @Option(
      names = "--faults",
      paramLabel = "N",
      description = "End the run after this number of faults (default: no limit).")
  private int faults = Integer.MAX_VALUE;

  @Option(
      names = "--only",
      paramLabel = "KIND",
      split = ",",
      description =
          "Inject only faults whose names contain one of these texts, such as 'front end,kill"
              + " catalog'.")
  private List<String> only = List.of();

  @Option(
      names = "--neighbours",
      paramLabel = "N",
      description =
          "Add the fault 'busy neighbours': N endless loops, which slow down the whole machine and"
              + " must cause no error. '--only busy' also selects it, with 15 loops for each core.")
  private @Nullable Integer neighbours;

  @Mixin private final SeedOption seed = new SeedOption();

  @Option(names = "--clients", paramLabel = "N", description = "Number of clients (default: 6).")
  private int clients = 6;

  @Option(
      names = "--frontends",
      paramLabel = "N",
      description = "Number of front ends (default: 2).")
  private int frontEnds = 2;

  @Mixin private final FaultReportOption report = new FaultReportOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (clients < 1 || clients > 1000 || frontEnds < 1 || frontEnds > 9) {
      throw usage("chaos", "--clients must be from 1 to 1000, and --frontends must be from 1 to 9");
    }
    if (faults < 1) {
      throw usage("--faults", "must be at least 1");
    }
    if (neighbours != null && (neighbours < 1 || neighbours > 1000)) {
      throw new ToyctlException(
          ExitCode.USAGE, "--neighbours", "must be from 1 to 1000", "toyctl chaos --only busy");
    }
    if (only.stream().anyMatch(String::isBlank)) {
      throw new ToyctlException(
          ExitCode.USAGE, "--only", "contains an empty name", "toyctl chaos --only 'front end'");
    }
    if (duration.isZero()) {
      throw usage("--duration", "must be longer than 0");
    }
    ThrowawayStorePlan plan =
        ThrowawayStorePlan.minimal(seed.value())
            .withFrontEnds(frontEnds)
            .withCatalog(ChaosRun.catalog())
            .withAllFaults();
    ChaosRun.Length length = new ChaosRun.Length(duration, faults);
    RandomFaults.Selection kinds = new RandomFaults.Selection(only, neighbours);
    return report.run(
        context,
        "chaos",
        plan,
        store -> ChaosRun.run(store, length, kinds, clients, seed.value(), output::progress));
  }
}
