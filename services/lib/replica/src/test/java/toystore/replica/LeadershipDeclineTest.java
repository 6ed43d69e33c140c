package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Timeout(30)
@Execution(ExecutionMode.CONCURRENT)
class LeadershipDeclineTest {
  private static final Duration SHORT = Duration.ofMillis(20);

  private final AtomicReference<Boolean> declines = new AtomicReference<>(false);
  private final AtomicReference<@Nullable String> leader = new AtomicReference<>("order-3");
  private final LeadershipDecline decline = new LeadershipDecline(declines::set, leader::get);

  private void awaitAccepted() {
    await().pollInterval(Duration.ofMillis(5)).until(() -> Boolean.FALSE.equals(declines.get()));
  }

  @Test
  @DisplayName("A member accepts leadership again if nobody ends the change of the leader")
  void decliningEndsByItself() {
    decline.set(SHORT, null);
    awaitAccepted();

    decline.set(SHORT, "order-1");
    awaitAccepted();
  }

  @Test
  @DisplayName("A member declines leadership while its successor leads, also during an election")
  void memberDeclinesWhileItsSuccessorLeads() {
    leader.set("order-1");
    decline.set(SHORT, "order-1");
    await().during(Duration.ofMillis(500)).until(declines::get);
    leader.set(null);
    await().during(Duration.ofMillis(500)).until(declines::get);
    leader.set("order-2");
    awaitAccepted();
  }

  @Test
  @DisplayName("A later request replaces an earlier one")
  void laterRequestReplacesAnEarlierOne() {
    decline.set(SHORT, null);
    decline.set(Duration.ofMinutes(1), null);
    await().during(Duration.ofMillis(300)).until(declines::get);
    decline.set(Duration.ZERO, null);
    assertThat(declines.get()).isFalse();
  }
}
