package toystore.toyctl.cluster.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import toystore.client.Deadline;

/**
 * Lowers the priority of the optimizing compiler (C2) of a node on Linux, so that requests need not
 * wait for it. On two cores, these compilers would otherwise take almost half of the CPU time
 * during the first half minute of load (decision 17).
 *
 * <p>The JVM has an option only for both of its compilers together. But the first compiler (C1)
 * must keep its priority, because code is very slow until C1 has compiled it.
 */
final class CompilerPriority {
  private static final System.Logger LOG = System.getLogger(CompilerPriority.class.getName());
  private static final Path PROCESSES = Path.of("/proc");

  /** Linux shortens the name "C2 CompilerThread0". */
  private static final String THREAD_NAME = "C2 Compiler";

  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private CompilerPriority() {}

  /**
   * Waits in the background until a JVM that has just started has its compiler thread, and then
   * lowers the priority of this thread. If this is not possible, the thread keeps its priority.
   *
   * @param nice the nice value of the thread, from 0 (no change) to 19
   */
  static void lowerSoon(ProcessHandle jvm, int nice) {
    if (nice > 0 && Files.isDirectory(PROCESSES)) {
      Thread.ofVirtual().name("compiler-priority").start(() -> lower(jvm, nice));
    }
  }

  private static void lower(ProcessHandle jvm, int nice) {
    Deadline deadline = Deadline.in(TIMEOUT);
    try {
      while (!deadline.passed()) {
        deadline.pause(POLL);
        List<String> threads = compilerThreads(jvm);
        if (!threads.isEmpty()) {
          renice(threads, nice);
          return;
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      LOG.log(Level.DEBUG, "the compiler of process " + jvm.pid() + " keeps its priority", e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * The ids of the threads of C2 in a process.
   *
   * @throws IOException if the process has ended
   */
  private static List<String> compilerThreads(ProcessHandle jvm) throws IOException {
    List<String> ids = new ArrayList<>();
    try (DirectoryStream<Path> threads =
        Files.newDirectoryStream(PROCESSES.resolve(jvm.pid() + "/task"))) {
      for (Path thread : threads) {
        if (isCompiler(thread)) {
          ids.add(String.valueOf(thread.getFileName()));
        }
      }
    }
    return ids;
  }

  private static boolean isCompiler(Path thread) {
    try {
      return Files.readString(thread.resolve("comm"), ISO_8859_1).startsWith(THREAD_NAME);
    } catch (IOException _) {
      // The thread has ended since the directory was listed.
      return false;
    }
  }

  /** On Linux, each thread has its own nice value, and renice accepts the id of a thread. */
  private static void renice(List<String> threads, int nice) throws IOException {
    List<String> command = new ArrayList<>(List.of("renice", "-n", Integer.toString(nice), "-p"));
    command.addAll(threads);
    new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
