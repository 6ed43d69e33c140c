package toystore.tests.support.conformance;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.LogEngine;
import toystore.tests.support.conformance.LongLog.Scenario;
import toystore.tests.support.memory.SmallHeap;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.suites.LongSuite;

/** Logs that do not fit into the heap. Each test runs a scenario of {@link LongLog}. */
@LongSuite.Faults
public abstract class LogSizeSuite {
  private final LogEngine engine;

  protected LogSizeSuite(LogEngine engine) {
    this.engine = engine;
  }

  @TempDir Path directory;

  @Test
  @DisplayName("A log that is larger than the heap is opened, copied, healed, replayed and cut")
  void longLogIsReplayed() throws Exception {
    run(Scenario.REPLAY);
  }

  @Test
  @DisplayName("A member starts with a log of very many small entries, and deletes the oldest")
  void longLogOfSmallEntriesIsCutAtTheStart() throws Exception {
    run(Scenario.SMALL_ENTRIES);
  }

  @Test
  @DisplayName("A leader bounds its log in bytes, and a slow follower keeps its backlog on disk")
  void longLogOfASlowFollowerStaysOnDisk() throws Exception {
    run(Scenario.SLOW_FOLLOWER);
  }

  private void run(Scenario scenario) throws Exception {
    SmallHeap.run(
        LongLog.HEAP_MEGABYTES,
        LongLog.class,
        scenario,
        engine.getClass().getName(),
        directory,
        TestPorts.next(),
        TestPorts.next(),
        TestPorts.next());
  }
}
