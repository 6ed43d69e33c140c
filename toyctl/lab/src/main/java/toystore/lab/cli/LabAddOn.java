package toystore.lab.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.LABORATORY;

import java.util.List;
import java.util.Optional;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.extension.TrainingLoad;
import toystore.toyctl.cli.usage.ListedCommand;

/**
 * The add-on that gives {@code toyctl} the laboratory's commands for demos, fault tests and
 * measurements. {@code toyctl} finds this class with the service loader.
 */
public final class LabAddOn implements AddOn {
  @Override
  public List<ListedCommand> commands() {
    return List.of(
        LABORATORY.command("demo", "Watch a throwaway store survive crashes", DemoCommand.class),
        LABORATORY.command(
            "chaos",
            "Inject faults into a throwaway store, and check its promises",
            ChaosCommand.class),
        LABORATORY.command(
            "check",
            "Check the promises of the running store, with clients that buy",
            CheckCommand.class),
        LABORATORY.command(
            "grade", "Crash anybody's toy store, and say what it loses", GradeCommand.class),
        LABORATORY.command("load", "Read and buy on the running store", LoadCommand.class),
        LABORATORY.command("bench", "Measure throughput and latency", BenchCommand.class),
        LABORATORY.command(
            "evaluate",
            "Write a report of the latency of each kind of request",
            EvaluateCommand.class),
        LABORATORY.command(
            "simulate",
            "Simulate Raft with faults, and write a page that replays it",
            SimulateCommand.class));
  }

  @Override
  public Optional<TrainingLoad> trainingLoad() {
    return Optional.of(new MixedTrainingLoad());
  }
}
