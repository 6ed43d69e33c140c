package toystore.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.files.DurableFiles;
import toystore.internal.stored.backup.BackupFiles;
import toystore.tests.support.programs.Programs;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeNode;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.process.DetachedProcess;

/** Runs commands on other directories than that of a running store of {@link FakeNode}s. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class OwnStoreTest {
  private Path directory = Path.of("");
  private CliHarness original = new CliHarness(directory, 1);
  private final List<ProcessHandle> processes = new ArrayList<>();

  @BeforeAll
  void startTheOriginal(@TempDir Path temporary) throws IOException {
    assumeTrue(Files.isDirectory(Path.of("/proc/self")), "this system has no /proc");
    directory = temporary.toRealPath();
    original = CliHarness.onFreePorts(directory);
    original.succeeds("up", "--supervise");
    original.succeeds("stop", "order-1");
    for (String node : original.runs().nodes()) {
      processes.add(original.runs().process(node).orElseThrow());
    }
    processes.add(original.runs().supervisor().flatMap(RunFile::process).orElseThrow());
    Path log = NodeLog.path(original.data, "grafana");
    ProcessHandle grafana = DetachedProcess.start(List.of("sleep", "600"), log, _ -> {}).toHandle();
    processes.add(grafana);
    original.runs().writeMonitoringProgram(RunFile.of("grafana", grafana, "http://127.0.0.1:1", 0));
  }

  @AfterEach
  void originalStillRuns() {
    assertThat(processes).hasSize(6).allMatch(ProcessLiveness::isAlive);
  }

  @AfterAll
  void killTheOriginal() {
    processes.reversed().forEach(ProcessHandle::destroyForcibly);
  }

  private CliHarness copy() throws Exception {
    Path data = Files.createTempDirectory(directory, "copy").resolve("data");
    Programs.run("cp", "-a", original.data.toString(), data.toString());
    return new CliHarness(data, original.portBase);
  }

  @ParameterizedTest
  @DisplayName("A command that stops the nodes of a copy finds none")
  @CsvSource({"down, nothing was stopped", "stop, not running", "stop --kill order-3, not running"})
  void copyHasNoProcesses(String line, String answer) throws Exception {
    CliHarness.Result result = copy().run(line.split(" ", -1));

    assertThat(result.out()).startsWith(answer);
    assertThat(result.exitCode()).isZero();
  }

  @Test
  @DisplayName("status and top show a copy as stopped, and status names the store on its ports")
  void copyIsShownAsStopped() throws Exception {
    CliHarness copy = copy();

    assertThat(copy.run("status").exitedWith(ExitCode.NOT_RUNNING).out())
        .contains("the store in " + original.data)
        .doesNotContain("supervised");
    assertThat(copy.run("top", "-o", "json").json().findValuesAsString("state"))
        .containsOnly("stopped");
  }

  @ParameterizedTest
  @DisplayName("A command on a copy sends nothing to the original, and adds no node to its groups")
  @ValueSource(
      strings = {
        "buy Tux 1",
        "product retire Tux",
        "order list",
        "checkout create Tux 1",
        "leader transfer order-2",
        "member remove order-2",
        "archive create --keep 1",
        "backup create",
        "verify",
        "restart --rolling",
        "start order-1",
        "heal order-1",
        "up"
      })
  void requestsAreRefused(String line) throws Exception {
    CliHarness copy = copy();

    CliHarness.Result result = copy.run(line.split(" ", -1));

    copy.runs().process("order-1").ifPresent(ProcessHandle::destroyForcibly);
    assertThat(result.err()).contains("the store in " + original.data);
    assertThat(result.exitCode()).isEqualTo(ExitCode.IN_USE);
  }

  @Test
  @DisplayName("A mistyped data directory does not reach the store, but its ports alone do")
  void onlyNamedDirectoriesAreCompared() {
    CliHarness mistyped = new CliHarness(directory.resolve("dtaa"), original.portBase);

    assertThat(mistyped.run("member", "list").err()).contains("the store in " + original.data);
    assertThat(CliHarness.plain("member", "list", "--port-base", "" + original.portBase).out())
        .contains("order-3");
  }

  @Test
  @DisplayName("down stops the nodes of a deleted directory, and no others at the same ports")
  void deletedDirectoryKeepsItsProcesses() throws IOException {
    CliHarness lost = CliHarness.onFreePorts(directory.resolve("deleted"));
    Path settings = Files.writeString(directory.resolve("lost.yaml"), "cache: {size: 7}");
    lost.succeeds("start", "frontend", "--config", settings.toString());
    ProcessHandle node = lost.runs().process("frontend").orElseThrow();
    try {
      DurableFiles.deleteTree(lost.data);
      String data = "--data=" + lost.data;

      assertThat(CliHarness.plain("config", "show", data).out())
          .containsPattern("port-base +" + lost.portBase);
      assertThat(CliHarness.plain("status", data).out()).contains("" + node.pid());
      assertThat(lost.run("start", "order-1").err()).contains("still run: frontend");
      assertThat(new CliHarness(directory.resolve("other"), lost.portBase).run("down").out())
          .startsWith("nothing was stopped");
      assertThat(node).matches(ProcessLiveness::isAlive);
      assertThat(CliHarness.plain("down", data).out()).startsWith("stopped frontend");
      assertThat(lost.data).doesNotExist();
    } finally {
      node.destroyForcibly();
    }
  }

  @Test
  @DisplayName("No new store begins unnoticed beside the backups of one that has vanished")
  void backupsBesideAMissingDirectory() throws IOException {
    CliHarness gone = CliHarness.onFreePorts(directory.resolve("gone"));
    Path backup = Files.createDirectories(Path.of(gone.data + "-backups", "nightly"));
    Files.createFile(backup.resolve(BackupFiles.MANIFEST));
    try {
      assertThat(gone.run("up").err()).contains("nothing was started", "backup restore");
      assertThat(gone.data).doesNotExist();

      Files.createDirectory(gone.data);
      CliHarness.Result start = gone.run("start", "frontend");
      assertThat(start.err()).contains("has backups of a store");
      assertThat(start.exitCode()).isZero();
    } finally {
      gone.succeeds("down");
    }
  }

  @Test
  @DisplayName("A directory that was moved at rest finds the settings file inside it")
  void movedDirectoryKeepsItsSettings() throws IOException {
    CliHarness before = CliHarness.onFreePorts(directory.resolve("resting"));
    Path settings = Files.createDirectories(before.data).resolve("store.yaml");
    Files.writeString(settings, "catalog: {restock-interval: 1d}");
    before.succeeds("start", "frontend", "--config", settings.toString());
    before.succeeds("down");

    Path moved = Files.move(before.data, before.data.resolveSibling("moved"));

    assertThat(new CliHarness(moved, before.portBase).run("config", "show").out())
        .containsPattern("restock-interval +1d");
  }

  @Test
  @DisplayName("A store keeps its processes under a symbolic link, and under a new name")
  void otherNamesOfTheDirectoryAreTheSameStore() throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("link"), original.data);
    assertThat(new CliHarness(link, original.portBase).runs().process("order-3")).isPresent();

    CliHarness before = CliHarness.onFreePorts(directory.resolve("renamed"));
    before.succeeds("start", "frontend");
    ProcessHandle node = before.runs().process("frontend").orElseThrow();
    try {
      Path moved = Files.move(before.data, before.data.resolveSibling("moved"));
      Files.createDirectory(before.data);
      assertThat(new CliHarness(moved, before.portBase).run("down").out())
          .startsWith("stopped frontend");
    } finally {
      node.destroyForcibly();
    }
  }
}
