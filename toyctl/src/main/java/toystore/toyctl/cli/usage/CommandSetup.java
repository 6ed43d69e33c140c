package toystore.toyctl.cli.usage;

import java.math.BigDecimal;
import picocli.CommandLine;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.Invocation;

/** Sets how all commands run, report errors and print help. */
public final class CommandSetup {
  private CommandSetup() {}

  public static CommandLine apply(
      CommandLine commands, CommandContext context, Invocation invocation) {
    ErrorHandler errors = new ErrorHandler(context);
    return commands
        .registerConverter(BigDecimal.class, new AmountConverter())
        .setOut(invocation.out())
        .setErr(invocation.err())
        .setCaseInsensitiveEnumValuesAllowed(true)
        // By default, Picocli replaces an argument @FILE with the arguments that this file
        // contains.
        .setExpandAtFiles(false)
        .setHelpFactory(new CommandHelp.Factory())
        .setExecutionStrategy(new CheckedExecution(context))
        .setParameterExceptionHandler(errors)
        .setExecutionExceptionHandler(errors);
  }
}
