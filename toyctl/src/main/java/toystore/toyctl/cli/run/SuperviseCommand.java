package toystore.toyctl.cli.run;

import static toystore.toyctl.cli.context.SettingsCheck.CERTIFICATE;
import static toystore.toyctl.cli.context.SettingsCheck.RECORDED_REPLICAS;
import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.client.Deadline;
import toystore.config.StoreConfig;
import toystore.config.logs.LogFileSettings;
import toystore.config.logs.LogTime;
import toystore.config.logs.OutputRotation;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.HostOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.process.Supervisor;

/**
 * {@code toyctl supervise}: the process that {@code toyctl up --supervise} or systemd starts. It
 * restarts crashed nodes.
 */
@Command(name = "supervise", hidden = true, description = "Restarts crashed nodes of this host.")
public final class SuperviseCommand implements Callable<Integer> {
  private final CommandContext context;

  @Mixin private final CatalogOption catalog = new CatalogOption();

  @Option(names = "--start", description = "First start the nodes of this host.")
  private boolean start;

  @Mixin private final HostOption host = new HostOption();

  public SuperviseCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    LogFileSettings logs = context.settings(CERTIFICATE).logs();
    OutputRotation.start(logs);
    if (start) {
      StoreConfig config = context.settings(STARTABLE, RECORDED_REPLICAS);
      context
          .cluster(config)
          .becomeSupervisor(host.nodes(config), catalog.file(), Deadline.in(context.timeout()));
    }
    new Supervisor(
            context.dataDirectory(),
            () -> context.cluster(context.settings(STARTABLE, RECORDED_REPLICAS)),
            catalog.file(),
            logs,
            line -> context.output().say(LogTime.text(Instant.now()) + " INFO supervisor " + line))
        .run(ProcessHandle.current().pid());
    return ExitCode.OK;
  }
}
