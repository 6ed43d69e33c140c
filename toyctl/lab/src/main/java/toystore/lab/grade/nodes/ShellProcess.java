package toystore.lab.grade.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.process.DetachedProcess;

/**
 * A running shell command of a graded store. This class tracks all processes that the command
 * starts, and keeps the last part of their output.
 */
final class ShellProcess implements AutoCloseable {
  /**
   * A bash script that runs the command {@code $1} in its own process group, so that one signal can
   * kill all processes of the command at once. The script kills that process group when the
   * script's standard input is closed. This also happens if the grader itself is killed.
   *
   * <p>The command reads its input from the file {@code $2}. If that file does not exist, the
   * script creates it as a named pipe, which never delivers data or an end of file.
   *
   * <p>The script needs job control ({@code set -m}) to create the process group, and turns it off
   * again right after starting the command. With job control on, {@code wait} would return as soon
   * as the grader pauses the command.
   */
  private static final String WRAPPER =
      """
      [ -e "$2" ] || command -p mkfifo "$2" || set -- "$1" /dev/null
      set -m
      /bin/sh -c "$1" <>"$2" >&3 2>&4 3>&- 4>&- &
      job=$!
      set +m
      exec 3>&- 4>&-
      { read -r _; kill -KILL -- "-$job"; } <&0 &
      wait "$job"
      """;

  /**
   * A shell script that starts {@link #WRAPPER} and discards the wrapper's own output. It moves the
   * real standard output and error to the descriptors 3 and 4, which only the command uses. The
   * wrapper cannot do this itself, because bash can print warnings before it runs the first line of
   * its script.
   */
  private static final String SILENCE = "exec \"$@\" 3>&1 4>&2 >/dev/null 2>&1";

  /** An empty input, for a command that is expected to finish on its own, such as a build. */
  static final Path NO_INPUT = Path.of("/dev/null");

  /**
   * The name of an environment variable that marks all processes of one command. On Linux, the
   * grader uses it to find processes that have left the process group.
   */
  private static final String MARK = "TOYCTL_GRADE_PROCESS";

  private static final int KEPT_CHARACTERS = 100_000;
  private static final int SHOWN_LINES = 8;
  private static final Duration END_LIMIT = Duration.ofSeconds(20);

  private final Process process;
  private final String mark;
  private final Thread reader;
  private final StringBuilder output = new StringBuilder();
  private final Set<ProcessHandle> started = ConcurrentHashMap.newKeySet();

  private ShellProcess(Process process, String mark, InputStream output) {
    this.process = process;
    this.mark = mark;
    this.reader = Thread.ofPlatform().daemon().unstarted(() -> keepEnd(output));
  }

  /**
   * Starts a shell command in its own process group.
   *
   * @param input {@link #NO_INPUT}, or the path of a named pipe that gives the command an input
   *     that stays open. The pipe is created if it does not exist
   * @param stdout the file that receives the standard output, or null to capture the standard
   *     output together with the standard error
   */
  static ShellProcess start(
      String command,
      Path directory,
      Map<String, String> variables,
      Path input,
      @Nullable Path stdout)
      throws IOException {
    List<String> words = new ArrayList<>(DetachedProcess.detachPrefix());
    Path bash = DetachedProcess.find("bash", System.getenv("PATH")).orElse(Path.of("/bin/bash"));
    words.addAll(List.of("/bin/sh", "-c", SILENCE, "sh", bash.toString(), "-p", "-c", WRAPPER));
    words.addAll(List.of("bash", command, input.toString()));
    ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile());
    if (stdout == null) {
      builder.redirectErrorStream(true);
    } else {
      builder.redirectOutput(stdout.toFile());
    }
    String mark = UUID.randomUUID().toString();
    // Turn off Python's output buffering, because a kill would lose the buffered output.
    builder.environment().put("PYTHONUNBUFFERED", "1");
    builder.environment().putAll(variables);
    builder.environment().put(MARK, mark);
    Process process = builder.start();
    ShellProcess shell =
        new ShellProcess(
            process, mark, stdout == null ? process.getInputStream() : process.getErrorStream());
    shell.reader.start();
    return shell;
  }

  private void keepEnd(InputStream stream) {
    char[] buffer = new char[8192];
    try (Reader text = new InputStreamReader(stream, UTF_8)) {
      for (int length = text.read(buffer); length >= 0; length = text.read(buffer)) {
        synchronized (output) {
          output.append(buffer, 0, length);
          output.delete(0, Math.max(0, output.length() - KEPT_CHARACTERS));
        }
      }
    } catch (IOException _) {
      // The stream is closed when the process has ended.
    }
  }

  String output() {
    synchronized (output) {
      return output.toString();
    }
  }

  List<String> lastLines() {
    List<String> lines = output().lines().filter(line -> !line.isBlank()).toList();
    return lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()).stream()
        .map(line -> TextTable.printable(line.replace('\t', ' ')))
        .map(line -> line.length() > 300 ? line.substring(0, 300) + "..." : line)
        .toList();
  }

  boolean isRunning() {
    return process.isAlive();
  }

  int exitCode() {
    return process.exitValue();
  }

  boolean succeedsWithin(Duration limit) throws InterruptedException {
    return process.waitFor(limit) && exitCode() == 0;
  }

  /**
   * Kills what remains of a command that has failed or timed out. Returns a message that says which
   * of the two happened, with the last lines of the command's output.
   */
  String describeEnd() {
    String problem =
        isRunning()
            ? "it has not ended in time, which --wait lengthens"
            : "it has ended with the exit code " + exitCode();
    close();
    return withOutput(problem, lastLines());
  }

  static String withOutput(String problem, List<String> lastLines) {
    return lastLines.isEmpty()
        ? problem + "; it has printed nothing"
        : problem + "; its output ends with:\n    " + String.join("\n    ", lastLines);
  }

  /**
   * Records the current descendant processes, so that {@link #close} can wait for them. That method
   * also searches for processes that have the environment variable {@link #MARK}. But the search
   * misses a process that is already exiting, because its environment cannot be read.
   */
  void rememberProcesses() {
    process.descendants().forEach(started::add);
  }

  /**
   * Sends the signal STOP or CONT to each process group of the command. The wrapper script belongs
   * to none of these groups, so it keeps running.
   */
  void signalGroups(String name) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(List.of("/bin/sh", "-c", "for id; do kill -s $0 -- -$id; done", name));
    process.descendants().forEach(each -> words.add(Long.toString(each.pid())));
    var _ =
        new ProcessBuilder(words)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor(END_LIMIT);
  }

  /**
   * Makes the wrapper script kill the command's process group, by closing the script's input. Does
   * not wait for the processes to exit.
   */
  void killWithoutWaiting() {
    try {
      process.getOutputStream().close();
    } catch (IOException _) {
      // The wrapper script has already exited, and has killed the process group.
    }
  }

  /**
   * Kills all processes of the command, and waits until they have exited, so that their ports and
   * files are free. An interrupt, such as from Ctrl-C, does not shorten the wait.
   */
  @Override
  public void close() {
    rememberProcesses();
    killWithoutWaiting();
    Deadline deadline = Deadline.in(END_LIMIT);
    boolean interrupted = false;
    boolean alive = true;
    while (alive && !deadline.passed()) {
      interrupted |= Thread.interrupted();
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
      // The wrapper script has the MARK variable too, so killing all processes with that variable
      // would kill the wrapper. First give the wrapper up to half of the time limit to kill the
      // process group and exit. This matters on systems that do not expose the environment of
      // processes, because the search for MARK finds nothing there.
      if (!isRunning() || deadline.left().compareTo(END_LIMIT.dividedBy(2)) < 0) {
        ProcessHandle.allProcesses().filter(this::isMarked).forEach(started::add);
        started.removeIf(each -> !ProcessLiveness.isAlive(each));
        started.forEach(ProcessHandle::destroyForcibly);
        alive = !started.isEmpty() || reader.isAlive();
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isMarked(ProcessHandle other) {
    try {
      Path variables = Path.of("/proc", Long.toString(other.pid()), "environ");
      return Files.readString(variables, ISO_8859_1).contains(MARK + "=" + mark);
    } catch (IOException _) {
      return false;
    }
  }
}
