package toystore.toyctl.cli.context;

import java.io.PrintWriter;
import java.util.List;
import java.util.function.Supplier;
import toystore.toyctl.cluster.process.Distribution;

/**
 * One call of toyctl.
 *
 * @param arguments the words that the user typed after the name of the program
 * @param interruption ends the command early if the user presses Ctrl-C
 */
public record Invocation(
    PrintWriter out,
    PrintWriter err,
    Supplier<Distribution> distribution,
    List<String> arguments,
    Interruption interruption) {
  public Invocation {
    arguments = List.copyOf(arguments);
  }
}
