package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.db.log.patience.Patience;
import toystore.db.log.watch.HungDiskDetector;
import toystore.tests.support.conformance.TestGroup;

@Timeout(30)
class RatisWritesTest {
  private static final Duration CHECK_TIME = Duration.ofMillis(20);

  /** Long enough for a busy machine to run the other threads of this test. */
  private static final Duration SLOW_CHECK_TIME = Duration.ofMillis(100);

  private final AtomicLong last = new AtomicLong(9);
  private final AtomicLong flushed = new AtomicLong(9);
  private final RaftServer.Division division = division();
  private final CountDownLatch hung = new CountDownLatch(1);

  /** A log of Ratis that consists only of the index of its last entry and of its last sync. */
  private RaftServer.Division division() {
    RaftLog log =
        fake(
            RaftLog.class,
            method ->
                method.equals("getFlushIndex") ? flushed.get() : TermIndex.valueOf(1, last.get()));
    return fake(RaftServer.Division.class, method -> log);
  }

  private interface Answer {
    Object to(String method);
  }

  private static <T> T fake(Class<T> type, Answer answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> answer.to(method.getName())));
  }

  private HungDiskDetector detector(Duration checkTime) {
    HungDiskDetector detector =
        new HungDiskDetector(
            new RatisWrites(division), checkTime, Patience.none(), hung::countDown);
    detector.start();
    return detector;
  }

  private boolean isHung() {
    return hung.getCount() == 0;
  }

  @Test
  @DisplayName("A sync of entries that does not end is noticed")
  void hungSyncIsNoticed() {
    try (HungDiskDetector _ = detector(CHECK_TIME)) {
      last.set(10);
      TestGroup.await().until(this::isHung);
    }
  }

  @Test
  @DisplayName("A vote whose write does not end is noticed")
  void hungVoteIsNoticed() {
    try (HungDiskDetector _ = detector(CHECK_TIME)) {
      synchronized (division) {
        TestGroup.await().pollInSameThread().until(this::isHung);
      }
    }
  }

  @Test
  @DisplayName("A disk that syncs slowly but continues is no hung disk")
  void slowDiskIsNotHung() {
    last.set(Long.MAX_VALUE);
    try (HungDiskDetector _ = detector(SLOW_CHECK_TIME)) {
      TestGroup.await()
          .during(SLOW_CHECK_TIME.multipliedBy(18))
          .until(() -> flushed.incrementAndGet() > 0 && !isHung());
    }
    assertThat(isHung()).isFalse();
  }
}
