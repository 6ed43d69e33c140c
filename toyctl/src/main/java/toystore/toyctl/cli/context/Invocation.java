package toystore.toyctl.cli.context;

import java.io.PrintWriter;
import java.util.ArrayList;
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

  /** The command of the user with one word replaced by the word that the user probably meant. */
  public String corrected(String wrong, String right) {
    return Hints.corrected(arguments, wrong, right);
  }

  /** The command of the user with one more option. */
  public String withOption(String option) {
    List<String> words = new ArrayList<>(arguments);
    // After --, every word is an operand.
    words.add(words.contains("--") ? words.indexOf("--") : words.size(), option);
    return Hints.line(words);
  }
}
