package toystore.toyctl.cli.context;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import toystore.toyctl.cluster.ShellWord;

/** Completes the commands that toyctl suggests, so that the user can paste them into a shell. */
public final class Hints {
  /** The system property that contains the path with which the user called {@code bin/toyctl}. */
  private static final String PROGRAM = "toyctl.program";

  private static final String NAME = "toyctl";

  private Hints() {}

  /** The name by which the user can call toyctl again from the same directory. */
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
   * Replaces the word {@code toyctl} at the beginning of a command by the name of the program, and
   * adds the options that select the store of the user. Other commands stay as they are.
   */
  static String complete(String command, GlobalOptions options) {
    if (!command.startsWith(NAME + " ")) {
      return command;
    }
    int comment = command.indexOf("   #");
    String typed = comment < 0 ? command : command.substring(0, comment);
    StringBuilder complete = new StringBuilder(program()).append(typed.substring(NAME.length()));
    if (!typed.endsWith(" --help")) {
      options
          .storeOptions()
          .forEach(
              (name, value) -> {
                if (!typed.contains(name)) {
                  complete.append(' ').append(name).append(' ').append(ShellWord.quoted(value));
                }
              });
    }
    return comment < 0 ? complete.toString() : complete + command.substring(comment);
  }

  /** A command with one word replaced by the word that the user probably meant. */
  public static String corrected(List<String> arguments, String wrong, String right) {
    List<String> words = new ArrayList<>(arguments);
    int index = words.indexOf(wrong);
    if (index >= 0) {
      words.set(index, right);
    }
    return NAME + " " + words.stream().map(ShellWord::quoted).collect(Collectors.joining(" "));
  }
}
