package toystore.deploy.cli.membership;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_DIRECTORY;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.backup.recovery.LogFiles;
import toystore.deploy.engine.EngineConverter;
import toystore.deploy.engine.StoppedStore;
import toystore.settings.EngineChange;
import toystore.settings.RecordedSettings;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl engine …} */
@Command(
    name = "engine",
    description = "Changes the engine that replicates the data of a store.",
    synopsisSubcommandLabel = "convert",
    subcommands = {EngineCommand.ConvertCommand.class})
public final class EngineCommand {
  /** {@code toyctl engine convert} */
  @Command(
      name = "convert",
      description = {
        "Moves a stopped store to another engine. All orders, products and settings remain.",
        "The command first compares the replicas, and changes nothing if they differ. If the"
            + " command is interrupted, run it again: nodes do not start before the change is"
            + " complete. To go back, convert the store to its previous engine."
      })
  public static final class ConvertCommand extends ToyctlCommand {
    @Option(
        names = "--to",
        paramLabel = "builtin|ratis",
        required = true,
        description = "The new engine.")
    private Engine to = Engine.BUILTIN;

    @Option(names = "--dry-run", description = "Check the store, but do not move it.")
    private boolean dryRun;

    @Option(
        names = "--skip-verify",
        description =
            "Do not compare the replicas. Required if the store has several hosts: run 'toyctl"
                + " verify', stop the store on all hosts, then run this command on each host.")
    private boolean skipVerify;

    /** The JSON output. */
    record Converted(String from, String to, boolean changed, List<String> replicas) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
      Path data = context.dataDirectory();
      RecordedSettings recorded = ClusterFile.read(data);
      if (recorded == null) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "data directory " + data,
            "it contains no store; the setting replication.engine selects the engine of a new one",
            "TOYSTORE_REPLICATION_ENGINE=" + EngineChange.name(to) + " toyctl up");
      }
      Engine from = recorded.engine();
      StoreConfig config = context.settings().load(OWN_DIRECTORY, OWN_PORTS).withEngine(from);
      ClusterFile.checkReplicas(data, config, context.configFile() != null);
      new StartObstacles(data).requireOneHistory(config);
      Engine unfinished = EngineChange.read(data);
      if (unfinished == null && from == to) {
        report(new Converted(name(from), name(to), false, List.of()), "the store already uses");
        return ExitCode.OK;
      }
      context.interruption().interruptThisThread();
      convert(config, from, unfinished, context.clients().nodes(config));
      return ExitCode.OK;
    }

    private void convert(
        StoreConfig config, Engine from, @Nullable Engine unfinished, NodeClient client)
        throws IOException, InterruptedException {
      Path data = context.dataDirectory();
      List<Node> replicas = NodePorts.local(config.replicas());
      requireOneHost(config.replicas(), replicas);
      new StoppedStore(config, data, client).require();
      LogFiles.requireSpace(data, replicas);
      EngineConverter converter =
          new EngineConverter(
              config,
              data,
              context.configFile(),
              context.distribution(),
              client,
              context.timeout(),
              output::progress);
      // Skip this comparison if an earlier conversion was interrupted, because the replicas cannot
      // start until the conversion is complete.
      if (!skipVerify && unfinished == null) {
        converter.verify(replicas, from);
      }
      Converted result =
          new Converted(name(from), name(to), !dryRun, replicas.stream().map(Node::name).toList());
      if (dryRun) {
        report(result, "the store can be moved to");
        return;
      }
      converter.move(replicas, unfinished == null ? from : other(to), to);
      if (!skipVerify) {
        converter.verify(replicas, to);
        converter.deletePreviousLogs(replicas);
      }
      report(result, "the store now uses");
      warnAboutSettings();
    }

    private static Engine other(Engine engine) {
      return engine == Engine.BUILTIN ? Engine.RATIS : Engine.BUILTIN;
    }

    /**
     * Fails if the store has replicas on other hosts, unless {@code --skip-verify} was given. This
     * command cannot start those replicas in order to compare them.
     */
    private void requireOneHost(List<Node> all, List<Node> local) {
      List<String> remote =
          all.stream()
              .filter(node -> !local.contains(node))
              .map(node -> node.name() + " on " + node.host())
              .toList();
      if (!remote.isEmpty() && !skipVerify) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "the store has replicas on other hosts",
            String.join(", ", remote)
                + "; run 'toyctl verify' while the store runs, stop the store on all hosts, and"
                + " then run this command on each host with --skip-verify",
            EngineChange.command(to) + " --skip-verify");
      }
    }

    private void report(Converted result, String what) {
      output.outcome(result, () -> what + " the engine " + result.to());
    }

    /**
     * Warns if the settings still select the old engine, because the next start would then fail.
     */
    private void warnAboutSettings() {
      Engine set = context.settings().load(OWN_PORTS).replication().engine();
      if (set != to) {
        output.warn(
            "the settings still contain replication.engine: "
                + name(set)
                + "; remove this setting before the next start");
      }
    }

    private static String name(Engine engine) {
      return EngineChange.name(engine);
    }
  }
}
