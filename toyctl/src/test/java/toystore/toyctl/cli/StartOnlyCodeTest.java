package toystore.toyctl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks the compiler commands of nodes. A malformed command stops the JVM, and the JVM ignores a
 * command for a class that does not exist.
 */
class StartOnlyCodeTest {
  private static final Path FILE = Path.of("..", "..", "config", "start-only-code.txt");

  @Test
  @DisplayName("The JVM reads the compiler commands without a message")
  void jvmAcceptsTheCommands() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process jvm =
        new ProcessBuilder(java, "-XX:CompileCommandFile=" + FILE, "--version")
            .redirectErrorStream(true)
            .start();

    String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);

    assertThat(jvm.waitFor()).as(output).isZero();
    assertThat(output).doesNotContain("CompileCommand");
  }

  @Test
  @DisplayName("Each class that a compiler command names exists in the JDK or in a library")
  void namedClassesExist() throws IOException {
    List<String> files =
        Files.readAllLines(FILE).stream()
            .filter(line -> line.startsWith("CompileThresholdScaling,"))
            .map(line -> line.substring(line.indexOf(',') + 1, line.indexOf("::")))
            .map(name -> name.replace('.', '/') + ".class")
            .toList();

    assertThat(files).isNotEmpty().allMatch(file -> ClassLoader.getSystemResource(file) != null);
  }
}
