package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.internal.message.NodeReply;
import toystore.runtime.call.NodeCaller;

@Timeout(30)
class ReachabilityMonitorTest {
  private final AtomicReference<Boolean> reported = new AtomicReference<>();

  private void awaitReport(boolean able) {
    reported.set(null);
    await()
        .pollInterval(Duration.ofMillis(2))
        .until(() -> Boolean.valueOf(able).equals(reported.get()));
  }

  @Test
  @DisplayName("A member can serve clients only while all services answer")
  void memberServesOnlyWhileAllServicesAnswer() {
    AtomicBoolean catalog = new AtomicBoolean(true);
    AtomicBoolean frontEnd = new AtomicBoolean(true);
    List<ReachabilityMonitor.Service> needed =
        List.of(
            new ReachabilityMonitor.Service("the catalog", catalog::get),
            new ReachabilityMonitor.Service("a front end", frontEnd::get));
    try (ReachabilityMonitor monitor =
        new ReachabilityMonitor(reported::set, needed, Duration.ofMillis(1), () -> {})) {
      assertThat(monitor).isNotNull();
      awaitReport(true);
      catalog.set(false);
      awaitReport(false);
      frontEnd.set(false);
      catalog.set(true);
      awaitReport(false);
      frontEnd.set(true);
      awaitReport(true);
    }
  }

  @Test
  @DisplayName("A service answers if one of its nodes answers, with any status")
  void oneAnsweringNodeIsEnough() throws InterruptedException {
    NodeCaller caller =
        (url, body, timeout) ->
            url.startsWith("http://up")
                ? CompletableFuture.completedFuture(new NodeReply(503, new byte[0], null))
                : CompletableFuture.failedFuture(new IOException("refused"));
    assertThat(
            ReachabilityMonitor.anyNode("a node", caller, List.of("http://down", "http://up"))
                .probe()
                .answers())
        .isTrue();
    assertThat(
            ReachabilityMonitor.anyNode("a node", caller, List.of("http://down")).probe().answers())
        .isFalse();
  }

  @Test
  @DisplayName("A leader looks for the other leader at once, and reports no failure that soon ends")
  void leaderIgnoresShortFailures() {
    AtomicBoolean leads = new AtomicBoolean();
    AtomicInteger checks = new AtomicInteger();
    AtomicBoolean down = new AtomicBoolean();
    List<Boolean> reports = new CopyOnWriteArrayList<>();
    ReachabilityMonitor.Probe busy =
        () ->
            !down.get()
                && (!leads.get()
                    || checks.incrementAndGet() % ReachabilityMonitor.CHECKS_BEFORE_REPORT == 0);
    try (ReachabilityMonitor monitor =
        new ReachabilityMonitor(
            reports::add,
            List.of(new ReachabilityMonitor.Service("a front end", busy)),
            Duration.ofMillis(1),
            () -> leads.set(true))) {
      monitor.leadershipStarted(1);
      await().until(() -> checks.get() > 20);
      assertThat(reports).containsOnly(true);
      down.set(true);
      await().until(() -> reports.contains(false));
    }
  }
}
