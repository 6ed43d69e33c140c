package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.runtime.logs.LogTime;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Writes a line about a node's crash to the node's log file, because a killed process cannot do
 * this itself. Until that line is written, the only evidence of the crash is the node's {@link
 * RunFile}, which describes a process that has ended.
 */
public final class CrashLog {
  /** The logger name in the log lines that this class writes. */
  public static final String SOURCE = "toyctl";

  /**
   * Matches a log line which shows that the end of a process is already logged: either the line of
   * an orderly stop, or a line that this class has written.
   */
  private static final Pattern END =
      Pattern.compile(
          "^\\S+ \\S+ INFO (toystore\\.node\\.Node \\S+ stops$|" + SOURCE + " )",
          Pattern.MULTILINE);

  /**
   * The number of bytes at the end of a log file that are searched for {@link #END}. The number is
   * large, because a node can still log a whole burst of requests after it has logged that it
   * stops.
   */
  private static final int TAIL = 1 << 18;

  private final RunFiles runs;

  public CrashLog(RunFiles runs) {
    this.runs = runs;
  }

  /**
   * Returns a description of the crash of a node's last process. Returns null if the process did
   * not crash, or if the log file already mentions the crash.
   */
  public @Nullable String unlogged(String node) {
    try {
      RunFile run = runs.read(node).orElse(null);
      if (run == null
          || run.desired() != RunFile.DesiredState.RUN
          || run.process().isPresent()
          || END.matcher(NodeLog.tail(runs.log(node), run.logStart(), TAIL)).find()) {
        return null;
      }
      String reason = runs.exitReason(run);
      return name(run)
          + (reason == null
              ? " crashed or was killed at some time after "
                  + LogTime.text(Files.getLastModifiedTime(runs.log(node)).toInstant())
              : " crashed: " + reason);
    } catch (IOException | ToyctlException _) {
      // If the log file or the run file cannot be read, it is unknown how the process ended.
      return null;
    }
  }

  /** Logs the crash of a node, if any. Call this before its run file is replaced or deleted. */
  public void addCrash(String node) {
    String crash = unlogged(node);
    if (crash != null) {
      append(runs.log(node), crash);
    }
  }

  /** Logs that toyctl has killed a node's process. Call this after the process has ended. */
  public void addKill(RunFile run) {
    append(runs.log(run.node()), name(run) + " was killed by toyctl");
  }

  private static String name(RunFile run) {
    return run.node() + " (pid " + run.pid() + ")";
  }

  private static void append(Path log, String text) {
    try {
      String last = NodeLog.tail(log, 0, 1);
      String line = LogTime.text(Instant.now()) + " INFO " + SOURCE + " " + text + "\n";
      Files.writeString(
          log, last.isEmpty() || last.equals("\n") ? line : "\n" + line, StandardOpenOption.APPEND);
    } catch (IOException _) {
      // Ignore the failure. A full disk must not prevent stopping or starting a node.
    }
  }
}
