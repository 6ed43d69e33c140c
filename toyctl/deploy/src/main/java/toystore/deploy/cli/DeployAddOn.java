package toystore.deploy.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.HOSTS;
import static toystore.toyctl.cli.usage.ListedCommand.Task.PROTECT;
import static toystore.toyctl.cli.usage.ListedCommand.Task.RUN;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import toystore.deploy.cli.hosts.ConfigInitCommand;
import toystore.deploy.cli.hosts.ConfigPackCommand;
import toystore.deploy.cli.hosts.ServiceCommand;
import toystore.deploy.cli.membership.EngineCommand;
import toystore.deploy.cli.membership.LeaderCommand;
import toystore.deploy.cli.membership.MemberCommand;
import toystore.deploy.cli.membership.RecoverCommand;
import toystore.deploy.cli.membership.RestartCommand;
import toystore.deploy.cli.security.CertsCommand;
import toystore.deploy.cli.security.TokenCommand;
import toystore.deploy.monitoring.Monitoring;
import toystore.internal.time.Deadline;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.usage.ListedCommand;
import toystore.toyctl.cluster.status.MonitoringService;

/**
 * The toyctl add-on for deployment. It provides the commands for servers and hosts, and starts and
 * stops Prometheus and Grafana.
 */
public final class DeployAddOn implements AddOn {
  private static final Duration MONITORING_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public List<ListedCommand> commands() {
    return List.of(
        RUN.command("restart", "Restart nodes one after the other", RestartCommand.class),
        RUN.command("service", "Let systemd run the nodes of this host", ServiceCommand.class),
        PROTECT.command("token", "Give clients access, and take it away", TokenCommand.class),
        PROTECT.command("certs", "Issue and renew certificates", CertsCommand.class),
        HOSTS.command(
            "member", "Add or remove replicas, and add or replace hosts", MemberCommand.class),
        HOSTS.command("leader", "Let another replica lead", LeaderCommand.class),
        HOSTS.command("engine", "Change the engine that replicates the data", EngineCommand.class),
        HOSTS.command(
            "recover",
            "Make this host the whole store, after the others are lost",
            RecoverCommand.class));
  }

  @Override
  public List<Class<?>> subcommands(String command) {
    return command.equals("config")
        ? List.of(ConfigInitCommand.class, ConfigPackCommand.class)
        : List.of();
  }

  @Override
  public List<MonitoringService> startMonitoring(
      CommandContext context, StoreConfig config, boolean isRequested) throws InterruptedException {
    Path data = context.dataDirectory();
    Monitoring programs = new Monitoring(data);
    return isRequested || programs.isWanted()
        ? programs.start(
            config,
            data,
            context.distribution().home(),
            // Grafana's package uses /usr/sbin, which the PATH of ordinary users often lacks.
            Objects.requireNonNullElse(System.getenv("PATH"), "") + ":/usr/sbin",
            Deadline.in(MONITORING_TIMEOUT))
        : List.of();
  }

  @Override
  public List<MonitoringService> runningMonitoring(CommandContext context) {
    return new Monitoring(context.dataDirectory()).running();
  }

  @Override
  public List<String> stopMonitoring(CommandContext context, Deadline deadline)
      throws IOException, InterruptedException {
    return new Monitoring(context.dataDirectory()).stop(deadline);
  }
}
