package toystore.lab.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ResourceLimitFaultTest {
  private static final String NODE = "order-3";

  private final SleepingNode node = new SleepingNode();

  ResourceLimitFaultTest() throws IOException {}

  /** A store of one process that does nothing. */
  private static final class SleepingNode implements StoreProcesses {
    /** The limits that a running process had whenever a caller waited for it to catch up. */
    private final List<String> limitsWhenAwaited = new ArrayList<>();

    private Process process = launch();

    private boolean listenerClosed;

    SleepingNode() throws IOException {}

    private static Process launch() throws IOException {
      return new ProcessBuilder("sleep", "600").start();
    }

    String limits() throws IOException {
      return Files.readString(Path.of("/proc", Long.toString(process.pid()), "limits"));
    }

    @Override
    public ProcessHandle process(String name) {
      return process.toHandle();
    }

    @Override
    public boolean isRunning(String name) {
      return process.isAlive();
    }

    @Override
    public boolean listens(String name) {
      if (listenerClosed) {
        process.destroy();
      }
      return !listenerClosed;
    }

    @Override
    public void kill(Iterable<String> names) throws InterruptedException {
      process.destroyForcibly().waitFor();
    }

    @Override
    public void start(Iterable<String> names) throws IOException {
      if (process.isAlive()) {
        limitsWhenAwaited.add(limits());
      } else {
        process = launch();
      }
    }
  }

  @BeforeEach
  void requireSupport() {
    assumeThat(ResourceLimitFault.isSupported()).as("needs prlimit").isTrue();
  }

  @AfterEach
  void endProcess() throws InterruptedException {
    node.kill(List.of(NODE));
  }

  @Test
  @DisplayName("A process that outlives a memory limit catches up without it, and is then replaced")
  void survivorIsReplaced() throws Exception {
    ProcessHandle limited = node.process(NODE);
    String usualLimits = node.limits();
    Fault fault = ResourceLimitFault.ofMemory(node, NODE, 64);
    fault.inject();
    assertThat(node.limits()).isNotEqualTo(usualLimits);

    fault.heal();

    assertThat(node.limitsWhenAwaited).containsExactly(usualLimits);
    assertThat(limited.isAlive()).as("the process may be writing its crash report").isFalse();
    assertThat(node.isRunning(NODE)).isTrue();
  }

  @Test
  @DisplayName("A process that outlives a lack of file descriptors is not replaced")
  void survivorOfFileLimitStays() throws Exception {
    ProcessHandle limited = node.process(NODE);
    String usualLimits = node.limits();
    Fault fault = ResourceLimitFault.ofFiles(node, NODE, 20);
    fault.inject();

    fault.heal();

    assertThat(limited.isAlive()).isTrue();
    assertThat(node.limits()).isEqualTo(usualLimits);
  }

  @Test
  @DisplayName("A process that has ended under the limit is started again")
  void endedProcessIsStarted() throws Exception {
    Fault fault = ResourceLimitFault.ofFiles(node, NODE, 20);
    fault.inject();
    node.kill(List.of(NODE));

    fault.heal();

    assertThat(node.isRunning(NODE)).isTrue();
  }

  @Test
  @DisplayName("A process that has lost a listener is started again after it has halted")
  void haltingProcessIsStarted() throws Exception {
    ProcessHandle limited = node.process(NODE);
    Fault fault = ResourceLimitFault.ofFiles(node, NODE, 20);
    fault.inject();
    node.listenerClosed = true;

    fault.heal();

    assertThat(node.process(NODE)).isNotEqualTo(limited);
    assertThat(node.isRunning(NODE)).isTrue();
  }
}
