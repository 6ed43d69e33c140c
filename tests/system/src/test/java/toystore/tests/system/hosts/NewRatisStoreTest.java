package toystore.tests.system.hosts;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.suites.LongSuite;

/**
 * Starts new stores on Ratis, on three hosts with certificates, while other threads keep the
 * processors busy. The members then start in any order, and their first requests are slow. The
 * system property {@code ratis.busy-threads} sets the number of these threads.
 */
@LongSuite.Members
@Isolated("nine starting nodes and a busy thread would starve another store")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class NewRatisStoreTest {
  private volatile boolean ended;

  static IntStream starts() {
    return IntStream.rangeClosed(1, LongSuite.repetitions(2));
  }

  @BeforeEach
  void keepProcessorsBusy() {
    for (int i = 0; i < Integer.getInteger("ratis.busy-threads", 1); i++) {
      Thread.ofPlatform().daemon().name("busy").start(this::spin);
    }
  }

  private void spin() {
    while (!ended) {
      Thread.onSpinWait();
    }
  }

  @AfterEach
  void freeProcessors() {
    ended = true;
  }

  @ParameterizedTest(name = "start {0}")
  @MethodSource("starts")
  @DisplayName("All nodes of a new store on Ratis become ready on a busy machine")
  void allNodesBecomeReady(int start, @TempDir Path temp) throws Exception {
    System.out.println("start " + start + " in " + temp);
    try (DeployedHosts hosts = new DeployedHosts.Loopback(temp)) {
      DeployedStore store = new DeployedStore(hosts, "ratis", temp);
      store.configure(hosts.program());

      store.start(hosts.program());

      store.on(1, "verify").succeeded();
    }
  }
}
