package toystore.toyctl.cli;

import java.io.FileDescriptor;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.GlobalOptions;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.cli.context.StandardStream;
import toystore.toyctl.cli.diagnosis.ConfigCommand;
import toystore.toyctl.cli.diagnosis.DoctorCommand;
import toystore.toyctl.cli.diagnosis.EventsCommand;
import toystore.toyctl.cli.diagnosis.LogsCommand;
import toystore.toyctl.cli.diagnosis.TopCommand;
import toystore.toyctl.cli.experiment.BrokenDemoCommand;
import toystore.toyctl.cli.experiment.ChaosCommand;
import toystore.toyctl.cli.experiment.DemoCommand;
import toystore.toyctl.cli.experiment.EvaluateCommand;
import toystore.toyctl.cli.experiment.RecordedDemoCommand;
import toystore.toyctl.cli.experiment.SaleDemoCommand;
import toystore.toyctl.cli.experiment.SimulateCommand;
import toystore.toyctl.cli.hosts.ConfigInitCommand;
import toystore.toyctl.cli.hosts.ServiceCommand;
import toystore.toyctl.cli.membership.MemberCommand;
import toystore.toyctl.cli.membership.RecoverCommand;
import toystore.toyctl.cli.membership.ReplaceHostCommand;
import toystore.toyctl.cli.usage.BuildCommand;
import toystore.toyctl.cli.usage.CommandSetup;
import toystore.toyctl.cli.usage.CompletionCommand;
import toystore.toyctl.cli.usage.HelpCommand;
import toystore.toyctl.cli.usage.ManualCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.process.Distribution;

/** The command line of the toy store. */
@Command(
    name = "toyctl",
    description = "Starts, operates, queries and tests the toy store.",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    versionProvider = VersionCommand.Provider.class,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      " 0:done",
      " 1:failed",
      " 2:invalid argument or setting",
      " 3:not running",
      " 4:state unknown",
      " 5:timed out, may still finish",
      " 6:port or data directory in use",
      " 7:verification failed",
      "10:people can buy, but a node is not ready (status)",
      "11:nobody can buy (status)"
    })
public final class ToyctlMain {
  private static final String HELP = "help";
  private static final String COMPLETION = "completion";
  private static final String MANUAL = "manual";

  /** The commands that describe all other commands. */
  private static final Set<String> DESCRIBING = Set.of(HELP, COMPLETION, MANUAL);

  @Mixin private final GlobalOptions options = new GlobalOptions();

  private ToyctlMain() {}

  public static void main(String[] args) {
    System.exit(run(args));
  }

  /** Runs one command with the output streams of this process, and returns its exit code. */
  static int run(String... args) {
    return run(Distribution::installed, args);
  }

  static int run(Supplier<Distribution> distribution, String... args) {
    StandardStream out = new StandardStream(FileDescriptor.out);
    StandardStream err = new StandardStream(FileDescriptor.err);
    // If the user interrupts the command, the process ends as soon as this object is closed.
    try (Interruption interruption = new Interruption()) {
      PrintWriter errors = err.writer();
      Invocation invocation =
          new Invocation(out.writer(), errors, distribution, List.of(args), interruption);
      int exitCode = run(invocation);
      String lost = out.failure();
      if (lost != null) {
        errors.println("toyctl: standard output: cannot be written: " + lost);
      }
      return exitCode == ExitCode.OK && (lost != null || err.failure() != null)
          ? ExitCode.FAILED
          : exitCode;
    }
  }

  /**
   * Runs one command. Setting up all commands would take longer than running some of them.
   * Therefore this method sets up only those commands whose names occur among the arguments. If the
   * arguments cannot be parsed in this way, the method sets up all commands.
   */
  public static int run(Invocation invocation) {
    String[] args = invocation.arguments().toArray(String[]::new);
    CommandLine selected = commandLine(invocation, invocation.arguments()::contains);
    boolean needsAll =
        selected.getSubcommands().isEmpty()
            || selected.getSubcommands().keySet().stream().anyMatch(DESCRIBING::contains);
    CommandLine commands =
        needsAll
            ? commandLine(invocation, name -> true)
            : selected.setParameterExceptionHandler(new RetryWithAllCommands(invocation));
    int exitCode = commands.execute(args);
    invocation.out().flush();
    invocation.err().flush();
    return exitCode;
  }

  /**
   * Parses the arguments again with all commands, which gives a better error message. This class is
   * not a lambda, because JDK 25 cannot store a lambda in an AOT cache if the lambda implements an
   * interface whose class file has an old version.
   */
  private record RetryWithAllCommands(Invocation invocation) implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException e, String[] args) {
      return commandLine(invocation, name -> true).execute(args);
    }
  }

  /** Creates the command line with those commands whose names the predicate accepts. */
  static CommandLine commandLine(Invocation invocation, Predicate<String> wanted) {
    ToyctlMain main = new ToyctlMain();
    CommandContext context = new CommandContext(main.options, invocation);
    CommandLine commands = new CommandLine(main);
    commands(context)
        .forEach(
            (name, command) -> {
              if (wanted.test(name)) {
                commands.addSubcommand(name, command.get());
              }
            });
    return CommandSetup.apply(commands, context, invocation);
  }

  /**
   * All commands, in the order in which the help lists them. Do not use references to constructors
   * of Picocli classes here. Their class files have an old version, and JDK 25 crashes when it
   * writes such a reference to an AOT cache.
   */
  private static Map<String, Supplier<Object>> commands(CommandContext context) {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("up", () -> new UpCommand(context));
    commands.put("down", () -> new DownCommand(context));
    commands.put("start", () -> new StartCommand(context));
    commands.put("stop", () -> new StopCommand(context));
    commands.put("restart", () -> new RestartCommand(context));
    commands.put("heal", () -> new HealCommand(context));
    commands.put("recover", () -> new RecoverCommand(context));
    commands.put(
        "leader",
        () ->
            new CommandLine(new LeaderCommand())
                .addSubcommand(new LeaderCommand.TransferCommand(context)));
    commands.put(
        "member",
        () ->
            new CommandLine(new MemberCommand())
                .addSubcommand(new MemberCommand.ListCommand(context))
                .addSubcommand(new MemberCommand.AddCommand(context))
                .addSubcommand(new MemberCommand.RemoveCommand(context))
                .addSubcommand(new ReplaceHostCommand(context)));
    commands.put("status", () -> new StatusCommand(context));
    commands.put("doctor", () -> new DoctorCommand(context));
    commands.put(
        "config",
        () ->
            new CommandLine(new ConfigCommand())
                .addSubcommand(new ConfigCommand.ShowCommand(context))
                .addSubcommand(new ConfigCommand.ValidateCommand(context))
                .addSubcommand(new ConfigInitCommand(context))
                .addSubcommand(new ConfigPackCommand(context)));
    commands.put("top", () -> new TopCommand(context));
    commands.put("events", () -> new EventsCommand(context));
    commands.put("logs", () -> new LogsCommand(context));
    commands.put("checkout", () -> CheckoutCommand.withSubcommands(context));
    commands.put("feed", () -> new FeedCommand(context));
    commands.put("report", () -> new ReportCommand(context));
    commands.put(
        "product",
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
                .addSubcommand(new ProductChangeCommands.HistoryCommand(context)));
    commands.put("pool", () -> PoolCommand.withSubcommands(context));
    commands.put("buy", () -> new BuyCommand(context));
    commands.put(
        "order",
        () ->
            new CommandLine(new OrderCommand())
                .addSubcommand(new OrderCommand.GetCommand(context))
                .addSubcommand(new OrderCommand.ListCommand(context))
                .addSubcommand(new OrderCommand.ExportCommand(context))
                .addSubcommand(new OrderCommand.WhyCommand(context))
                .addSubcommand(new CancelCommand(context)));
    commands.put("verify", () -> new VerifyCommand(context));
    commands.put("load", () -> new LoadCommand(context));
    commands.put("bench", () -> new BenchCommand(context));
    commands.put("evaluate", () -> new EvaluateCommand(context));
    commands.put(
        "demo",
        () ->
            new CommandLine(new DemoCommand(context))
                .addSubcommand(new SaleDemoCommand(context))
                .addSubcommand(new DemoCommand.CrashCommand(context))
                .addSubcommand(new RecordedDemoCommand(context))
                .addSubcommand(new BrokenDemoCommand(context)));
    commands.put(
        "engine",
        () ->
            new CommandLine(new EngineCommand())
                .addSubcommand(new EngineCommand.ConvertCommand(context)));
    commands.put(
        "certs",
        () ->
            new CommandLine(new CertsCommand())
                .addSubcommand(new CertsCommand.InitCommand(context))
                .addSubcommand(new CertsCommand.IssueCommand(context))
                .addSubcommand(new CertsCommand.RenewCommand(context))
                .addSubcommand(new ReplaceAuthorityCommand(context)));
    commands.put(
        "token",
        () ->
            new CommandLine(new TokenCommand())
                .addSubcommand(new TokenCommand.CreateCommand(context))
                .addSubcommand(new TokenCommand.ListCommand(context))
                .addSubcommand(new TokenCommand.ReplaceCommand(context))
                .addSubcommand(new TokenCommand.RevokeCommand(context)));
    commands.put(
        "backup",
        () ->
            new CommandLine(new BackupCommand())
                .addSubcommand(new BackupCommand.CreateCommand(context))
                .addSubcommand(new BackupCommand.ListCommand(context))
                .addSubcommand(new BackupCommand.CheckCommand(context))
                .addSubcommand(new BackupCommand.RestoreCommand(context)));
    commands.put(
        "archive",
        () ->
            new CommandLine(new ArchiveCommand())
                .addSubcommand(new ArchiveCommand.CreateCommand(context))
                .addSubcommand(new ArchiveCommand.CheckCommand(context)));
    commands.put(
        "service",
        () ->
            new CommandLine(new ServiceCommand())
                .addSubcommand(new ServiceCommand.InstallCommand(context))
                .addSubcommand(new ServiceCommand.UninstallCommand(context)));
    commands.put("chaos", () -> new ChaosCommand(context));
    commands.put("simulate", () -> new SimulateCommand(context));
    commands.put("check", () -> new CheckCommand(context));
    commands.put("build", () -> new BuildCommand());
    commands.put("train", () -> new TrainCommand(context));
    commands.put("supervise", () -> new SuperviseCommand(context));
    commands.put(COMPLETION, () -> new CompletionCommand());
    commands.put(MANUAL, () -> new ManualCommand());
    commands.put("version", () -> new VersionCommand(context));
    commands.put(HELP, () -> new HelpCommand());
    return commands;
  }
}
