package toystore.lab.faults;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import toystore.internal.time.Deadline;
import toystore.toyctl.cluster.process.DetachedProcess;

/**
 * Runs busy loops in separate processes that compete with the store for the CPU, like the programs
 * of other tenants on a shared machine. The loops have the same priority as the nodes. They end
 * when this JVM ends, even if it is killed.
 */
public final class BusyNeighboursFault implements Fault {
  /** The default number of busy loops for each core, which gives 30 loops on two cores. */
  public static final int PER_CORE = 15;

  /**
   * A shell script that runs one busy loop in the background. The shell kills the loop when the
   * shell's standard input is closed. The kernel closes that input if this JVM dies. If the shell
   * itself dies, the loop notices that and ends.
   */
  private static final String SCRIPT =
      "while kill -0 $$; do :; done & read -r line; kill -9 $!; wait";

  private static final Duration END_TIMEOUT = Duration.ofSeconds(60);

  private final int count;
  private final List<Process> shells = new ArrayList<>();

  public BusyNeighboursFault(int count) {
    this.count = count;
  }

  @Override
  public void inject() throws IOException {
    // Linux can divide CPU time equally between process sessions (autogroup scheduling). Each node
    // runs in its own session, so each loop needs its own session too. Otherwise all loops together
    // would get only as much CPU time as one node.
    List<String> command = new ArrayList<>(DetachedProcess.detachPrefix());
    command.addAll(List.of("/bin/sh", "-c", SCRIPT, "busy-neighbour"));
    for (int i = 0; i < count; i++) {
      shells.add(
          new ProcessBuilder(command)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start());
    }
  }

  @Override
  public void heal() throws IOException, InterruptedException {
    for (Process shell : shells) {
      shell.getOutputStream().close();
    }
    Deadline deadline = Deadline.in(END_TIMEOUT);
    for (Process shell : shells) {
      if (!shell.waitFor(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
        shells.forEach(Process::destroyForcibly);
        throw new IOException("a busy neighbour did not end within " + deadline.inWords());
      }
    }
    shells.clear();
  }

  @Override
  public String description() {
    return (count == 1 ? "an endless loop runs" : count + " endless loops run")
        + " beside the store";
  }
}
