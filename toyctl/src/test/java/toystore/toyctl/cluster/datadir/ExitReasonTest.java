package toystore.toyctl.cluster.datadir;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExitReasonTest {
  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @DisplayName("The reason is the last one in the log, without names of Java classes")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          toystore: the port is in use                                               | the port is in use
          Terminating due to java.lang.OutOfMemoryError: Java heap space             | the JVM ended itself: out of memory: Java heap space
          INFO: all is well                                                          |
          """)
  void reasonIsFoundInTheLog(String line, String reason) throws IOException {
    Path log = Files.writeString(directory.resolve("order-1.log"), line + "\n", UTF_8);

    assertThat(ExitReason.of(log, 0)).isEqualTo(reason);
  }

  @Test
  @DisplayName("If the log contains no reason, the reason is read from the .end file of the node")
  void reasonIsFoundInTheReservedFile() throws IOException {
    Path log = Files.writeString(directory.resolve("order-1.log"), "toystore: old reason\n", UTF_8);
    NodeLog.reserve(log);
    assertThat(ExitReason.of(log, Files.size(log))).isNull();

    Files.writeString(
        NodeLog.reservePath(log), "toystore: the disk is full\n", UTF_8, StandardOpenOption.WRITE);
    assertThat(ExitReason.of(log, Files.size(log))).isEqualTo("the disk is full");

    NodeLog.reserve(log);
    assertThat(ExitReason.of(log, Files.size(log))).isNull();
  }

  @ParameterizedTest
  @DisplayName("If Java itself does not start, its first lines are the reason")
  @ValueSource(
      strings = {
        "setsid: failed to execute /jdk/bin/java: Permission denied",
        "/jdk/bin/java: error while loading shared libraries: libjli.so",
        "Error: could not open `/jdk/lib/jvm.cfg'",
        "Error occurred during initialization of VM\nToo small maximum heap",
        "Unrecognized VM option 'Old'\nError: Could not create the Java Virtual Machine."
      })
  void javaDoesNotStart(String output, @TempDir Path logs) throws IOException {
    Path file = Files.writeString(logs.resolve("node.log"), "earlier\n" + output + "\n");

    assertThat(ExitReason.of(file, "earlier\n".length()))
        .isEqualTo("Java did not start: " + output.replace("\n", "; "));
    assertThat(ExitReason.of(file, 0)).isNull();
  }
}
