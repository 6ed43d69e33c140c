package toystore.lab.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.lab.chaos.CrashDemo;
import toystore.lab.demo.InteractiveDemo;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;

/**
 * The command {@code toyctl demo}, which starts a throwaway store with a console in which the user
 * can kill nodes. Its subcommands run experiments without interaction.
 */
@Command(
    name = "demo",
    description = {
      "Starts a throwaway store with clients, and a console in which you can kill its nodes.",
      "The store runs until you press Ctrl-C. Then the command deletes the data of the store,"
          + " unless you keep them. The subcommands show experiments that run by themselves."
    },
    synopsisSubcommandLabel = "[sale | crash | recorded | broken]",
    subcommands = {
      SaleDemoCommand.class,
      DemoCommand.CrashCommand.class,
      RecordedDemoCommand.class,
      BrokenDemoCommand.class
    })
public final class DemoCommand extends ToyctlCommand {
  private static final int MAX_PORT = 65_535;
  private static final double MAX_RATE = 1_000;
  private static final Duration FOREVER = Duration.ofDays(365);

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port of the console on the loopback address (default: any free port).")
  private int port;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Purchases per second of the simulated clients, or 0 for none (default: 20).")
  private double rate = 20;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "End after this time, such as 30s, 5m (default: when you press Ctrl-C).")
  private @Nullable Duration duration;

  @Option(
      names = "--keep",
      description =
          "Keep the data at the end, and show the command that starts the store again. You can also"
              + " decide this in the console.")
  private boolean keep;

  /** The URLs of the store's page and of the console, for the JSON output. */
  private record Addresses(String store, String console) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireRange("--port", port, 0, MAX_PORT);
    if (!(rate >= 0 && rate <= MAX_RATE)) {
      throw usage("--rate", "must be from 0 to 1000");
    }
    Interruption interruption = context.interruption();
    interruption.interruptThisThread();
    output.progress("starting a throwaway store");
    Path kept = null;
    try (ThrowawayStore store =
        ThrowawayStore.start(
            InteractiveDemo.plan().withConfigFile(context.settings().checkedFile()),
            context.distribution(),
            Interruption.LIMIT)) {
      // Once the store has started, a signal such as Ctrl-C only ends the wait in run(), so that
      // the store is closed in an orderly way.
      interruption.delayExitOnSignal();
      if (run(store, interruption)) {
        kept = store.data();
      }
    }
    if (kept != null) {
      output.hint("toyctl up --data " + ShellWord.quoted(kept.toString()));
    }
    return ExitCode.OK;
  }

  /** Runs the demo until the user ends it, and returns whether to keep the data. */
  private boolean run(ThrowawayStore store, Interruption interruption)
      throws IOException, InterruptedException {
    try (InteractiveDemo demo = new InteractiveDemo(store, port, rate, keep)) {
      output.data(
          new Addresses(demo.url(), demo.consoleUrl()),
          () -> "store    " + demo.url() + "\nconsole  " + demo.consoleUrl());
      output.say("press Ctrl-C to end the demo");
      interruption.sleep(duration == null ? FOREVER : duration);
      return demo.kept();
    }
  }

  /** The command {@code toyctl demo crash}, which repeatedly kills a node of a store under load. */
  @Command(
      name = "crash",
      description =
          "Kills a node repeatedly under load. Reports what the clients observed and whether the"
              + " store kept its promises.")
  public static final class CrashCommand extends ToyctlCommand {
    private static final int MAX_TIMES = 100_000;
    private static final int MAX_CLIENTS = 1_000;

    @Option(
        names = "--target",
        paramLabel = "leader|NODE",
        completionCandidates = NodeNameCandidates.class,
        description = "The node to kill (default: leader).")
    private String target = CrashDemo.LEADER;

    @Option(names = "--times", paramLabel = "N", description = "Number of kills (default: 3).")
    private int times = 3;

    @Option(names = "--clients", paramLabel = "N", description = "Number of clients (default: 8).")
    private int clients = 8;

    @Mixin private final SeedOption seed = new SeedOption();

    @Mixin private final FaultReportOption report = new FaultReportOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
      check();
      return report.run(
          context,
          "demo crash",
          ThrowawayStorePlan.minimal(seed.value()),
          store -> CrashDemo.run(store, target, times, clients, seed.value(), output::progress));
    }

    private void check() {
      requireRange("--times", times, 1, MAX_TIMES);
      requireRange("--clients", clients, 1, MAX_CLIENTS);
      List<String> nodes =
          StoreConfig.load(context.configFile()).nodes().stream().map(Node::name).toList();
      if (!target.equals(CrashDemo.LEADER) && !nodes.contains(target)) {
        throw usage("--target", "must be leader or one of " + String.join(", ", nodes));
      }
    }
  }
}
