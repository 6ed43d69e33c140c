package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the reason why the process of a node ended, in the log of the node. */
public final class ExitReason {
  /** Part of the reason of a process whose JVM has run out of memory. */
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

  /** How the output begins if the JDK is damaged, or refuses its options or the class path. */
  private static final Pattern NO_JAVA =
      Pattern.compile(
          "setsid: |Error: |Error occurred during |Unrecognized |/.*: error while loading ");

  /** The number of bytes at the end of the log that this class searches for a reason. */
  private static final int TAIL = 16_384;

  private ExitReason() {}

  /**
   * Returns the last reason in a log, or null if the log contains no reason.
   *
   * @param outputStart where the output of the process begins, as a byte offset in the log
   */
  public static @Nullable String of(Path log, long outputStart) {
    String output = tail(log, outputStart);
    // A tail of the full length can begin anywhere in the output.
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

  /** The reason that a JVM printed, in plain words, such as "out of memory: Java heap space". */
  private static String jvmReason(String text) {
    return text.replaceFirst("^java\\.lang\\.OutOfMemoryError: ", OUT_OF_MEMORY);
  }

  private static String tail(Path log, long from) {
    try {
      return NodeLog.tail(log, from, TAIL);
    } catch (IOException _) {
      // Without a readable log the reason is unknown.
      return "";
    }
  }
}
