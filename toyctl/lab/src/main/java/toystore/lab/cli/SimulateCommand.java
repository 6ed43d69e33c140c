package toystore.lab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.lab.report.ReplayPage;
import toystore.lab.simulation.RecordedWorld;
import toystore.lab.simulation.RecordedWorld.Event;
import toystore.lab.simulation.WorldRecorder;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;

/**
 * The command {@code toyctl simulate}, which simulates a Raft group with faults and writes a page
 * that replays the simulation.
 */
@Command(
    name = "simulate",
    description = {
      "Simulates a Raft group with crashes and network faults, and writes a page that replays it.",
      "The page shows the messages, terms, logs and crashes step by step, forward and back. The"
          + " command needs no running store."
    })
public final class SimulateCommand extends ToyctlCommand {
  private static final int MAX_STEPS = 2_000;
  private static final int MAX_MEMBERS = 5;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Decides everything that happens in the simulation (default: random).")
  private long seed = new Random().nextInt(1_000_000_000);

  @Option(
      names = "--steps",
      paramLabel = "N",
      description =
          "Number of steps with faults (default: 200). After these steps, the simulation continues"
              + " without faults until all members agree.")
  private int steps = 200;

  @Option(
      names = "--members",
      paramLabel = "N",
      description = "Number of members of the group, from 1 to 5 (default: 3).")
  private int members = 3;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "The file for the HTML page (default: simulation.html).")
  private Path report = Path.of("simulation.html");

  /** The summary of the simulation, which the command prints as JSON or as text. */
  record Summary(long seed, int members, int steps, long crashes, long committed, String report) {
    String text() {
      return "seed %d: %d members, %d steps, %d crashes, %d committed entries"
          .formatted(seed, members, steps, crashes, committed);
    }
  }

  @Override
  public Integer call() throws IOException {
    requireRange("--steps", steps, 1, MAX_STEPS);
    requireRange("--members", members, 1, MAX_MEMBERS);
    FaultReportOption.requireWritable("simulate", report);
    RecordedWorld world = WorldRecorder.record(seed, members, steps);
    Files.writeString(report, page(world), UTF_8);
    Summary summary =
        new Summary(
            seed,
            members,
            // The first entry of the list is the initial state, and not a step.
            world.steps().size() - 1,
            world.count(Event.CRASH),
            world.committedCount(),
            report.toString());
    output.data(summary, summary::text);
    output.say("the page is in " + report);
    return ExitCode.OK;
  }

  private String page(RecordedWorld world) {
    return ReplayPage.html(
        "Raft simulation " + seed,
        "This page replays a simulation of %d members that run the Raft code of the toy store. The seed %d decides everything that happens."
            .formatted(members, seed),
        "toyctl simulate --seed %d --steps %d --members %d".formatted(seed, steps, members),
        world);
  }
}
