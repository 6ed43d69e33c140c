package toystore.lab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.lab.evaluation.Evaluation;
import toystore.lab.evaluation.EvaluationReport;
import toystore.lab.report.ReportPage;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;

/**
 * The command {@code toyctl evaluate}, which measures the latency of each kind of request and
 * writes a report.
 */
@Command(
    name = "evaluate",
    description = {
      "Measures the latency of each kind of request on throwaway stores, and writes a report.",
      "Clients query random products, and buy them with a probability p. Three stores take turns"
          + " at each p: one with a cache, one without, and one with a cache whose order replicas"
          + " crash. Each measurement has four rounds. The third store loses its leader in two of"
          + " them, and a random follower in the others."
    })
public final class EvaluateCommand extends ToyctlCommand {
  private static final int MAX_CLIENTS = 1_000;
  private static final Duration MAX_DURATION = Duration.ofHours(1);

  @Option(names = "--clients", paramLabel = "N", description = "Number of clients (default: 5).")
  private int clients = 5;

  @Option(
      names = "--probabilities",
      paramLabel = "P,P…",
      split = ",",
      description = "The values of p to measure (default: 0,0.2,0.4,0.6,0.8).")
  private List<String> probabilities = List.of("0", "0.2", "0.4", "0.6", "0.8");

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "Length of each measurement, such as 10s, 1m (default: 10s).")
  private Duration duration = Duration.ofSeconds(10);

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      description = "How long the clients use each store before the measurements (default: 20s).")
  private Duration warmUp = Duration.ofSeconds(20);

  @Mixin private final SeedOption seed = new SeedOption();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "The file for the HTML page (default: evaluation.html). The same measurements are written"
              + " next to this file as JSON and CSV.")
  private Path report = Path.of("evaluation.html");

  @Override
  public Integer call() throws IOException, InterruptedException {
    Evaluation.Plan plan =
        new Evaluation.Plan(
            ThrowawayStorePlan.minimal(seed.value())
                .withConfigFile(context.settings().checkedFile()),
            clients,
            probabilities.stream().map(this::probability).distinct().sorted().toList(),
            duration,
            warmUp,
            seed.value());
    check();
    FaultReportOption.requireWritable("evaluate", report);
    context.interruption().interruptThisThread();
    EvaluationReport result =
        Evaluation.run(plan, context.distribution(), Interruption.LIMIT, output::progress);
    ReportPage.write(report, result, result.page());
    Files.writeString(ReportPage.sibling(report, ".csv"), result.csv(), UTF_8);
    output.data(result, result::text);
    result.findings().forEach(finding -> output.warn("evaluate: " + finding));
    output.say("the report is in " + report);
    return result.holds() ? ExitCode.OK : ExitCode.VERIFICATION_FAILED;
  }

  private double probability(String text) {
    try {
      double value = Double.parseDouble(text.strip());
      if (value >= 0 && value <= 1) {
        return value;
      }
    } catch (NumberFormatException _) {
      // The usage error below also covers a text that is not a number.
    }
    throw usage("--probabilities", "must be numbers from 0 to 1, not '" + text + "'");
  }

  private void check() {
    requireRange("--clients", clients, 1, MAX_CLIENTS);
    if (duration.compareTo(Duration.ofSeconds(1)) < 0 || duration.compareTo(MAX_DURATION) > 0) {
      throw usage("--duration", "must be from 1s to 1h");
    }
    if (warmUp.compareTo(MAX_DURATION) > 0) {
      throw usage("--warm-up", "must be at most 1h");
    }
  }
}
