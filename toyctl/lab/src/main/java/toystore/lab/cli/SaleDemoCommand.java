package toystore.lab.cli;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.lab.chaos.SaleDemo;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.toyctl.cli.context.ToyctlCommand;

/**
 * The command {@code toyctl demo sale}, which simulates a ticket sale with a queue while nodes are
 * killed.
 */
@Command(
    name = "sale",
    description = {
      "Lets buyers queue for a tenth as many seats while nodes are killed.",
      "Three kinds of ticket share the seats. Most buyers enter before the opening, and a draw decides their positions."
          + " Some pay, some pay late, some have left at their turn, and some are refunded. In the evening, four doors scan"
          + " every ticket, copies, and replaced codes. The command fails unless exactly all"
          + " seats are sold, nobody has more than four, nothing is sold early, the turns follow the draw,"
          + " and each valid ticket gets in exactly once."
    })
public final class SaleDemoCommand extends ToyctlCommand {
  @Option(names = "--buyers", paramLabel = "N", description = "Number of buyers (default: 10000).")
  private int buyers = 10_000;

  @Mixin private final SeedOption seed = new SeedOption();

  @Mixin private final FaultReportOption report = new FaultReportOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireRange("--buyers", buyers, 100, 50_000);
    return report.run(
        context,
        "demo sale",
        ThrowawayStorePlan.minimal(seed.value()),
        store -> SaleDemo.run(store, buyers, seed.value(), output::progress));
  }
}
