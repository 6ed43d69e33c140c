package toystore.toyctl.cluster.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class CompilerPriorityTest {
  private static final int LOWEST_PRIORITY = 19;

  /** A JVM that runs until its standard input ends. */
  static final class WaitingJvm {
    private WaitingJvm() {}

    public static void main(String[] args) throws IOException {
      System.out.println("started");
      var _ = System.in.read();
    }
  }

  @Test
  @DisplayName("Only the optimizing compiler of a JVM gets the lower priority")
  void lowersOnlyTheOptimizingCompiler() throws Exception {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:CICompilerCount=2",
                "-cp",
                System.getProperty("java.class.path"),
                WaitingJvm.class.getName())
            .start();
    try {
      assertThat(jvm.getInputStream().read()).as("the JVM has started").isEqualTo('s');
      int usual = nice(jvm, "C1 CompilerThre");
      assumeThat(usual).isLessThan(LOWEST_PRIORITY);

      CompilerPriority.lowerSoon(jvm.toHandle(), LOWEST_PRIORITY);

      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> nice(jvm, "C2 CompilerThre") == LOWEST_PRIORITY);
      assertThat(nice(jvm, "C1 CompilerThre")).isEqualTo(usual);
      assertThat(nice(jvm, "java")).isEqualTo(usual);
    } finally {
      jvm.destroyForcibly();
    }
  }

  /** The nice value of a thread, which is field 19 of its file {@code stat}; see proc(5). */
  private static int nice(Process jvm, String name) throws IOException {
    try (DirectoryStream<Path> threads =
        Files.newDirectoryStream(Path.of("/proc/" + jvm.pid() + "/task"))) {
      for (Path thread : threads) {
        String stat = Files.readString(thread.resolve("stat"), ISO_8859_1);
        if (stat.contains("(" + name + ")")) {
          return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16]);
        }
      }
    }
    throw new AssertionError("the JVM has no thread " + name);
  }
}
