package toystore.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.tests.support.programs.Programs;

class ProcessExitTest {
  private static final String REASON = "the disk is full";

  @TempDir private Path directory = Path.of("");

  /** A process that prints the reason for its end. */
  public static final class EndingProcess {
    private EndingProcess() {}

    public static void main(String[] args) {
      ProcessExit.print(REASON);
    }
  }

  @Test
  @DisplayName("A process also writes the reason for its end to the file that toyctl has prepared")
  void reasonIsRepeatedInThePreparedFile() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("end"), " ".repeat(100), UTF_8);
    ProcessBuilder builder = new ProcessBuilder(Programs.java(EndingProcess.class));
    builder.environment().put("TOYCTL_END_FILE", file.toString());
    // Every write to this device fails as on a full disk.
    Path log = Path.of("/dev/full");
    builder.redirectErrorStream(true);
    builder.redirectOutput(
        Files.exists(log)
            ? ProcessBuilder.Redirect.appendTo(log.toFile())
            : ProcessBuilder.Redirect.DISCARD);

    assertThat(builder.start().waitFor()).isZero();

    assertThat(Files.readString(file, UTF_8)).hasSize(100).startsWith("toystore: " + REASON + "\n");
  }

  @Test
  @DisplayName("The reason says what happened to a file, and names no Java class")
  void reasonNamesFileAndNoClass() {
    Exception failure =
        new IOException("order-1 cannot start", new AccessDeniedException("/data/order-1"));

    assertThat(ProcessExit.describe(failure))
        .isEqualTo("order-1 cannot start: /data/order-1: permission denied");
    assertThat(ProcessExit.describe(new NullPointerException())).doesNotContain("Exception");
  }

  @Test
  @Timeout(20)
  @DisplayName("A process whose disk hangs does not wait for the end of its report")
  void reportThatHangsDoesNotPreventTheEnd() {
    CountDownLatch written = new CountDownLatch(1);
    Thread.currentThread().interrupt();

    ProcessExit.runWithin(
        Duration.ofMillis(50),
        () -> {
          try {
            written.await();
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        });

    assertThat(written.getCount()).isEqualTo(1);
  }
}
