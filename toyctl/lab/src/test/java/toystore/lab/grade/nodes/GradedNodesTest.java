package toystore.lab.grade.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.tests.ports.TestPorts;
import toystore.toyctl.cluster.datadir.ProcessLiveness;

class GradedNodesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir private Path folder;

  private StoreFile file(String build, String run, int port) throws IOException {
    return StoreFileReader.read(
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            url: http://127.0.0.1:%d
            build: %s
            nodes: [{name: front, role: frontend, run: "%s", port: %d}]
            """
                .formatted(port, build, run, port)));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @DisplayName("A kill ends all that a command has started, even a daemon that ignores TERM")
  void killsEverything() throws IOException {
    String command =
        "trap '' TERM; sleep 600 & echo $!; (setsid sleep 600 & echo $!); (env -i sleep 600 & echo $!); wait";
    List<ProcessHandle> started;
    try (ShellProcess process = ShellProcess.start(command, folder, Map.of(), null)) {
      await().until(() -> process.output().matches("(\\d+\n){3}"));
      started =
          process
              .output()
              .lines()
              .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
              .toList();
    }

    await().untilAsserted(() -> assertThat(started).noneMatch(ProcessLiveness::isAlive));
  }

  @Test
  @DisplayName("Each stage gets the built files anew, and no link leads into the student's folder")
  void copiesAreFresh() throws IOException, InterruptedException {
    Path data = Files.writeString(folder.resolve("data"), "first");
    Files.createSymbolicLink(folder.resolve("link"), data.toAbsolutePath());
    Path copy;
    try (FolderCopies copies = new FolderCopies()) {
      copies.build(file("pwd -P > built", "true", 1), MINUTE);
      copy = copies.fresh();
      Files.writeString(copy.resolve("link"), "changed");
      assertThat(copy.resolve("data")).hasContent("changed");

      assertThat(copies.fresh().resolve("link")).hasContent("first");
      assertThat(copy.resolve("built")).hasContent(copy.toString());
    }

    assertThat(copy).doesNotExist();
    assertThat(data).hasContent("first");
    assertThat(folder.resolve("built")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "no-such-program, 60, exit code 127, no-such-program",
    "echo bad line; exit 3, 60, exit code 3, bad line",
    "sleep 600 &, 60, must stay in the foreground, printed nothing",
    "sleep 600, 0, does not listen on the port, printed nothing"
  })
  @DisplayName("A node that ends or never listens gets an error with the end of its output")
  void explainsFailedStart(String run, int seconds, String problem, String output)
      throws IOException, InterruptedException {
    StoreFile file = file("", run, TestPorts.next());
    try (FolderCopies copies = new FolderCopies()) {
      copies.build(file, MINUTE);
      try (GradedNodes nodes =
          new GradedNodes(file, copies, Duration.ofSeconds(seconds), _ -> {})) {
        assertThat(nodes.start(file.nodes().getFirst()).orElseThrow().error())
            .hasMessageContainingAll("front", problem, output);
      }
    }
  }

  @Test
  @DisplayName("A failed build and a port in use get errors")
  void explainsObstacles() throws IOException, InterruptedException {
    try (FolderCopies copies = new FolderCopies()) {
      assertThatThrownBy(() -> copies.build(file("echo no compiler; false", "true", 1), MINUTE))
          .hasMessageContainingAll("the build", "exit code 1", "no compiler");
    }
    try (ServerSocket other = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));
        FolderCopies copies = new FolderCopies()) {
      StoreFile file = file("", "true", other.getLocalPort());
      copies.build(file, MINUTE);
      try (GradedNodes nodes = new GradedNodes(file, copies, MINUTE, _ -> {})) {
        assertThatThrownBy(nodes::requireFreePorts)
            .hasMessageContaining("another program listens on the port " + other.getLocalPort());
      }
    }
  }
}
