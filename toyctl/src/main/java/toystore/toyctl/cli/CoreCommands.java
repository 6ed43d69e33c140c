package toystore.toyctl.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.PROTECT;
import static toystore.toyctl.cli.usage.ListedCommand.Task.RUN;
import static toystore.toyctl.cli.usage.ListedCommand.Task.SELL;
import static toystore.toyctl.cli.usage.ListedCommand.Task.TOYCTL;

import java.util.List;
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
final class CoreCommands implements AddOn {
  @Override
  public List<ListedCommand> commands() {
    return List.of(
        RUN.command(
            "up", "Start the nodes of this host, and wait until people can buy", UpCommand.class),
        RUN.command("down", "Stop all nodes of this host", DownCommand.class),
        RUN.command(
            "status", "Say whether people can buy, and show every node", StatusCommand.class),
        RUN.command("run", "Run one node in this terminal", RunCommand.class),
        RUN.command("start", "Start single nodes", StartCommand.class),
        RUN.command("stop", "Stop single nodes", StopCommand.class),
        RUN.command("top", "Show orders per second, CPU time and memory", TopCommand.class),
        RUN.command("events", "Show what has happened to the nodes", EventsCommand.class),
        RUN.command("logs", "Print the logs of the nodes", LogsCommand.class),
        RUN.command("doctor", "Check this host and the settings", DoctorCommand.class),
        RUN.command("config", "Show, check and write settings", ConfigCommand.class),
        RUN.command("supervise", "", SuperviseCommand.class),
        SELL.command("buy", "Buy a product", BuyCommand.class),
        SELL.command("order", "Show, export, cancel and exchange orders", OrderCommand.class),
        PROTECT.command(
            "verify", "Compare the replicas, and the stock with the orders", VerifyCommand.class),
        TOYCTL.command("build", "Build the distribution from the sources", BuildCommand.class),
        TOYCTL.command(
            "train", "Create the start-up caches for selling at full speed", TrainCommand.class),
        TOYCTL.command(
            "completion",
            "Print a script with which a shell completes commands",
            CompletionCommand.class),
        TOYCTL.command("manual", "", ManualCommand.class),
        TOYCTL.command(
            "version", "Show the versions of the store and of Java", VersionCommand.class),
        TOYCTL.command("help", "Show the help of a command", HelpCommand.class));
  }

  @Override
  public List<Class<?>> subcommands(String command) {
    return switch (command) {
      case "config" ->
          List.of(ConfigCommand.ShowCommand.class, ConfigCommand.ValidateCommand.class);
      case "order" ->
          List.of(
              OrderCommand.GetCommand.class,
              OrderCommand.ListCommand.class,
              OrderCommand.WhyCommand.class);
      default -> List.of();
    };
  }
}
