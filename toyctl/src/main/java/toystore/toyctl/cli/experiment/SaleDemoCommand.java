package toystore.toyctl.cli.experiment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.toyctl.chaos.SaleDemo;
import toystore.toyctl.chaos.store.StoreExperiment;
import toystore.toyctl.chaos.store.ThrowawayStorePlan;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl demo sale} */
@Command(
    name = "sale",
    description = {
      "Lets buyers rush for a tenth as many tickets while nodes are killed.",
      "Some pay, some pay late, some leave, and some are refunded. The command fails unless exactly all"
          + " tickets are sold, nobody passes the limit of four of a kind, and everybody who was told yes has their tickets."
    })
public final class SaleDemoCommand implements Callable<Integer> {
  private final CommandContext context;

  @Option(names = "--buyers", paramLabel = "N", description = "Number of buyers (default: 10000).")
  private int buyers = 10_000;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Seed of the random choices; the same seed repeats the choices (default: random).")
  private long seed = new Random().nextInt(1_000_000_000);

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write the report as an HTML page to this file, and as JSON next to this file.")
  private @Nullable Path report;

  public SaleDemoCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (buyers < 100 || buyers > 50_000) {
      throw new ToyctlException(
          ExitCode.USAGE, "--buyers", "must be from 100 to 50000", "toyctl demo sale --help");
    }
    ThrowawayStorePlan plan =
        SaleDemo.plan(buyers, seed).withConfigFile(context.checkedConfigFile());
    FaultReportPrinter.requireWritable("demo sale", report);
    context.interruption().interruptThisThread();
    context.output().progress("starting a throwaway store; seed " + seed);
    boolean holds =
        StoreExperiment.run(
            plan,
            context.distribution(),
            Interruption.LIMIT,
            store ->
                FaultReportPrinter.print(
                    context,
                    "demo",
                    SaleDemo.run(store, buyers, seed, context.output()::progress),
                    report));
    return holds ? ExitCode.OK : ExitCode.VERIFICATION_FAILED;
  }
}
