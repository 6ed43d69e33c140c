package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import toystore.internal.time.Deadline;

/** Determines whether a process could still be using ports and files. */
public final class ProcessLiveness {
  private static final Duration POLL = Duration.ofMillis(10);

  private ProcessLiveness() {}

  /**
   * Returns whether the process could still be using ports and files.
   *
   * <p>Java counts every zombie (an ended process whose exit status was not read) as alive. But a
   * killed node can stay a zombie forever, in a container whose first process never reads exit
   * statuses. So this method counts a zombie as alive only while some of its threads are still
   * ending, because these threads can still use ports and files.
   */
  public static boolean isAlive(ProcessHandle process) {
    return process.isAlive()
        && ProcessStat.read(process.pid())
            .map(stat -> !stat.isZombieWithoutThreads())
            .orElseGet(process::isAlive);
  }

  /** Whether a signal has stopped the process, as Ctrl-Z does. */
  public static boolean isSuspended(ProcessHandle process) {
    return ProcessStat.read(process.pid())
        .map(stat -> stat.state() == 'T')
        .orElseGet(() -> run("ps -o state= -p " + process.pid()).startsWith("T"));
  }

  /**
   * Sends SIGCONT to a process if it is suspended. A suspended process handles no other signal
   * until it is resumed.
   */
  public static void resume(ProcessHandle process) {
    if (isSuspended(process)) {
      var _ = run("kill -CONT " + process.pid());
    }
  }

  /** Runs a shell command. Returns its output, or an empty string if the command cannot run. */
  private static String run(String command) {
    try (InputStream out = new ProcessBuilder("/bin/sh", "-c", command).start().getInputStream()) {
      return new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException _) {
      return "";
    }
  }

  /**
   * Waits until the process has ended, or until the deadline.
   *
   * @return whether the process has ended
   */
  public static boolean awaitEnd(ProcessHandle process, Deadline deadline)
      throws InterruptedException {
    while (isAlive(process)) {
      if (deadline.passed()) {
        return false;
      }
      deadline.pause(POLL);
    }
    return true;
  }
}
