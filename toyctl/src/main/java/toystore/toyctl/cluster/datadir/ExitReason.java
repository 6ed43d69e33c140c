package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Searches the log file of a node for the reason why its process ended. */
public final class ExitReason {
  /** The text that an exit reason contains if the JVM has run out of memory. */
  public static final String OUT_OF_MEMORY = "out of memory: ";

  /** A node that ends itself logs this prefix, followed by the reason. */
  private static final String NODE_PREFIX = "toystore: ";

  /**
   * A JVM that ends itself, for example because its heap is full, prints this prefix and the
   * reason.
   */
  private static final String JVM_PREFIX = "Terminating due to ";

  /** A JVM prints this prefix if the operating system gives the JVM no more memory. */
  private static final String NO_MEMORY = "# There is insufficient memory";

  /**
   * Matches the beginning of a process's output if Java could not start, because the JDK is damaged
   * or has rejected the options or the class path.
   */
  private static final Pattern NO_JAVA =
      Pattern.compile(
          "setsid: |Error: |Error occurred during |Unrecognized |/.*: error while loading ");

  /** The number of bytes at the end of the log file that this class searches for a reason. */
  private static final int TAIL = 16_384;

  private ExitReason() {}

  /**
   * Returns the last exit reason that a process has written to its log file, or null if it has
   * written none.
   *
   * @param outputStart where the output of the process begins, as a byte offset in the log file
   */
  public static @Nullable String of(Path log, long outputStart) {
    String output = tail(log, outputStart);
    // NO_JAVA must match at the very beginning of the process's output, but only the last TAIL
    // bytes were read. So test it only if the text is so short that it is certainly the whole
    // output.
    if (output.length() < TAIL / 2 && NO_JAVA.matcher(output).lookingAt()) {
      return "Java did not start: " + String.join("; ", output.lines().limit(2).toList());
    }
    String logged = lastIn(output);
    return logged == null ? lastIn(tail(NodeLog.reservePath(log), 0)) : logged;
  }

  private static @Nullable String lastIn(String text) {
    String last = null;
    for (String line : text.lines().toList()) {
      if (line.startsWith(NODE_PREFIX)) {
        last = line.substring(NODE_PREFIX.length());
      } else if (line.startsWith(JVM_PREFIX)) {
        last = "the JVM ended itself: " + jvmReason(line.substring(JVM_PREFIX.length()));
      } else if (line.startsWith(NO_MEMORY)) {
        last = line.substring(2);
      }
    }
    return last == null || last.isBlank() ? null : last.strip();
  }

  /**
   * Converts the reason that a JVM printed to plain words, such as "out of memory: Java heap
   * space".
   */
  private static String jvmReason(String text) {
    return text.replaceFirst("^java\\.lang\\.OutOfMemoryError: ", OUT_OF_MEMORY);
  }

  private static String tail(Path log, long from) {
    try {
      return NodeLog.tail(log, from, TAIL);
    } catch (IOException _) {
      // Without a readable log file, the reason is unknown.
      return "";
    }
  }
}
