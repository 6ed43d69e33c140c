package toystore.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RefusedTokenLogTest {
  private final List<String> lines = new ArrayList<>();
  private final AtomicLong clock = new AtomicLong(-5);
  private final RefusedTokenLog log = new RefusedTokenLog(lines::add, clock::get);

  @Test
  @DisplayName("A line names the client of a proxy, and no other text of the request")
  void namesOnlyAddresses() {
    log.refused("wrong", "127.0.0.1", "192.0.2.1, 2001:db8::7");
    log.refused("wrong", "127.0.0.1", "192.0.2.1\ntoystore: halted");

    assertThat(lines)
        .containsExactly(
            "refused a request from 127.0.0.1 (forwarded for 2001:db8::7): wrong",
            "refused a request from 127.0.0.1: wrong");
  }

  @Test
  @DisplayName("A flood gets ten lines in a minute, and the next line counts the rest")
  void boundsAFlood() {
    for (int i = 0; i < 1_000; i++) {
      log.refused("wrong", "127.0.0.1", "");
    }
    assertThat(lines).hasSize(10).last().asString().endsWith("get no line");

    clock.addAndGet(Duration.ofMinutes(1).toNanos());
    log.refused("wrong", "127.0.0.1", "");
    assertThat(lines.getLast()).endsWith("before this one: 990");
    log.refused("wrong", "127.0.0.1", "");
    assertThat(lines.getLast()).endsWith("wrong");
  }
}
