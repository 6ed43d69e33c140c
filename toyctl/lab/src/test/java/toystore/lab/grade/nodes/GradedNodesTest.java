package toystore.lab.grade.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.support.ports.TestPorts;
import toystore.toyctl.cluster.datadir.ProcessLiveness;

class GradedNodesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir private Path folder;
  private final List<String> notes = new ArrayList<>();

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
    try (ShellProcess process =
        ShellProcess.start(command, folder, Map.of(), ShellProcess.NO_INPUT, null)) {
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
    try (FolderCopies copies = new FolderCopies(file("pwd -P > built", "true", 1), notes::add)) {
      copies.build(MINUTE);
      copy = copies.fresh();
      Files.writeString(copy.resolve("link"), "changed");
      assertThat(copy.resolve("data")).hasContent("changed");

      assertThat(copies.fresh().resolve("link")).hasContent("first");
      assertThat(copy.resolve("built")).hasContent(copy.toString());
    }

    assertThat(copy).doesNotExist();
    assertThat(data).hasContent("first");
    assertThat(folder.resolve("built")).doesNotExist();
    assertThat(notes).isEmpty();
  }

  @Test
  @DisplayName("A script of Windows runs, and a virtual environment points into the copy")
  void adaptsScripts() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("start"), "#!/bin/sh\r\necho done > built\r\n");
    String paths = "%1$s/src\n%2$s-other\n/x%2$s\n";
    Files.writeString(folder.resolve("shop.pth"), paths.formatted(folder, folder));
    Files.writeString(folder.resolve("orders.csv"), folder + "\r\n");

    try (FolderCopies copies = new FolderCopies(file("./start", "true", 1), notes::add)) {
      copies.build(MINUTE);
      Path copy = copies.fresh();
      assertThat(copy.resolve("built")).content().isEqualTo("done\n");
      assertThat(copy.resolve("shop.pth")).content().isEqualTo(paths.formatted(copy, folder));
      assertThat(copy.resolve("orders.csv")).hasSameBinaryContentAs(folder.resolve("orders.csv"));
    }

    assertThat(notes).singleElement().asString().contains("line ends of Windows");
  }

  @Test
  @DisplayName("A store that changes the original folder gets a note with the files")
  void notesChangedOriginal() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("stock"), "100");
    StoreFile file = file("cd " + folder + "; rm stock; echo 1 > orders", "true", 1);

    try (FolderCopies copies = new FolderCopies(file, notes::add)) {
      copies.build(MINUTE);
    }

    assertThat(notes).singleElement().asString().contains("has changed", "orders, stock.");
  }

  @Test
  @DisplayName("A node's input stays open, and its output has no line of the grader's shell")
  void keepsInputOpenAndShellSilent() throws IOException {
    String command = "test -p /dev/stdin && echo waiting; read line; echo ended";
    Map<String, String> unknownLocale = Map.of("LC_ALL", "xx_XX.UTF-8");
    ShellProcess process =
        ShellProcess.start(command, folder, unknownLocale, folder.resolve("input"), null);
    try (process) {
      await().until(() -> process.output().contains("waiting"));
    }

    assertThat(process.output()).isEqualTo("waiting\n");
  }

  @Test
  @DisplayName("A paused command has not ended, and goes on afterwards")
  void pauses() throws IOException, InterruptedException {
    String command = "echo ready; until test -e go; do sleep 0.01; done; echo on; exit 3";
    try (ShellProcess process =
        ShellProcess.start(command, folder, Map.of(), ShellProcess.NO_INPUT, null)) {
      await().until(() -> process.output().endsWith("\n"));
      process.signalGroups("STOP");
      Files.createFile(folder.resolve("go"));
      assertThat(process.succeedsWithin(Duration.ofMillis(100))).isFalse();
      assertThat(process.isRunning()).isTrue();

      process.signalGroups("CONT");
      await().until(() -> !process.isRunning());
      assertThat(process.exitCode()).isEqualTo(3);
    }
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
    try (FolderCopies copies = new FolderCopies(file, notes::add)) {
      copies.build(MINUTE);
      try (GradedNodes nodes =
          new GradedNodes(file, copies, Duration.ofSeconds(seconds), _ -> {})) {
        assertThat(nodes.start(file.nodes().getFirst()).orElseThrow().error())
            .hasMessageContainingAll("front", problem, output);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  File \"order.py\", line 3\n    def buy(\n           ^\nSyntaxError: '(' was never closed",
        "  File \"order.py\", line 9\n    pass\nIndentationError: unexpected indent",
        "start.sh: 2: Syntax error: end of file unexpected",
        "start.sh: line 2: unexpected EOF while looking for matching `)'",
        "Order.java:3: error: ';' expected",
        "./order.go:7:2: undefined: port",
        "error: expected `;`\n --> src/main.rs:2:14"
      })
  @DisplayName("An error in the source is reported at once, also while the port is in TIME_WAIT")
  void doesNotRepeatSyntaxError(String output) throws IOException, InterruptedException {
    int port = TestPorts.next();
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    try (ServerSocket server = new ServerSocket(port, 5, loopback);
        Socket _ = new Socket(loopback, port)) {
      // The side that closes first keeps its port.
      server.accept().close();
    }
    assertThat(LoopbackPort.of(port, "127.0.0.1").isInTimeWait()).isTrue();
    Files.writeString(folder.resolve("output"), output);
    StoreFile file = file("", "cat output; exit 1", port);

    try (FolderCopies copies = new FolderCopies(file, notes::add)) {
      copies.build(MINUTE);
      try (GradedNodes nodes = new GradedNodes(file, copies, MINUTE, note -> fail(note))) {
        assertThat(nodes.start(file.nodes().getFirst()).orElseThrow().error())
            .hasMessageContainingAll("exit code 1", output.lines().toList().getLast().strip());
      }
    }
  }

  @Test
  @DisplayName("A failed build and a port in use get errors")
  void explainsObstacles() throws IOException, InterruptedException {
    try (FolderCopies copies =
        new FolderCopies(file("echo no compiler; false", "true", 1), notes::add)) {
      assertThatThrownBy(() -> copies.build(MINUTE))
          .hasMessageContainingAll("the build", "exit code 1", "no compiler");
    }
    try (ServerSocket other = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));
        FolderCopies copies =
            new FolderCopies(file("", "true", other.getLocalPort()), notes::add)) {
      StoreFile file = file("", "true", other.getLocalPort());
      copies.build(MINUTE);
      try (GradedNodes nodes = new GradedNodes(file, copies, MINUTE, _ -> {})) {
        assertThatThrownBy(nodes::requireFreePorts)
            .hasMessageContaining("another program listens on the port " + other.getLocalPort());
      }
    }
  }
}
