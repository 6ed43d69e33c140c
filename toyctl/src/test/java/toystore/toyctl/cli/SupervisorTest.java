package toystore.toyctl.cli;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.runtime.logs.RotatedLog;
import toystore.settings.LogFileSettings;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.Supervisor;

/** A supervisor in this JVM, and nodes that are {@link FakeNode} processes. */
@Tag("slow")
@Timeout(300)
class SupervisorTest extends FakeNodesFixture {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final List<String> logged = new CopyOnWriteArrayList<>();
  private @Nullable Thread supervising;

  @AfterEach
  void endSupervisor() throws Exception {
    Thread thread = supervising;
    if (thread != null) {
      thread.interrupt();
      thread.join(TIMEOUT);
    }
  }

  @Test
  @DisplayName("The supervisor limits the log of Prometheus, which does not do this itself")
  void logsOfOtherProgramsAreRotated() throws Exception {
    Path log = NodeLog.path(cli.data, "prometheus");
    Files.createDirectories(NodeLog.directory(cli.data));
    var _ = supervise(null);
    for (int i = 0; i < 20; i++) {
      Files.write(log, new byte[LogFileSettings.SMALLEST / 8], CREATE, APPEND);
      await().atMost(TIMEOUT).until(() -> Files.size(log) == 0);
    }
    await()
        .atMost(TIMEOUT)
        .until(() -> new RotatedLog(log).start() >= 12L * LogFileSettings.SMALLEST / 8);
  }

  @Test
  @DisplayName("A killed node is restarted")
  void killedNodeIsRestarted() throws IOException {
    cli.succeeds("start", "order-3");
    RunFile first = run();
    supervise(null);

    kill();

    await().atMost(TIMEOUT).until(() -> node("state").asString().equals("ready"));
    assertThat(run().pid()).isNotEqualTo(first.pid());
    assertThat(node("restarts").asInt()).isEqualTo(1);
    assertThat(logged).anyMatch(line -> line.contains("order-3 ended: its log contains no reason"));
  }

  @Test
  @DisplayName("A node that a user stopped is not restarted")
  void stoppedNodeIsNotRestarted() throws IOException {
    cli.succeeds("start", "order-3", "order-2");
    supervise(null);

    cli.succeeds("stop", "order-3", "--kill");
    cli.runs().process("order-2").ifPresent(ProcessHandle::destroyForcibly);

    // The restart of order-2 shows that the supervisor has checked both nodes.
    await()
        .atMost(TIMEOUT)
        .until(() -> !logged.isEmpty() && cli.runs().process("order-2").isPresent());
    assertThat(cli.runs().read("order-3")).isEmpty();
    assertThat(node("state").asString()).isEqualTo("stopped");
    assertThat(logged).noneMatch(line -> line.contains("order-3"));
  }

  @Test
  @DisplayName(
      "A node that keeps failing is restarted until it runs, and its reason is logged once")
  void failingNodeIsRestartedUntilItRuns() throws IOException {
    cli.succeeds("start", "order-3");
    Path settings =
        Files.writeString(directory.resolve("broken.yaml"), "jvm:\n  order: -Dfake.exit=1\n");
    supervise(settings);

    kill();

    await().atMost(TIMEOUT).until(() -> run().restarts() >= 3);
    // The status has no reason while the next attempt runs.
    JsonNode reason = await().atMost(TIMEOUT).until(() -> node("reason"), text -> !text.isNull());
    assertThat(reason.asString()).isEqualTo("order-3 cannot start for a reason");
    Files.writeString(settings, "jvm:\n  order: -Dfake.repaired=1\n");
    await().atMost(TIMEOUT).until(() -> node("state").asString().equals("ready"));
    assertThat(logged).filteredOn(line -> line.contains("cannot start for a reason")).hasSize(1);
  }

  @Test
  @DisplayName("A front end that was added after the start of the supervisor is restarted too")
  void addedFrontEndIsRestarted() throws IOException {
    cli.succeeds("start", "order-3");
    cli.runs().writeSupervisor(RunFile.of(RunFiles.SUPERVISOR, process(), "", 0));
    supervising = Thread.ofPlatform().name("supervisor").start(() -> cli.run("supervise"));
    killAndAwaitRestart("order-3");
    Path two = Files.writeString(directory.resolve("two.yaml"), "frontends: 2\n");
    cli.succeeds("start", "frontend-2", "--config", two.toString());

    killAndAwaitRestart("frontend-2");
  }

  @Test
  @DisplayName("A supervisor of systemd starts all nodes, unless the last supervisor was killed")
  void supervisorOfSystemdStartsNodes() throws Exception {
    List<String> command =
        ToyctlChild.command(
            "supervise",
            "--start",
            "--data",
            cli.data.toString(),
            "--port-base",
            Integer.toString(cli.portBase));
    try (ToyctlChild first = ToyctlChild.start(directory, command)) {
      awaitSupervisor(first);
      assertThat(cli.runs().nodes()).hasSize(5);
      cli.succeeds("stop", "order-2");
      assertThat(first.process().destroyForcibly().waitFor()).isNotZero();
    }

    try (ToyctlChild second = ToyctlChild.start(directory, command)) {
      awaitSupervisor(second);
      killAndAwaitRestart("order-3");
      assertThat(cli.runs().process("order-2")).isEmpty();

      cli.succeeds("down");
      assertThat(second.result().exitCode())
          .as("the exit code after which systemd does not restart the supervisor")
          .isEqualTo(143);
    }
  }

  private void awaitSupervisor(ToyctlChild child) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(cli.runs().supervisor().map(RunFile::pid))
                .as(child.output())
                .contains(child.process().pid()));
  }

  private void killAndAwaitRestart(String node) {
    assertThat(cli.runs().process(node).orElseThrow().destroyForcibly()).isTrue();
    await()
        .atMost(TIMEOUT)
        .until(() -> cli.runs().read(node).filter(run -> run.restarts() == 1).isPresent());
  }

  @Test
  @DisplayName("A supervisor ends if the run file describes another supervisor")
  void replacedSupervisorEnds() throws Exception {
    cli.succeeds("start", "order-3");
    Thread thread = supervise(null);

    cli.runs().writeSupervisor(RunFile.of(RunFiles.SUPERVISOR, process(), "", 0).withRestarts(1));
    RunFile other = cli.runs().supervisor().orElseThrow();
    cli.runs()
        .writeSupervisor(
            new RunFile(other.node(), other.pid() + 1, 0, 0, "", 0, RunFile.DesiredState.RUN, 0));

    assertThat(thread.join(TIMEOUT)).isTrue();
  }

  @Test
  @DisplayName("A supervisor continues after its run file could not be read for a while")
  void supervisorSurvivesUnreadableRunFile() throws IOException {
    cli.succeeds("start", "order-3");
    supervise(null);
    RunFile own = cli.runs().supervisor().orElseThrow();

    Path unreadable = Files.writeString(directory.resolve("unreadable"), "{");
    Files.move(unreadable, cli.runs().supervisorPath(), StandardCopyOption.ATOMIC_MOVE);
    await().atMost(TIMEOUT).until(() -> !logged.isEmpty());
    cli.runs().writeSupervisor(own);

    killAndAwaitRestart("order-3");
  }

  @Test
  @DisplayName("A supervisor waits while its directory is away, and ends with the last node")
  void supervisorWaitsForItsDirectory() throws Exception {
    cli.succeeds("start", "order-3");
    Thread thread = supervise(null);

    Files.move(cli.data, directory.resolve("moved"));
    assertThat(thread.join(Duration.ofSeconds(2))).isFalse();
    assertThat(cli.run("down").out()).startsWith("stopped order-3");

    assertThat(thread.join(TIMEOUT)).isTrue();
    assertThat(cli.data).doesNotExist();
  }

  private static ProcessHandle process() {
    return ProcessHandle.current();
  }

  /** Supervises the nodes in a thread, as the supervisor process would. */
  private Thread supervise(@Nullable Path settings) throws IOException {
    StoreConfig config = cli.config();
    cli.runs().writeSupervisor(RunFile.of(RunFiles.SUPERVISOR, process(), "", 0));
    Thread thread =
        Thread.ofPlatform()
            .name("supervisor")
            .start(() -> {
              try (ApiHttpClient http = new ApiHttpClient()) {
                new Supervisor(
                        cli.data,
                        () ->
                            new Cluster(
                                config,
                                cli.data,
                                () ->
                                    new NodeLauncher(
                                        CliHarness.fakeNodes(),
                                        launched(settings),
                                        settings,
                                        cli.data),
                                new NodeClient(http, config)),
                        null,
                        new LogFileSettings(LogFileSettings.SMALLEST, true),
                        logged::add)
                    .run(process().pid());
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            });
    supervising = thread;
    return thread;
  }

  private StoreConfig launched(@Nullable Path settings) {
    return settings == null ? cli.config() : StoreConfig.load(settings).withPortBase(cli.portBase);
  }

  private RunFile run() {
    return cli.runs().read("order-3").orElseThrow();
  }

  private void kill() {
    assertThat(cli.runs().process("order-3").orElseThrow().destroyForcibly()).isTrue();
  }

  private JsonNode node(String field) {
    return StreamSupport.stream(
            cli.runWithoutPauses("status", "-o", "json").json().get("nodes").spliterator(), false)
        .filter(node -> node.get("node").asString().equals("order-3"))
        .findFirst()
        .orElseThrow()
        .get(field);
  }
}
