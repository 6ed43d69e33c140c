package toystore.node.requestlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RequestLogTest {
  private final List<String> lines = new ArrayList<>();
  private final List<Runnable> counts = new ArrayList<>();

  /** The clock overflows during each test, as {@link System#nanoTime} may. */
  private long nanos = Long.MAX_VALUE - 1_000;

  private final RequestLog log = new RequestLog(true, lines::add, () -> nanos, counts::add);

  private int written(int wanted) {
    lines.clear();
    for (int i = 0; i < wanted; i++) {
      log.write(() -> "line");
    }
    return lines.size();
  }

  @Test
  @DisplayName("A burst has 500 lines, each further second 20, and a long rest allows one burst")
  void linesAreLimited() {
    assertThat(written(2_000)).isEqualTo(500);
    nanos += Duration.ofSeconds(1).toNanos();
    assertThat(written(2_000)).isEqualTo(20);
    nanos += Duration.ofHours(1).toNanos();
    assertThat(written(2_000)).isEqualTo(500);
  }

  @Test
  @DisplayName("Each line that is left out is counted once, also if no further request comes")
  void restIsCounted() {
    assertThat(written(507)).isEqualTo(500);
    lines.clear();
    assertThat(counts).hasSize(1);
    counts.getFirst().run();
    log.write(() -> fail("a line that is left out must not be built"));
    log.close();
    counts.getLast().run();

    assertThat(lines)
        .containsExactly("left out 7 lines about requests", "left out 1 line about requests");
  }

  @Test
  @DisplayName("A name can neither begin a line nor control a terminal")
  void textStaysInItsLine() {
    log.write(() -> "sold 1 a\n2026-12-24 INFO b\r\u2028\u001b[2J\u202e Bär");

    assertThat(lines).containsExactly("sold 1 a?2026-12-24 INFO b???[2J? Bär");
  }

  @Test
  @DisplayName("A log that is off writes and counts nothing")
  void offIsSilent() {
    try (RequestLog off = new RequestLog(false, lines::add, () -> nanos, counts::add)) {
      off.write(() -> "line");
    }

    assertThat(lines).isEmpty();
    assertThat(counts).isEmpty();
  }
}
