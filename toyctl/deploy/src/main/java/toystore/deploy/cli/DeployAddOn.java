package toystore.deploy.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.HOSTS;
import static toystore.toyctl.cli.usage.ListedCommand.Task.PROTECT;
import static toystore.toyctl.cli.usage.ListedCommand.Task.RUN;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import toystore.client.Deadline;
import toystore.deploy.cli.hosts.ConfigInitCommand;
import toystore.deploy.cli.hosts.ConfigPackCommand;
import toystore.deploy.cli.hosts.ServiceCommand;
import toystore.deploy.cli.membership.EngineCommand;
import toystore.deploy.cli.membership.JoinHostCommand;
import toystore.deploy.cli.membership.LeaderCommand;
import toystore.deploy.cli.membership.MemberCommand;
import toystore.deploy.cli.membership.RecoverCommand;
import toystore.deploy.cli.membership.ReplaceHostCommand;
import toystore.deploy.cli.membership.RestartCommand;
import toystore.deploy.cli.security.CertsCommand;
import toystore.deploy.cli.security.ReplaceAuthorityCommand;
import toystore.deploy.cli.security.TokenCommand;
import toystore.deploy.monitoring.Monitoring;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.usage.ListedCommand;
import toystore.toyctl.cluster.status.MonitoringService;

/** The commands for servers and hosts, and the control of Prometheus and Grafana. */
public final class DeployAddOn implements AddOn {
  private static final Duration MONITORING_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public List<ListedCommand> commands(CommandContext context) {
    return List.of(
        RUN.command(
            "restart", "Restart nodes one after the other", () -> new RestartCommand(context)),
        RUN.command(
            "service",
            "Let systemd run the nodes of this host",
            () ->
                new CommandLine(new ServiceCommand())
                    .addSubcommand(new ServiceCommand.InstallCommand(context))
                    .addSubcommand(new ServiceCommand.UninstallCommand(context))),
        PROTECT.command(
            "token",
            "Give clients access, and take it away",
            () ->
                new CommandLine(new TokenCommand())
                    .addSubcommand(new TokenCommand.CreateCommand(context))
                    .addSubcommand(new TokenCommand.ListCommand(context))
                    .addSubcommand(new TokenCommand.ReplaceCommand(context))
                    .addSubcommand(new TokenCommand.RevokeCommand(context))),
        PROTECT.command(
            "certs",
            "Issue and renew certificates",
            () ->
                new CommandLine(new CertsCommand())
                    .addSubcommand(new CertsCommand.InitCommand(context))
                    .addSubcommand(new CertsCommand.IssueCommand(context))
                    .addSubcommand(new CertsCommand.RenewCommand(context))
                    .addSubcommand(new ReplaceAuthorityCommand(context))),
        HOSTS.command(
            "member",
            "Add or remove replicas, and add or replace hosts",
            () ->
                new CommandLine(new MemberCommand())
                    .addSubcommand(new MemberCommand.ListCommand(context))
                    .addSubcommand(new MemberCommand.AddCommand(context))
                    .addSubcommand(new MemberCommand.RemoveCommand(context))
                    .addSubcommand(new JoinHostCommand(context))
                    .addSubcommand(new ReplaceHostCommand(context))),
        HOSTS.command(
            "leader",
            "Let another replica lead",
            () ->
                new CommandLine(new LeaderCommand())
                    .addSubcommand(new LeaderCommand.TransferCommand(context))),
        HOSTS.command(
            "engine",
            "Change the engine that replicates the data",
            () ->
                new CommandLine(new EngineCommand())
                    .addSubcommand(new EngineCommand.ConvertCommand(context))),
        HOSTS.command(
            "recover",
            "Make this host the whole store, after the others are lost",
            () -> new RecoverCommand(context)));
  }

  @Override
  public List<Object> subcommands(CommandContext context, String command) {
    return command.equals("config")
        ? List.of(new ConfigInitCommand(context), new ConfigPackCommand(context))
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
