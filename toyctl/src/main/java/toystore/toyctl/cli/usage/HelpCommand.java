package toystore.toyctl.cli.usage;

import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;
import toystore.toyctl.cluster.ExitCode;

/** {@code toyctl help [COMMAND…]} */
@Command(name = "help", description = "Shows the help of toyctl or of a command.")
public final class HelpCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..*",
      paramLabel = "COMMAND",
      description = "Name of a command, such as 'order list'.")
  private List<String> names = List.of();

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    if (spec == null) {
      throw new IllegalStateException("the command line has not been parsed");
    }
    CommandLine command = spec.root().commandLine();
    List<String> words = List.of(String.join(" ", names).split(" ", -1));
    for (int i = 0; i < words.size() && !names.isEmpty(); i++) {
      CommandLine next = command.getSubcommands().get(words.get(i));
      if (next == null) {
        throw new UnmatchedArgumentException(command, words.subList(i, words.size()));
      }
      command = next;
    }
    command.usage(command.getOut());
    return ExitCode.OK;
  }
}
