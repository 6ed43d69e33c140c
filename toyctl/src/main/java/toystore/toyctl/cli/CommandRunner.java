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
 * Finds the command that the arguments select, and runs it.
 *
 * @param parts supplies the modules that contribute commands
 */
public record CommandRunner(Supplier<List<AddOn>> parts) {
  /**
   * The commands whose output describes all other commands. Before one of them runs, every command
   * must be registered with Picocli.
   */
  private static final Set<String> DESCRIBING = Set.of("help", "completion", "manual");

  /** The top-level command {@code toyctl}, of which all other commands are subcommands. */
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
        "11:nobody can buy (status; other commands after a rollback)"
      })
  private static final class Root {
    @Mixin private final GlobalOptions options = new GlobalOptions();
  }

  /** Runs one command with the output streams of this process, and returns its exit code. */
  int run(Supplier<Distribution> distribution, String... args) {
    if (List.of(args).contains("supervise")) {
      // The supervisor runs for a long time, and the JDK may be updated meanwhile. By default, Java
      // starts processes through a helper program of the JDK, and the updated helper refuses to
      // work for an older JVM. FORK needs no helper. The property must be set this early, because
      // Java reads it at the first call of System.getenv.
      System.setProperty("jdk.lang.Process.launchMechanism", "FORK");
    }
    StandardStream out = new StandardStream(FileDescriptor.out);
    StandardStream err = new StandardStream(FileDescriptor.err);
    // After Ctrl-C, the process ends as soon as the Interruption is closed. So all output must be
    // printed inside this block.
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
   * Runs one command, and returns its exit code. Registering all commands with Picocli takes longer
   * than running some of the commands. Therefore this method registers only those commands whose
   * names occur among the arguments. If the arguments then cannot be parsed, it registers all
   * commands and parses again.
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

  /**
   * Creates a command with the subcommands that all modules contribute to it. The subcommands are
   * sorted in the order in which the command's usage line lists them.
   */
  private static CommandLine create(ListedCommand listed, List<AddOn> modules) {
    CommandLine command = new CommandLine(listed.type());
    String usage = command.getCommandSpec().usageMessage().synopsisSubcommandLabel();
    List<String> order = List.of(usage.split("[ (|)]+", -1));
    modules.stream()
        .flatMap(module -> module.subcommands(listed.name()).stream())
        // Do not replace this lambda with CommandLine::new. JDK 25 crashes when it writes a
        // reference to a Picocli constructor to an AOT cache, because Picocli's class files have an
        // old version.
        .map(type -> new CommandLine(type))
        .sorted(Comparator.comparingInt(subcommand -> order.indexOf(subcommand.getCommandName())))
        .forEach(subcommand -> command.addSubcommand(subcommand));
    return command;
  }
}
