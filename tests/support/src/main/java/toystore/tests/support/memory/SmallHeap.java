package toystore.tests.support.memory;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import toystore.tests.support.programs.Programs;

/** Runs the {@code main} method of a test class in a separate JVM with a small heap. */
public final class SmallHeap {
  private static final long TIMEOUT_MINUTES = 3;

  private SmallHeap() {}

  /**
   * Runs the class and waits for its end.
   *
   * @throws AssertionError with the output of the JVM, if it fails or runs out of memory
   */
  public static void run(int megabytes, Class<?> main, Object... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        Programs.java(
            main, "-Xmx" + megabytes + "m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC");
    for (Object argument : arguments) {
      command.add(argument.toString());
    }
    Programs.run(new ProcessBuilder(command), Duration.ofMinutes(TIMEOUT_MINUTES));
  }
}
