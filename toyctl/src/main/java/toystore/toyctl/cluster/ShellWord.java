package toystore.toyctl.cluster;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Writes words so that a shell reads them unchanged. */
public final class ShellWord {
  private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_@%+=:,./-]+");

  private ShellWord() {}

  /** Puts a word in quotation marks if a shell would otherwise change it. */
  public static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : alwaysQuoted(word);
  }

  public static String quoted(Path path) {
    return quoted(path.toString());
  }

  /**
   * Quotes the first operand of a command like {@link #quoted(String)}. If the word begins with a
   * hyphen, {@code --} is put before it, so that it is not mistaken for an option.
   */
  public static String operand(String word) {
    return (word.startsWith("-") ? "-- " : "") + quoted(word);
  }

  /**
   * Puts a word in single quotes. Between them, only the single quote has a meaning for a shell.
   */
  public static String alwaysQuoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }
}
