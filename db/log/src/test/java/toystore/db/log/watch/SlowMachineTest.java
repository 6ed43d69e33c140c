package toystore.db.log.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.db.log.patience.Patience;

@Timeout(60)
class SlowMachineTest {
  private static final Duration CHECK = Duration.ofSeconds(1);

  private static Patience patience(int threadsPerCore) {
    return new Patience(() -> 0, () -> threadsPerCore, Patience.LONGEST);
  }

  @ParameterizedTest
  @DisplayName("A write may take longer on a crowded machine, but not for ever")
  @CsvSource({"1, 15", "14, 24", "1000, 45"})
  void write(int threadsPerCore, int seconds) throws InterruptedException {
    AtomicInteger checks = new AtomicInteger();
    CountDownLatch halted = new CountDownLatch(1);
    HungDiskDetector.LogWrites stuck =
        new HungDiskDetector.LogWrites() {
          @Override
          public boolean endWithin(Duration time) {
            checks.incrementAndGet();
            return false;
          }

          @Override
          public long syncedIndex() {
            return 0;
          }
        };

    try (HungDiskDetector detector =
        new HungDiskDetector(stuck, CHECK, patience(threadsPerCore), halted::countDown)) {
      detector.start();
      halted.await();
    }

    assertThat(checks).hasValue(seconds);
  }

  @ParameterizedTest
  @DisplayName("A commit may take longer on a crowded machine, but not for ever")
  @CsvSource({"1, 15", "14, 24", "1000, 45"})
  void commit(int threadsPerCore, int seconds) {
    CommitStallDetector detector =
        CommitStallDetector.withInterval(CHECK, patience(threadsPerCore));
    detector.commandSubmitted();

    for (int check = 0; check < seconds; check++) {
      assertThat(detector.checkStalled(true)).isFalse();
    }
    assertThat(detector.checkStalled(true)).isTrue();
  }
}
