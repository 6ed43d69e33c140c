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
 * Adds the crashes of nodes to their logs, because a killed process cannot do this itself. Until
 * then, only the run file of the ended process shows the crash.
 */
public final class CrashLog {
  /** What these lines have in place of the name of a logger. */
  public static final String SOURCE = "toyctl";

  /** The line of an orderly stop, or a line of this class. */
  private static final Pattern END =
      Pattern.compile(
          "^\\S+ \\S+ INFO (toystore\\.node\\.Node \\S+ stops$|" + SOURCE + " )",
          Pattern.MULTILINE);

  /**
   * The number of bytes at the end of a log in which {@link #END} is searched. A stopping node can
   * still log a whole burst of requests.
   */
  private static final int TAIL = 1 << 18;

  private final RunFiles runs;

  public CrashLog(RunFiles runs) {
    this.runs = runs;
  }

  /** Describes the crash of a node's last process. Null if there was none, or the log has it. */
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
      // Without its log or its run file, nobody can tell how the process ended.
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

  /** Logs that this program has killed a process, which has ended. */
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
      // A full disk must not keep a node from being stopped or started.
    }
  }
}
