package toystore.toyctl.cli.usage;

import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.TypeConversionException;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.CommandOutput;
import toystore.toyctl.cli.context.DurationConverter;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.cluster.LocalPath;

/** Sets how all commands run, report errors and print help. */
public final class CommandSetup {
  private CommandSetup() {}

  public static CommandLine apply(
      CommandLine commands, CommandContext context, Invocation invocation) {
    ErrorHandler errors = new ErrorHandler(context);
    if (CommandOutput.isDumbTerminal()) {
      commands.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
    }
    return commands
        .registerConverter(Duration.class, new DurationConverter())
        .registerConverter(Path.class, CommandSetup::localPath)
        .setOut(invocation.out())
        .setErr(invocation.err())
        .setCaseInsensitiveEnumValuesAllowed(true)
        // Take an argument that begins with @ literally. By default, Picocli replaces an argument
        // @FILE with the arguments that this file contains.
        .setExpandAtFiles(false)
        .setHelpFactory(new CommandHelp.Factory())
        .setExecutionStrategy(new CheckedExecution(context))
        .setParameterExceptionHandler(errors)
        .setExecutionExceptionHandler(errors);
  }

  private static Path localPath(String text) {
    String refusal = LocalPath.refusal(text);
    if (refusal != null) {
      throw new TypeConversionException(refusal);
    }
    return Path.of(text);
  }
}
