package toystore.lab.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.tests.support.programs.Programs;
import toystore.toyctl.cluster.datadir.ProcessLiveness;

class BusyNeighboursFaultTest {

  /** The shells and their loops. */
  private final List<ProcessHandle> started = new ArrayList<>();

  /** A process that injects the fault and never heals it. */
  static final class Owner {
    private Owner() {}

    public static void main(String[] arguments) throws IOException {
      new BusyNeighboursFault(1).inject();
      var _ = System.in.read();
    }
  }

  @AfterEach
  void endLeftLoops() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  private static Set<ProcessHandle> neighboursOf(ProcessHandle owner) {
    return owner
        .descendants()
        .filter(process -> process.info().commandLine().orElse("").endsWith("busy-neighbour"))
        .collect(Collectors.toSet());
  }

  private void awaitLoops(ProcessHandle owner, int count) {
    started.addAll(await().until(() -> neighboursOf(owner), all -> all.size() == 2 * count));
  }

  private void awaitEnd() {
    await().until(() -> started.stream().noneMatch(ProcessLiveness::isAlive));
  }

  @Test
  @DisplayName("The loops run until the fault is healed")
  void healingEndsTheLoops() throws Exception {
    Fault fault = new BusyNeighboursFault(2);
    try {
      fault.inject();
      awaitLoops(ProcessHandle.current(), 2);
    } finally {
      fault.heal();
    }
    assertThat(started).noneMatch(ProcessHandle::isAlive);
  }

  @Test
  @DisplayName("A loop ends if its shell is killed")
  void loopEndsWithItsShell() throws Exception {
    Fault fault = new BusyNeighboursFault(1);
    try {
      fault.inject();
      awaitLoops(ProcessHandle.current(), 1);
      ProcessHandle.current()
          .children()
          .filter(started::contains)
          .forEach(ProcessHandle::destroyForcibly);
      awaitEnd();
    } finally {
      fault.heal();
    }
  }

  @Test
  @DisplayName("A loop ends if the process that injected the fault is killed")
  void loopEndsWithItsOwner() throws IOException {
    Process owner = new ProcessBuilder(Programs.java(Owner.class)).start();
    try {
      awaitLoops(owner.toHandle(), 1);
    } finally {
      owner.destroyForcibly();
    }
    awaitEnd();
  }
}
