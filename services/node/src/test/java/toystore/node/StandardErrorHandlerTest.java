package toystore.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces standard error")
class StandardErrorHandlerTest {
  private final PrintStream original = System.err;
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final StandardErrorHandler handler = new StandardErrorHandler();

  @BeforeEach
  void replaceStandardError() {
    System.setErr(new PrintStream(written, false, US_ASCII));
  }

  @AfterEach
  void restoreStandardError() {
    System.setErr(original);
  }

  @Test
  @DisplayName("An entry is UTF-8 text with its time, level, logger and message")
  void entryIsOneLineOfUtf8() {
    LogRecord entry = new LogRecord(Level.INFO, "{0} is sold out");
    entry.setParameters(new Object[] {"Bär"});
    entry.setLoggerName("toystore.Shop");
    entry.setInstant(
        LocalDateTime.parse("2026-12-24T15:04:05.006").atZone(ZoneId.systemDefault()).toInstant());

    handler.publish(entry);

    assertThat(written.toString(UTF_8))
        .containsPattern(
            "2026-12-24 15:04:05.006[-+]\\d\\d:\\d\\d INFO toystore.Shop Bär is sold out\n");
  }

  @Test
  @DisplayName("If an entry cannot be formatted, the handler reports this and the caller continues")
  void formatFailureIsReported() {
    LogRecord entry = new LogRecord(Level.WARNING, "failed");
    entry.setThrown(
        new IllegalStateException() {
          @Override
          public String getMessage() {
            throw new UnsupportedOperationException("no message");
          }
        });

    handler.publish(entry);

    assertThat(written.toString(UTF_8)).contains("UnsupportedOperationException: no message");
  }
}
