package toystore.tests.support.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

class RepeatedAfterPauseTest {
  /** Only the tests below run these. */
  static class Cases {
    @RepeatedAfterPause
    @DisplayName("passes")
    void passes(TestInfo run) {}

    @RepeatedAfterPause
    @DisplayName("fails after a pause, in each run")
    void alwaysFails(TestInfo run) throws IOException, InterruptedException {
      String pauseThisJvm = "kill -STOP $PPID; sleep 0.5; kill -CONT $PPID";
      new ProcessBuilder("sh", "-c", pauseThisJvm).start().waitFor();
      throw new AssertionError("planted");
    }

    @RepeatedAfterPause
    @DisplayName("fails after a pause, in the first run")
    void failsOnce(TestInfo run) throws IOException, InterruptedException {
      if (run.getDisplayName().equals("[1]")) {
        alwaysFails(run);
      }
    }
  }

  private static TestExecutionSummary run(String method) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(Cases.class, method, TestInfo.class))
                .build(),
            listener);
    return listener.getSummary();
  }

  @Test
  @DisplayName("A test that passes runs once")
  void passingTestRunsOnce() {
    assertThat(run("passes").getTestsStartedCount()).isOne();
  }

  @Test
  @DisplayName("After a pause and a failure, the second run decides, even if it is paused too")
  void secondRunDecides() {
    TestExecutionSummary mended = run("failsOnce");
    assertThat(mended.getTestsSucceededCount()).isOne();
    assertThat(mended.getTestsFailedCount()).isZero();

    TestExecutionSummary broken = run("alwaysFails");
    assertThat(broken.getTestsStartedCount()).isEqualTo(2);
    assertThat(broken.getTestsFailedCount()).isOne();
  }
}
