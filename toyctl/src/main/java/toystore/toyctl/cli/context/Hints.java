package toystore.toyctl.cli.context;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import toystore.toyctl.cluster.ShellWord;

/** Completes the commands that toyctl suggests, so that the user can paste them into a shell. */
public final class Hints {
  /** The system property that contains the path with which the user called {@code bin/toyctl}. */
  private static final String PROGRAM = "toyctl.program";

  private static final String NAME = "toyctl";

  private static final List<String> BUILD = List.of(NAME, "build");

  /** Matches one shell word, quoted in the way that {@link ShellWord} quotes it. */
  private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|\\\\.|[^\\s'\\\\&|;#])++");

  /**
   * Matches a shell comment, or one command: the words between two operators such as {@code &&}.
   */
  private static final Pattern COMMAND = Pattern.compile("#.*|" + WORD + "(?: " + WORD + ")*+");

  private static final Pattern IN_TEXT = Pattern.compile("(?<=')toyctl [^'\\n]*[^'\\s](?=')");

  private Hints() {}

  /**
   * Returns the name or path with which the user can call toyctl again from the current directory.
   */
  public static String program() {
    Path called = Path.of(System.getProperty(PROGRAM, NAME));
    Path directory = called.getParent();
    return directory != null && isOnPath(directory)
        ? String.valueOf(called.getFileName())
        : ShellWord.quoted(called.toString());
  }

  private static boolean isOnPath(Path directory) {
    String path = System.getenv("PATH");
    return path != null
        && Pattern.compile(Pattern.quote(File.pathSeparator))
            .splitAsStream(path)
            .anyMatch(entry -> entry.equals(directory.toString()));
  }

  /**
   * Completes each call of toyctl in a shell command line. Replaces the word {@code toyctl} with
   * {@link #program()}, and adds the options with which the user selected the store. Calls of other
   * programs and comments stay unchanged.
   */
  static String complete(String line, GlobalOptions options) {
    return COMMAND
        .matcher(line)
        .replaceAll(command -> Matcher.quoteReplacement(completeOne(command.group(), options)));
  }

  /** Completes the calls in a text that have the form {@code 'toyctl COMMAND'}. */
  static String completeInText(String text, GlobalOptions options) {
    return IN_TEXT
        .matcher(text)
        .replaceAll(call -> Matcher.quoteReplacement(complete(call.group(), options)));
  }

  private static String completeOne(String command, GlobalOptions options) {
    List<String> words =
        new ArrayList<>(WORD.matcher(command).results().map(MatchResult::group).toList());
    int name = words.indexOf(NAME);
    if (command.startsWith("#")
        || name < 0
        || !words.subList(0, name).stream().allMatch(w -> w.matches("sudo|\\w+=.*"))) {
      return command;
    }
    boolean needsStore =
        !words.contains("--help") && Collections.indexOfSubList(words, BUILD) != name;
    words.set(name, program());
    // Options must be inserted before "--", because every word after it is an operand.
    List<String> head = words.subList(0, words.contains("--") ? words.indexOf("--") : words.size());
    options
        .storeOptions()
        .forEach((option, value) -> {
          if (needsStore && head.stream().noneMatch(w -> w.split("=", 2)[0].equals(option))) {
            head.addAll(List.of(option, ShellWord.quoted(value)));
          }
        });
    return String.join(" ", words);
  }

  /**
   * Returns the toyctl command line with these arguments, in which the word {@code wrong} is
   * replaced with the words that the user probably meant.
   */
  public static String corrected(List<String> arguments, String wrong, String... right) {
    List<String> words = new ArrayList<>(arguments);
    int index = words.indexOf(wrong);
    if (index >= 0) {
      words.remove(index);
      words.addAll(index, List.of(right));
    }
    return line(words);
  }

  /** Returns the command line that calls toyctl with these arguments, quoted for a shell. */
  static String line(List<String> words) {
    return NAME + " " + words.stream().map(ShellWord::quoted).collect(Collectors.joining(" "));
  }
}
