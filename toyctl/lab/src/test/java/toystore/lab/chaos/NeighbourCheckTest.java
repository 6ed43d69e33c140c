package toystore.lab.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.lab.check.WorkloadMonitor;

class NeighbourCheckTest {
  private final WorkloadMonitor monitor = new WorkloadMonitor();
  private final AtomicLong terms = new AtomicLong(7);
  private final List<String> timeline = new ArrayList<>();
  private final NeighbourCheck check = new NeighbourCheck(monitor, terms::get, timeline::add);

  @Test
  @DisplayName("Elections are reported, and neither they nor earlier errors are violations")
  void electionsAreOnlyReported() throws Exception {
    monitor.unavailable().add(5);
    assertThat(check.elections()).isNull();

    check.around(() -> terms.addAndGet(2));
    terms.addAndGet(10);
    check.around(terms::incrementAndGet);

    assertThat(check.elections()).isEqualTo(3);
    assertThat(timeline).first().isEqualTo("busy neighbours: failed requests: 0, elections: 2");
    assertThat(monitor.violations().count()).isZero();
  }

  @Test
  @DisplayName("Status 503 and a missing response are violations")
  void failedRequestIsAViolation() throws Exception {
    check.around(monitor.unavailable()::increment);
    check.around(() -> monitor.unanswered().add(2));

    assertThat(monitor.violations().first())
        .satisfiesExactly(
            text -> assertThat(text).endsWith("status 503 or no response: 1"),
            text -> assertThat(text).endsWith("status 503 or no response: 2"));
  }
}
