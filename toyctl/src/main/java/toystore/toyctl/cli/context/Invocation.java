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

  /**
   * Returns the user's command line, with the word {@code wrong} replaced by the word that the user
   * probably meant.
   */
  public String corrected(String wrong, String right) {
    return Hints.corrected(arguments, wrong, right);
  }

  /** Returns the user's command line with the given option added. */
  public String withOption(String option) {
    List<String> words = new ArrayList<>(arguments);
    // The option must be inserted before "--", because every word after it is an operand.
    words.add(words.contains("--") ? words.indexOf("--") : words.size(), option);
    return Hints.line(words);
  }
}
