package toystore.lab.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.LABORATORY;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.extension.TrainingLoad;
import toystore.toyctl.cli.usage.ListedCommand;

/** The entry of the laboratory, which {@code toyctl} finds as a service. */
public final class LabAddOn implements AddOn {
  @Override
  public List<ListedCommand> commands(CommandContext context) {
    return List.of(
        LABORATORY.command(
            "demo",
            "Watch a throwaway store survive crashes",
            () ->
                new CommandLine(new DemoCommand(context))
                    .addSubcommand(new SaleDemoCommand(context))
                    .addSubcommand(new DemoCommand.CrashCommand(context))
                    .addSubcommand(new RecordedDemoCommand(context))
                    .addSubcommand(new BrokenDemoCommand(context))),
        LABORATORY.command(
            "chaos",
            "Inject faults into a throwaway store, and check its promises",
            () -> new ChaosCommand(context)),
        LABORATORY.command(
            "check",
            "Check the promises of the running store, with clients that buy",
            () -> new CheckCommand(context)),
        LABORATORY.command(
            "grade",
            "Crash anybody's toy store, and say what it loses",
            () -> new GradeCommand(context)),
        LABORATORY.command(
            "load", "Read and buy on the running store", () -> new LoadCommand(context)),
        LABORATORY.command(
            "bench", "Measure throughput and latency", () -> new BenchCommand(context)),
        LABORATORY.command(
            "evaluate",
            "Write a report of the latency of each kind of request",
            () -> new EvaluateCommand(context)),
        LABORATORY.command(
            "simulate",
            "Simulate Raft with faults, and write a page that replays it",
            () -> new SimulateCommand(context)));
  }

  @Override
  public Optional<TrainingLoad> trainingLoad() {
    return Optional.of(new MixedTrainingLoad());
  }
}
