package toystore.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Instant;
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

  private void publish(Level level, String logger, String text, long millis) {
    LogRecord entry = new LogRecord(level, text);
    entry.setLoggerName(logger);
    entry.setInstant(Instant.ofEpochMilli(millis));
    handler.publish(entry);
  }

  @Test
  @DisplayName("A warning that a library repeats is logged once a minute, with a count")
  void repeatedWarningsAreCounted() {
    for (int i = 0; i <= 1_500; i++) {
      publish(Level.WARNING, "org.apache.ratis.X", "order-1->order-2: timeout " + i, i * 40L);
    }
    publish(Level.WARNING, "org.apache.ratis.X", "order-1->order-3: timeout 1", 60_001);
    publish(Level.WARNING, "org.apache.ratis.X", "order-1->order-2: timeout 0", 0);
    for (int i = 0; i < 2; i++) {
      publish(Level.SEVERE, "org.apache.ratis.X", "broken", 60_002);
      publish(Level.WARNING, "toystore.Shop", "own", 60_002);
    }

    assertThat(written.toString(UTF_8).lines())
        .map(line -> line.split(" ", 5)[4])
        .containsExactly(
            "order-1->order-2: timeout 0",
            "order-1->order-2: timeout 1500 (1499 similar warnings before it were left out)",
            "order-1->order-3: timeout 1",
            // The clock was set back.
            "order-1->order-2: timeout 0",
            "broken",
            "own",
            "broken",
            "own");
  }

  @Test
  @DisplayName("Warnings about different nodes are no repetitions, wherever the text names them")
  void otherNodesAreNoRepetition() {
    for (String node : new String[] {"order-2", "order-3", "order-21", "order-2"}) {
      publish(Level.WARNING, "org.apache.ratis.X", "failed ".repeat(20) + node, 0);
    }

    assertThat(written.toString(UTF_8).lines())
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .containsExactly("order-2", "order-3", "order-21");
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
