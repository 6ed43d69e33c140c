package toystore.toyctl.cli.usage;

import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Runs a parsed command, and shows on a terminal that the command is still running. Unknown words
 * are an error, even if the user asks for help.
 */
final class CheckedExecution implements IExecutionStrategy {
  private final CommandContext context;

  CheckedExecution(CommandContext context) {
    this.context = context;
  }

  @Override
  public int execute(ParseResult result) {
    ParseResult last = result;
    while (true) {
      // If the user asks for help, Picocli does not report unknown words itself, so report them
      // here.
      if (!last.unmatched().isEmpty()) {
        throw new UnmatchedArgumentException(last.commandSpec().commandLine(), last.unmatched());
      }
      if (!last.hasSubcommand()) {
        break;
      }
      last = last.subcommand();
    }
    try {
      ArgumentEncoding.check(result.originalArgs());
    } catch (ToyctlException e) {
      context.output().error(e);
      return e.exitCode();
    }
    String name = last.commandSpec().qualifiedName();
    if (last.commandSpec().userObject() instanceof ToyctlCommand command) {
      command.prepare(context, name);
    }
    context.output().startProgress(name);
    try {
      return new RunLast().execute(result);
    } finally {
      context.clients().disconnect();
      context.output().endProgress();
    }
  }
}
