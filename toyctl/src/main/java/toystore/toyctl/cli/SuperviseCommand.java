package toystore.toyctl.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.client.ApiHttpClient;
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
final class SuperviseCommand implements Callable<Integer> {
  private final CommandContext context;

  @Option(
      names = "--catalog",
      paramLabel = "FILE",
      description = "File with the products of a new store (default: config/catalog.csv).")
  private @Nullable Path catalog;

  @Option(names = "--start", description = "First start the nodes of this host.")
  private boolean start;

  @Mixin private final HostOption host = new HostOption();

  SuperviseCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    LogFileSettings logs = context.uncheckedConfig().logs();
    OutputRotation.start(logs);
    try (ApiHttpClient http = new ApiHttpClient()) {
      if (start) {
        StoreConfig config = context.supervisorConfig();
        context
            .cluster(config, http)
            .becomeSupervisor(host.nodes(config), catalog, Deadline.in(context.timeout()));
      }
      new Supervisor(
              context.dataDirectory(),
              () -> context.cluster(context.supervisorConfig(), http),
              catalog,
              logs,
              line ->
                  context.output().say(LogTime.text(Instant.now()) + " INFO supervisor " + line))
          .run(ProcessHandle.current().pid());
    }
    return ExitCode.OK;
  }
}
