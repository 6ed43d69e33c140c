package toystore.toyctl.cli;

import java.io.FileDescriptor;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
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
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.usage.CommandSetup;
import toystore.toyctl.cli.usage.ListedCommand;
import toystore.toyctl.cli.usage.Overview;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.process.Distribution;

/**
 * Finds the command that the arguments name, and runs it.
 *
 * @param parts the modules that have commands
 */
public record CommandRunner(Supplier<List<AddOn>> parts) {
  /** The commands that describe all other commands. */
  private static final Set<String> DESCRIBING = Set.of("help", "completion", "manual");

  /** {@code toyctl} itself. */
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
  private static final class Root {
    @Mixin private final GlobalOptions options = new GlobalOptions();
  }

  /** Runs one command with the output streams of this process, and returns its exit code. */
  int run(Supplier<Distribution> distribution, String... args) {
    if (List.of(args).contains("supervise")) {
      // By default, Java starts processes through a helper program of the JDK, which refuses an
      // older JVM after an update. Java reads this property at the first call of System.getenv.
      System.setProperty("jdk.lang.Process.launchMechanism", "FORK");
    }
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
  int run(Invocation invocation) {
    String[] args = invocation.arguments().toArray(String[]::new);
    CommandLine selected = commandLine(invocation, invocation.arguments()::contains);
    boolean needsAll =
        selected.getSubcommands().isEmpty()
            || selected.getSubcommands().keySet().stream().anyMatch(DESCRIBING::contains);
    CommandLine commands =
        needsAll
            ? commandLine(invocation, name -> true)
            : selected.setParameterExceptionHandler(new RetryWithAllCommands(this, invocation));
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
  private record RetryWithAllCommands(CommandRunner runner, Invocation invocation)
      implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException e, String[] args) {
      return runner.commandLine(invocation, name -> true).execute(args);
    }
  }

  /** Creates the command line with those commands whose names the predicate accepts. */
  public CommandLine commandLine(Invocation invocation, Predicate<String> wanted) {
    Root root = new Root();
    CommandContext context = new CommandContext(root.options, invocation);
    CommandLine commands = new CommandLine(root);
    List<AddOn> modules = parts.get();
    List<ListedCommand> all =
        modules.stream()
            .flatMap(module -> module.commands().stream())
            .sorted(ListedCommand.ORDER)
            .toList();
    for (ListedCommand listed : all) {
      if (wanted.test(listed.name())) {
        commands.addSubcommand(listed.name(), create(listed, modules));
      }
    }
    new Overview(all).replaceListIn(commands.getCommandSpec().usageMessage());
    return CommandSetup.apply(commands, context, invocation);
  }

  /** A command, with the subcommands of all modules in the order of its usage line. */
  private static CommandLine create(ListedCommand listed, List<AddOn> modules) {
    CommandLine command = new CommandLine(listed.type());
    String usage = command.getCommandSpec().usageMessage().synopsisSubcommandLabel();
    List<String> order = List.of(usage.split("[ (|)]+", -1));
    modules.stream()
        .flatMap(module -> module.subcommands(listed.name()).stream())
        // JDK 25 crashes when it writes a reference to a constructor of Picocli to an AOT cache,
        // because the class files of Picocli have an old version.
        .map(type -> new CommandLine(type))
        .sorted(Comparator.comparingInt(subcommand -> order.indexOf(subcommand.getCommandName())))
        .forEach(subcommand -> command.addSubcommand(subcommand));
    return command;
  }
}
