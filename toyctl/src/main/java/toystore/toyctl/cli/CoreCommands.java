package toystore.toyctl.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.PROTECT;
import static toystore.toyctl.cli.usage.ListedCommand.Task.RUN;
import static toystore.toyctl.cli.usage.ListedCommand.Task.SELL;
import static toystore.toyctl.cli.usage.ListedCommand.Task.TOYCTL;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.diagnosis.ConfigCommand;
import toystore.toyctl.cli.diagnosis.DoctorCommand;
import toystore.toyctl.cli.diagnosis.EventsCommand;
import toystore.toyctl.cli.diagnosis.LogsCommand;
import toystore.toyctl.cli.diagnosis.TopCommand;
import toystore.toyctl.cli.diagnosis.VerifyCommand;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.order.BuyCommand;
import toystore.toyctl.cli.order.OrderCommand;
import toystore.toyctl.cli.run.DownCommand;
import toystore.toyctl.cli.run.RunCommand;
import toystore.toyctl.cli.run.StartCommand;
import toystore.toyctl.cli.run.StatusCommand;
import toystore.toyctl.cli.run.StopCommand;
import toystore.toyctl.cli.run.SuperviseCommand;
import toystore.toyctl.cli.run.UpCommand;
import toystore.toyctl.cli.usage.BuildCommand;
import toystore.toyctl.cli.usage.CompletionCommand;
import toystore.toyctl.cli.usage.HelpCommand;
import toystore.toyctl.cli.usage.ListedCommand;
import toystore.toyctl.cli.usage.ManualCommand;

/** The commands that run a store on this host, buy from it and verify it. */
final class CoreCommands {
  private CoreCommands() {}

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
            "top", "Show orders per second, CPU time and memory", () -> new TopCommand(context)),
        RUN.command(
            "events", "Show what has happened to the nodes", () -> new EventsCommand(context)),
        RUN.command("logs", "Print the logs of the nodes", () -> new LogsCommand(context)),
        RUN.command("doctor", "Check this host and the settings", () -> new DoctorCommand(context)),
        RUN.command(
            "config",
            "Show, check and write settings",
            () ->
                group(
                    context,
                    new ConfigCommand(),
                    new ConfigCommand.ShowCommand(context),
                    new ConfigCommand.ValidateCommand(context))),
        RUN.command("supervise", "", () -> new SuperviseCommand(context)),
        SELL.command("buy", "Buy a product", () -> new BuyCommand(context)),
        SELL.command(
            "order",
            "Show, export, cancel and exchange orders",
            () ->
                group(
                    context,
                    new OrderCommand(),
                    new OrderCommand.GetCommand(context),
                    new OrderCommand.ListCommand(context),
                    new OrderCommand.WhyCommand(context))),
        PROTECT.command(
            "verify",
            "Compare the replicas, and the stock with the orders",
            () -> new VerifyCommand(context)),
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

  /** A command with its own subcommands and those of add-ons, in the order of its usage line. */
  private static CommandLine group(CommandContext context, Object parent, Object... own) {
    CommandLine group = new CommandLine(parent);
    List<Object> all = new ArrayList<>(List.of(own));
    AddOn.installed()
        .forEach(addOn -> all.addAll(addOn.subcommands(context, group.getCommandName())));
    List<String> usage =
        List.of(
            group.getCommandSpec().usageMessage().synopsisSubcommandLabel().split("[ (|)]+", -1));
    all.stream()
        .map(command -> new CommandLine(command))
        .sorted(Comparator.comparingInt(command -> usage.indexOf(command.getCommandName())))
        .forEach(command -> group.addSubcommand(command));
    return group;
  }
}
