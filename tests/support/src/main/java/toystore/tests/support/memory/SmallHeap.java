package toystore.tests.support.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a main class of the tests in a JVM of its own with a small heap. */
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
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + megabytes + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    for (Object argument : arguments) {
      command.add(argument.toString());
    }
    Path output = Files.createTempFile("small-heap", ".log");
    Process jvm =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      if (!jvm.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) || jvm.exitValue() != 0) {
        throw new AssertionError(jvm + " has failed:\n" + Files.readString(output));
      }
    } finally {
      jvm.destroyForcibly();
      Files.delete(output);
    }
  }
}
