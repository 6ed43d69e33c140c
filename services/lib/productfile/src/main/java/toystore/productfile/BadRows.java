package toystore.productfile;

import java.util.ArrayList;
import java.util.List;
import toystore.settings.ConfigException;

/**
 * Collects the problems of the first invalid rows of a file, so that the user can fix them all
 * before the next attempt.
 */
public final class BadRows {
  private static final int LISTED = 20;

  private final String fileName;
  private final List<String> lines = new ArrayList<>();

  public BadRows(String fileName) {
    this.fileName = fileName;
  }

  /** Returns the exception that refuses a file because of a single problem. */
  public static ConfigException refusal(String fileName, int line, String problem) {
    return new ConfigException(fileName + ":" + line + ": " + problem);
  }

  public void add(int line, String problem) {
    if (lines.size() < LISTED) {
      // The problem may quote a cell with line breaks. Escape them, so that each problem takes one
      // line.
      lines.add(
          fileName + ":" + line + ": " + problem.replace("\n", "\\u000a").replace("\r", "\\u000d"));
    } else if (!isFull()) {
      lines.add("more bad rows follow");
    }
  }

  /**
   * Returns whether the list of problems has reached its limit, so that further problems are
   * ignored.
   */
  public boolean isFull() {
    return lines.size() > LISTED;
  }

  /**
   * Refuses the file if it has bad rows.
   *
   * @throws ConfigException with one line for each row
   */
  public void requireNone() {
    if (!lines.isEmpty()) {
      throw new ConfigException(String.join("\n", lines));
    }
  }
}
