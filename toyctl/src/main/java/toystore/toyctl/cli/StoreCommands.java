package toystore.toyctl.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.HOSTS;
import static toystore.toyctl.cli.usage.ListedCommand.Task.PROTECT;
import static toystore.toyctl.cli.usage.ListedCommand.Task.RUN;
import static toystore.toyctl.cli.usage.ListedCommand.Task.SELL;
import static toystore.toyctl.cli.usage.ListedCommand.Task.TOYCTL;

import java.util.List;
import picocli.CommandLine;
import toystore.toyctl.cli.backup.ArchiveCommand;
import toystore.toyctl.cli.backup.BackupCommand;
import toystore.toyctl.cli.backup.CompareCommand;
import toystore.toyctl.cli.backup.FollowCommand;
import toystore.toyctl.cli.backup.RestoreCommand;
import toystore.toyctl.cli.backup.VerifyCommand;
import toystore.toyctl.cli.calloff.PayoutCommand;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.diagnosis.ConfigCommand;
import toystore.toyctl.cli.diagnosis.DoctorCommand;
import toystore.toyctl.cli.diagnosis.EventsCommand;
import toystore.toyctl.cli.diagnosis.LogsCommand;
import toystore.toyctl.cli.diagnosis.TopCommand;
import toystore.toyctl.cli.hosts.ConfigInitCommand;
import toystore.toyctl.cli.hosts.ConfigPackCommand;
import toystore.toyctl.cli.hosts.ServiceCommand;
import toystore.toyctl.cli.membership.EngineCommand;
import toystore.toyctl.cli.membership.JoinHostCommand;
import toystore.toyctl.cli.membership.MemberCommand;
import toystore.toyctl.cli.membership.RecoverCommand;
import toystore.toyctl.cli.membership.ReplaceHostCommand;
import toystore.toyctl.cli.order.BuyCommand;
import toystore.toyctl.cli.order.CancelCommand;
import toystore.toyctl.cli.order.CheckoutCommand;
import toystore.toyctl.cli.order.ExchangeCommand;
import toystore.toyctl.cli.order.FeedCommand;
import toystore.toyctl.cli.order.OrderCommand;
import toystore.toyctl.cli.pool.PoolCommand;
import toystore.toyctl.cli.product.ProductChangeCommands;
import toystore.toyctl.cli.product.ProductCommand;
import toystore.toyctl.cli.product.StockCommands;
import toystore.toyctl.cli.productfile.ProductFileCommands;
import toystore.toyctl.cli.report.ReportCommand;
import toystore.toyctl.cli.report.TakingsCommand;
import toystore.toyctl.cli.run.DownCommand;
import toystore.toyctl.cli.run.HealCommand;
import toystore.toyctl.cli.run.LeaderCommand;
import toystore.toyctl.cli.run.RehearseCommand;
import toystore.toyctl.cli.run.RestartCommand;
import toystore.toyctl.cli.run.RunCommand;
import toystore.toyctl.cli.run.StartCommand;
import toystore.toyctl.cli.run.StatusCommand;
import toystore.toyctl.cli.run.StopCommand;
import toystore.toyctl.cli.run.SuperviseCommand;
import toystore.toyctl.cli.run.UpCommand;
import toystore.toyctl.cli.security.CertsCommand;
import toystore.toyctl.cli.security.ReplaceAuthorityCommand;
import toystore.toyctl.cli.security.TokenCommand;
import toystore.toyctl.cli.ticket.TicketCommand;
import toystore.toyctl.cli.usage.BuildCommand;
import toystore.toyctl.cli.usage.CompletionCommand;
import toystore.toyctl.cli.usage.HelpCommand;
import toystore.toyctl.cli.usage.ListedCommand;
import toystore.toyctl.cli.usage.ManualCommand;

/** The commands of operators and sellers. */
final class StoreCommands {
  private StoreCommands() {}

  /** In the order in which the help lists them. */
  static List<ListedCommand> all(CommandContext context) {
    return List.of(
        RUN.command(
            "up",
            "Start the nodes of this host, and wait until people can buy",
            () -> new UpCommand(context)),
        RUN.command("down", "Stop all nodes of this host", () -> new DownCommand(context)),
        RUN.command(
            "status",
            "Say whether people can buy, and show every node",
            () -> new StatusCommand(context)),
        RUN.command("run", "Run one node in this terminal", () -> new RunCommand(context)),
        RUN.command("start", "Start single nodes", () -> new StartCommand(context)),
        RUN.command("stop", "Stop single nodes", () -> new StopCommand(context)),
        RUN.command(
            "restart", "Restart nodes one after the other", () -> new RestartCommand(context)),
        RUN.command("rehearse", "Warm the store up for a rush", () -> new RehearseCommand(context)),
        RUN.command(
            "top", "Show orders per second, CPU time and memory", () -> new TopCommand(context)),
        RUN.command(
            "events", "Show what has happened to the nodes", () -> new EventsCommand(context)),
        RUN.command("logs", "Print the logs of the nodes", () -> new LogsCommand(context)),
        RUN.command("doctor", "Check this host and the settings", () -> new DoctorCommand(context)),
        RUN.command(
            "config",
            "Show, check and write settings",
            () ->
                new CommandLine(new ConfigCommand())
                    .addSubcommand(new ConfigCommand.ShowCommand(context))
                    .addSubcommand(new ConfigCommand.ValidateCommand(context))
                    .addSubcommand(new ConfigInitCommand(context))
                    .addSubcommand(new ConfigPackCommand(context))),
        RUN.command(
            "service",
            "Let systemd run the nodes of this host",
            () ->
                new CommandLine(new ServiceCommand())
                    .addSubcommand(new ServiceCommand.InstallCommand(context))
                    .addSubcommand(new ServiceCommand.UninstallCommand(context))),
        RUN.command("supervise", "", () -> new SuperviseCommand(context)),
        SELL.command(
            "product",
            "Show, change, import and export products",
            () ->
                new CommandLine(new ProductCommand())
                    .addSubcommand(new ProductCommand.ListCommand(context))
                    .addSubcommand(new ProductCommand.GetCommand(context))
                    .addSubcommand(new ProductChangeCommands.AddCommand(context))
                    .addSubcommand(new ProductChangeCommands.PriceCommand(context))
                    .addSubcommand(new ProductChangeCommands.RestockCommand(context))
                    .addSubcommand(new StockCommands.SetCommand(context))
                    .addSubcommand(new StockCommands.AdjustCommand(context))
                    .addSubcommand(new StockCommands.CountCommand(context))
                    .addSubcommand(new ProductChangeCommands.RetireCommand(context))
                    .addSubcommand(new ProductFileCommands.ImportCommand(context))
                    .addSubcommand(new ProductFileCommands.ExportCommand(context))
                    .addSubcommand(new ProductChangeCommands.HistoryCommand(context))),
        SELL.command(
            "pool",
            "Show and change stock that products share, such as a hall",
            () -> PoolCommand.withSubcommands(context)),
        SELL.command("buy", "Buy a product", () -> new BuyCommand(context)),
        SELL.command(
            "checkout",
            "Reserve a basket, and confirm or release it",
            () -> CheckoutCommand.withSubcommands(context)),
        SELL.command(
            "order",
            "Show, export, cancel and exchange orders",
            () ->
                new CommandLine(new OrderCommand())
                    .addSubcommand(new OrderCommand.GetCommand(context))
                    .addSubcommand(new OrderCommand.ListCommand(context))
                    .addSubcommand(new OrderCommand.ExportCommand(context))
                    .addSubcommand(new OrderCommand.WhyCommand(context))
                    .addSubcommand(new CancelCommand(context))
                    .addSubcommand(new ExchangeCommand(context))
                    .addSubcommand(new PayoutCommand(context))),
        SELL.command(
            "ticket",
            "Show, replace and admit tickets",
            () -> TicketCommand.withSubcommands(context)),
        SELL.command(
            "report",
            "Show units and money for each day and product",
            () -> new ReportCommand(context)),
        SELL.command(
            "takings",
            "Show a day's money by cash, card and shop",
            () -> new TakingsCommand(context)),
        SELL.command(
            "feed", "Print every change of checkouts and orders", () -> new FeedCommand(context)),
        PROTECT.command(
            "backup",
            "Create, check and restore backups",
            () ->
                new CommandLine(new BackupCommand())
                    .addSubcommand(new BackupCommand.CreateCommand(context))
                    .addSubcommand(new FollowCommand(context))
                    .addSubcommand(new BackupCommand.ListCommand(context))
                    .addSubcommand(new BackupCommand.CheckCommand(context))
                    .addSubcommand(new CompareCommand(context))
                    .addSubcommand(new RestoreCommand(context))),
        PROTECT.command(
            "archive",
            "Move old orders to files",
            () ->
                new CommandLine(new ArchiveCommand())
                    .addSubcommand(new ArchiveCommand.CreateCommand(context))
                    .addSubcommand(new ArchiveCommand.CheckCommand(context))),
        PROTECT.command(
            "verify",
            "Compare the replicas, and the stock with the orders",
            () -> new VerifyCommand(context)),
        PROTECT.command(
            "heal", "Rebuild a damaged node from the others", () -> new HealCommand(context)),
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
            () -> new RecoverCommand(context)),
        TOYCTL.command(
            "build", "Build the distribution from the sources", () -> new BuildCommand()),
        TOYCTL.command(
            "train",
            "Create the start-up caches for selling at full speed",
            () -> new TrainCommand(context)),
        TOYCTL.command(
            "completion",
            "Print a script with which a shell completes commands",
            () -> new CompletionCommand()),
        TOYCTL.command("manual", "", () -> new ManualCommand()),
        TOYCTL.command(
            "version",
            "Show the versions of the store and of Java",
            () -> new VersionCommand(context)),
        TOYCTL.command("help", "Show the help of a command", () -> new HelpCommand()));
  }
}
