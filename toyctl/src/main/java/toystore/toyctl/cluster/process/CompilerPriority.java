package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import toystore.client.Deadline;
import toystore.toyctl.cluster.datadir.ProcessStat;

/**
 * Lowers the priority of the optimizing compiler (C2) of a node on Linux, so that the requests of
 * this node need not wait for it. On two cores, the compilers of five nodes would otherwise take
 * almost half of the CPU time between seconds 5 and 15 of a load (decision 17).
 *
 * <p>The JVM has an option only for both of its compilers together. But the first compiler (C1)
 * must keep its priority, because code is very slow until C1 has compiled it.
 */
final class CompilerPriority {
  private static final System.Logger LOG = System.getLogger(CompilerPriority.class.getName());
  private static final Path PROCESSES = Path.of("/proc");

  /** Linux shortens the name "C2 CompilerThread0". */
  private static final String OPTIMIZING_COMPILER = "C2 Compiler";

  private static final String FIRST_COMPILER = "C1 Compiler";

  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private CompilerPriority() {}

  /**
   * Waits in the background until a JVM that has just started has its compiler thread, and then
   * lowers the priority of this thread. If this is not possible, the thread keeps its priority.
   *
   * @param nice the nice value of the thread, from 0 (no change) to 19; a higher value stays
   */
  static void lowerSoon(ProcessHandle jvm, int nice) {
    if (nice > 0 && Files.isDirectory(PROCESSES)) {
      Thread.ofVirtual().name("compiler-priority").start(() -> lower(jvm, nice));
    }
  }

  private static void lower(ProcessHandle jvm, int nice) {
    Deadline deadline = Deadline.in(TIMEOUT);
    // A JVM starts both compilers at the same time. If two polls find only C1, this JVM has no C2.
    int pollsWithOnlyC1 = 0;
    try {
      while (!deadline.passed() && pollsWithOnlyC1 < 2) {
        deadline.pause(POLL);
        Map<String, Integer> threads = threads(jvm, OPTIMIZING_COMPILER);
        if (!threads.isEmpty()) {
          if (Collections.min(threads.values()) < nice) {
            renice(threads.keySet(), nice);
          }
          return;
        }
        if (!threads(jvm, FIRST_COMPILER).isEmpty()) {
          pollsWithOnlyC1++;
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      LOG.log(Level.DEBUG, "the compiler of process " + jvm.pid() + " keeps its priority", e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * The nice value of each thread whose name begins like this, by the id of the thread.
   *
   * @throws IOException if the process has ended
   */
  private static Map<String, Integer> threads(ProcessHandle jvm, String name) throws IOException {
    Map<String, Integer> found = new HashMap<>();
    try (DirectoryStream<Path> threads =
        Files.newDirectoryStream(PROCESSES.resolve(jvm.pid() + "/task"))) {
      for (Path thread : threads) {
        ProcessStat.read(thread)
            .filter(stat -> stat.name().startsWith(name))
            .ifPresent(stat -> found.put(String.valueOf(thread.getFileName()), stat.nice()));
      }
    }
    return found;
  }

  /** On Linux, each thread has its own nice value, and renice accepts the id of a thread. */
  private static void renice(Set<String> threads, int nice) throws IOException {
    List<String> command = new ArrayList<>(List.of("renice", "-n", Integer.toString(nice), "-p"));
    command.addAll(threads);
    new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
