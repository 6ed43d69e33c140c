package toystore.db.log.patience;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PatienceTest {
  private long now = -7_000_000_000L;
  private double threadsPerCore = 1;
  private final Patience patience = new Patience(() -> now, () -> threadsPerCore, ofSeconds(10));
  private final MessageGaps gaps = new MessageGaps(patience, ofMillis(250));

  private void pass(long millis) {
    now += millis * 1_000_000;
  }

  private void delay(long millis) {
    pass(millis);
    patience.observeDelay(millis * 1_000_000);
  }

  private Duration extra() {
    return patience.stretch(Duration.ZERO);
  }

  private void heartbeat(long afterMillis, String leader, long term) {
    pass(afterMillis);
    gaps.fromLeader(leader, term, now);
  }

  private void leads(String leader, long term, long millis) {
    for (long passed = 0; passed < millis; passed += 125) {
      heartbeat(125, leader, term);
    }
  }

  @Test
  @DisplayName("The store's own work and short delays leave the timeouts as they are")
  void quiet() {
    threadsPerCore = 4;
    delay(100);
    leads("a", 1, 5_000);
    heartbeat(240, "a", 1);

    assertThat(patience.stretch(ofMillis(250))).isEqualTo(ofMillis(250));
  }

  @Test
  @DisplayName("A crowded machine counts at once, up to a limit, and only while it is crowded")
  void crowded() {
    threadsPerCore = 15;
    assertThat(extra()).isEqualTo(ofMillis(3_300));

    threadsPerCore = 500;
    pass(20);
    assertThat(extra()).isEqualTo(ofSeconds(10));

    threadsPerCore = 1;
    pass(20);
    assertThat(extra()).isZero();
  }

  @Test
  @DisplayName("Repeated pauses make a process patient enough for them, and calm makes it quick")
  void learnsAndForgets() {
    for (int i = 0; i < 6; i++) {
      delay(1_000);
    }
    assertThat(extra()).isBetween(ofSeconds(2), ofSeconds(3));

    pass(10_000);
    assertThat(extra()).isBetween(ofSeconds(1), ofMillis(1_500));
    pass(80_000);
    assertThat(extra()).isZero();
  }

  @Test
  @DisplayName("One long pause adds only half a second, however many threads report it")
  void onePause() {
    delay(60_000);
    patience.observeDelay(ofSeconds(60).toNanos());

    assertThat(extra()).isEqualTo(ofMillis(500));
  }

  @Test
  @DisplayName("A patience without extra time learns nothing")
  void none() {
    Patience none = Patience.none();
    none.observeDelay(ofSeconds(1).toNanos());

    assertThat(none.extraNanos()).isZero();
  }

  @Test
  @DisplayName("A late heartbeat counts, also if its leader has been replaced in the meantime")
  void lateHeartbeat() {
    leads("a", 1, 1_000);
    heartbeat(400, "b", 2);
    assertThat(extra()).isZero();

    heartbeat(200, "a", 1);
    assertThat(extra()).isEqualTo(ofMillis(500));
  }

  @Test
  @DisplayName("A late response counts for a leader, but not that of a follower that was away")
  void lateResponse() {
    gaps.fromFollower("b", 1, now);
    pass(5_000);
    gaps.fromFollower("b", 1, now);
    assertThat(extra()).isZero();

    pass(325);
    gaps.fromFollower("b", 1, now);
    assertThat(extra()).isEqualTo(ofMillis(300));
  }

  @Test
  @DisplayName("A leader that falls silent soon after it has replaced a silent one counts")
  void electionThatDidNotLast() {
    leads("a", 1, 1_000);
    heartbeat(400, "b", 2);
    leads("b", 2, 1_000);
    heartbeat(400, "a", 3);

    assertThat(extra()).isEqualTo(ofMillis(500));
  }

  @Test
  @DisplayName("A host that is lost again and again, and gets leadership back, costs no more time")
  void repeatedLoss() {
    for (int term = 1; term < 20; term += 2) {
      leads("a", term, 1_000);
      heartbeat(400, "b", term + 1);
      leads("b", term + 1, 4_000);
    }

    assertThat(extra()).isZero();
  }

  @Test
  @DisplayName("The run queue is shared among all cores of the machine, and is 0 if it is unknown")
  void runQueue(@TempDir Path proc) throws IOException {
    RunQueue queue = new RunQueue(proc);
    assertThat(queue.getAsDouble()).isZero();

    Files.writeString(proc.resolve("stat"), "cpu  1 2\ncpu0 1 1\ncpu1 0 1\nintr 5\n");
    Files.writeString(proc.resolve("loadavg"), "0.10 4.45 10.83 31/181 4711\n");
    assertThat(queue.getAsDouble()).isEqualTo(15.5);

    Files.writeString(proc.resolve("loadavg"), "something else\n");
    assertThat(queue.getAsDouble()).isZero();
  }
}
