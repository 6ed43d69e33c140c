package toystore.toyctl.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.settings.Role;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;

/** Stops the nodes of a failed launch while a supervisor watches their run files. */
class NodeStopperTest {
  @TempDir private Path data = Path.of("");

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void killProcesses() {
    processes.forEach(Process::destroyForcibly);
  }

  /** Starts a process that runs a shell command when it receives the signal TERM. */
  private Process start(String atEnd) throws IOException {
    String script = "trap '" + atEnd + "; exit' TERM; echo ready; while :; do sleep 0.02; done";
    Process process = new ProcessBuilder("/bin/sh", "-c", script).directory(data.toFile()).start();
    processes.add(process);
    assertThat(process.getInputStream().read()).as("the trap is set").isEqualTo('r');
    return process;
  }

  private NodeProcess node(String name, Process process) {
    Node node = new Node(name, Role.ORDER, 1, "127.0.0.1", 1);
    return new NodeProcess(node, process, data.resolve("log"), 0);
  }

  private static RunFile runFile(String name, Process process) {
    return RunFile.of(name, process.toHandle(), "", 0);
  }

  @Test
  @DisplayName("If a launch fails, the run file of a node is changed before the node is stopped")
  void runFileIsChangedBeforeTheSignal() throws Exception {
    RunFiles runs = new RunFiles(data);
    Process process = start("mkdir seen; cp -r run seen");
    runs.write(runFile("order-1", process));

    new NodeStopper(runs).undo(List.of(node("order-1", process)), new IOException());

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(new RunFiles(data.resolve("seen")).read("order-1"))
        .hasValueSatisfying(
            seen -> assertThat(seen.desired()).isEqualTo(RunFile.DesiredState.STOP));
    assertThat(runs.nodes()).isEmpty();
  }

  @Test
  @DisplayName("After a failed launch, a node that the supervisor has restarted is stopped too")
  void restartedNodeIsStopped() throws Exception {
    RunFiles runs = new RunFiles(data);
    Process crashed = new ProcessBuilder("true").start();
    assertThat(crashed.waitFor()).isZero();
    Process restarted = start(":");
    Process startedByUser = start(":");
    runs.write(runFile("order-1", restarted).withRestarts(1));
    runs.write(runFile("order-2", startedByUser));

    new NodeStopper(runs)
        .undo(List.of(node("order-1", crashed), node("order-2", crashed)), new IOException());

    assertThat(restarted.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(startedByUser.isAlive()).isTrue();
    assertThat(runs.nodes()).containsExactly("order-2");
  }
}
