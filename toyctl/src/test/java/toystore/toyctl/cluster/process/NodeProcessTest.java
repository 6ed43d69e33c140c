package toystore.toyctl.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.client.Deadline;
import toystore.config.Role;
import toystore.config.Topology.Node;

class NodeProcessTest {
  @TempDir private Path data = Path.of("");

  private NodeProcess start(String script) throws IOException {
    Process process = new ProcessBuilder("/bin/sh", "-c", script).directory(data.toFile()).start();
    Node node = new Node("frontend", Role.FRONTEND, 1, "127.0.0.1", 1);
    return new NodeProcess(node, process, data.resolve("log"), 0);
  }

  @Test
  @DisplayName("The wait for a change of the log ends when the process writes a line")
  void newLineEndsTheWait() throws Exception {
    Deadline deadline = Deadline.in(Duration.ofSeconds(30));

    start("echo ready >log").awaitLogChange(0, deadline);

    assertThat(deadline.passed()).isFalse();
    assertThat(data.resolve("log")).hasContent("ready");
  }

  @Test
  @DisplayName("If the process writes nothing, the wait lasts until the deadline")
  void silenceLastsUntilTheDeadline() throws Exception {
    Files.writeString(data.resolve("log"), "an earlier line\n");
    NodeProcess process = start(":");
    Deadline deadline = Deadline.in(Duration.ofMillis(100));

    process.awaitLogChange(process.logSize(), deadline);

    assertThat(deadline.passed()).isTrue();
  }
}
