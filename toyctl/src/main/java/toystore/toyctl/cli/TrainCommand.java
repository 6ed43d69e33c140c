package toystore.toyctl.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.settings.ReplicationSettings.Engine;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.training.AotCacheTraining;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.process.Distribution;

/**
 * {@code toyctl train}, which creates the JVM's ahead-of-time (AOT) caches. The build of the
 * distribution runs this command.
 */
@Command(
    name = "train",
    description = {
      "Creates the start-up caches, with which nodes start faster and reach their full speed sooner."
          + " Runs a small store under load for a minute or two.",
      "Run this command once before a store sells: the first start of a clone makes only the short"
          + " training, and an unpacked archive has no caches. With --config, it also creates the"
          + " caches for the engine in this file, and for jvm.one-process. Running nodes use the new caches after their next start."
    })
final class TrainCommand extends ToyctlCommand {
  @Option(
      names = "--short",
      description = "Make only the short training, without load, unless the caches are current.")
  private boolean isShort;

  @Override
  public Integer call() throws IOException, InterruptedException {
    context.interruption().interruptThisThread();
    if (isShort) {
      if (context.distribution().aotCaches().areCurrent()) {
        output.say("the start-up caches are current");
        return ExitCode.OK;
      }
      AotCacheTraining.runShort(context.distribution());
    } else {
      AotCacheTraining.runLong(context.distribution(), Engine.BUILTIN);
      Engine engine =
          context.configFile() == null
              ? Engine.BUILTIN
              : context.settings().load().replication().engine();
      if (engine != Engine.BUILTIN) {
        AotCacheTraining.runLong(context.distribution(), engine);
      }
      if (context.configFile() != null && context.settings().load().jvm().oneProcess()) {
        AotCacheTraining.runShared(context.distribution(), engine);
      }
    }
    output.say("created the start-up caches");
    return ExitCode.OK;
  }

  /** The main class of the process that writes the AOT cache for {@code toyctl}. */
  static final class TypicalCommands {
    /**
     * The commands that run after {@code toyctl up}. Together they load the classes that the most
     * frequent uses of toyctl need, so that these classes get into the cache.
     */
    private static final List<String> COMMANDS =
        List.of("status", "status -o json", "buy Tux 1", "order get 0", "product list", "verify");

    private TypicalCommands() {}

    /**
     * Runs {@code toyctl up} with the given arguments, and then other commands with the same global
     * options. The exit code of the process is the exit code of the first command that fails.
     */
    public static void main(String[] words) {
      List<String> global = List.of(words).subList(0, List.of(words).indexOf("up"));
      int exitCode = ToyctlMain.RUNNER.run(Distribution::installed, words);
      for (String command : COMMANDS) {
        if (exitCode == ExitCode.OK) {
          List<String> arguments = new ArrayList<>(global);
          arguments.addAll(List.of(command.split(" ")));
          exitCode =
              ToyctlMain.RUNNER.run(Distribution::installed, arguments.toArray(String[]::new));
        }
      }
      System.exit(exitCode);
    }
  }
}
