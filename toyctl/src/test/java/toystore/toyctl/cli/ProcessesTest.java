package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.runtime.cluster.StatusClient;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;

/** Starts and stops real processes, each a {@link FakeNode}. */
@Order(1)
@Tag("slow")
class ProcessesTest extends FakeNodesFixture {
  @Test
  @DisplayName("up starts a store once, status shows it, and down --wipe removes it")
  void storeIsStartedOnceAndStopped() throws IOException {
    CliHarness.Result up = cli.run("up", "-o", "json");
    assertThat(up.err()).isEmpty();
    assertThat(up.exitCode()).isZero();
    assertThat(up.json().get("started")).hasSize(5);
    assertThat(up.json().get("leader").asString()).isEqualTo("order-3");
    Map<String, Long> pids = pids();

    CliHarness.Result again = cli.succeeds("up", "-o", "json");
    assertThat(again.json().get("started")).isEmpty();
    assertThat(pids()).isEqualTo(pids);

    CliHarness.Result status = cli.runWithoutPauses("status", "-o", "json").succeeded();
    assertThat(status.json().get("health").asString()).isEqualTo("healthy");
    assertThat(states(status))
        .containsEntry("catalog", "ready")
        .containsEntry("order-1", "ready")
        .containsEntry("frontend", "ready");
    JsonNode second = status.json().at("/nodes/3");
    assertThat(second.get("node").asString()).isEqualTo("order-2");
    assertThat(second.get("pid").asLong()).isEqualTo(pids.get("order-2"));
    assertThat(second.get("lag").asLong()).isEqualTo(2);
    assertThat(second.get("uptime_s").asLong()).isEqualTo(4);

    cli.succeeds("down", "--wipe");
    assertThat(pids.values()).noneMatch(pid -> alive(pid));
    assertThat(cli.data).isEmptyDirectory();
    cli.runWithoutPauses("status").exitedWith(ExitCode.NOT_RUNNING);
  }

  @Test
  @DisplayName("events lists each crash once, whoever killed the node, and no orderly stop")
  void eventsListCrashes() throws Exception {
    cli.succeeds("up");
    Map<String, Long> pids = pids();
    cli.succeeds("stop", "frontend");
    cli.succeeds("stop", "order-1", "--kill");
    // As Ctrl-C does, this leaves the run file of a node that has stopped in the orderly way.
    Files.writeString(
        cli.data.resolve("logs/catalog.log"),
        "2026-12-01 10:00:04.000+00:00 INFO toystore.node.Node catalog stops\n",
        StandardOpenOption.APPEND);
    for (String node : List.of("order-2", "order-3", "catalog")) {
      assertThat(cli.runs().process(node).orElseThrow().destroyForcibly()).isTrue();
      await().until(() -> cli.runs().process(node).isEmpty());
    }

    List<String> events = events();

    String crashed = " \\(pid %d\\) crashed or was killed at some time after 20\\d\\d-.+";
    assertThat(events)
        .satisfiesExactly(
            text -> assertThat(text).isEqualTo("catalog stops"),
            text ->
                assertThat(text)
                    .isEqualTo("order-1 (pid %d) was killed by toyctl", pids.get("order-1")),
            text -> assertThat(text).matches("order-2" + crashed.formatted(pids.get("order-2"))),
            text -> assertThat(text).matches("order-3" + crashed.formatted(pids.get("order-3"))));

    cli.succeeds("up");
    cli.succeeds("down");

    assertThat(events()).isEqualTo(events);
  }

  /** The text of each event, without its time and its node. */
  private List<String> events() {
    return cli.run("events").out().lines().map(line -> line.split(" {2,}", 3)[2]).toList();
  }

  @Test
  @Tag("slow")
  @DisplayName("up can add front ends and remembers them, but cannot remove front ends")
  void addedFrontEndsAreRemembered() {
    CliHarness.Result up = cli.run("up", "--frontends", "2", "-o", "json");
    assertThat(up.err()).isEmpty();
    assertThat(up.json().get("started")).hasSize(6);
    assertThat(up.json().get("url").asString()).endsWith(":" + (cli.portBase + 3));
    assertThat(states(cli.runWithoutPauses("status", "-o", "json")))
        .containsEntry("frontend-2", "ready");

    cli.succeeds("stop", "frontend-2");
    CliHarness.Result degraded =
        cli.runWithoutPauses("status", "-o", "json").exitedWith(ExitCode.DEGRADED);
    assertThat(degraded.json().get("nodes")).hasSize(6);
    assertThat(cli.run("up", "-o", "json").json().get("started").toString())
        .isEqualTo("[\"frontend-2\"]");

    assertThat(cli.run("up", "--frontends", "3", "-o", "json").json().get("started").toString())
        .isEqualTo("[\"frontend-3\"]");
    assertThat(cli.run("up", "--frontends", "1").exitedWith(ExitCode.USAGE).err())
        .contains("the store has 3 front ends")
        .contains("try: toyctl stop frontend-3 frontend-2");
    cli.succeeds("status");

    cli.succeeds("down", "--wipe");
    assertThat(cli.data).isEmptyDirectory();
  }

  @ParameterizedTest
  @DisplayName("An invalid number of front ends is a usage error")
  @ValueSource(strings = {"0", "-1", "17", "many"})
  void invalidNumberOfFrontEndsIsAUsageError(String number) {
    assertThat(cli.run("up", "--frontends", number).exitedWith(ExitCode.USAGE).err())
        .contains("frontends")
        .contains("try: ");
    assertThat(cli.data).doesNotExist();
  }

  @Test
  @DisplayName("A store that began with one catalog node cannot change to three catalog nodes")
  void singleCatalogCannotBecomeThree() throws IOException {
    cli.succeeds("start", "catalog");
    String three = config("catalog:\n  replicas: 3\n").toString();

    assertThat(cli.run("up", "--config", three).exitedWith(ExitCode.IN_USE).err())
        .contains("the catalog has 1 replica, but the settings say 3 replicas");
    assertThat(cli.runs().nodes()).containsExactly("catalog");
  }

  @Test
  @Tag("slow")
  @DisplayName("A store remembers its name and nodes, and rejects settings that contradict them")
  void nodesAndNameAreRemembered() throws IOException {
    String nodes =
        """
        cluster: mine
        nodes:
          - {name: catalog, role: catalog, id: 1, host: 127.0.0.1, port-offset: 1}
          - {name: order-3, role: order, id: 3, host: 127.0.0.1, port-offset: 2}
          - {name: web, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
        """;
    cli.succeeds("start", "order-3", "--config", config(nodes).toString());

    assertThat(cli.run("up", "-o", "json").json().get("started").valueStream())
        .extracting(JsonNode::asString)
        .containsExactly("catalog", "web");
    assertThat(states(cli.runWithoutPauses("status", "-o", "json")))
        .isEqualTo(Map.of("catalog", "ready", "order-3", "ready", "web", "ready"));
    String other = config(nodes.replace("id: 3", "id: 4")).toString();
    assertThat(cli.run("up", "--config", other).exitedWith(ExitCode.IN_USE).err())
        .contains("order-3 (id 3), but the settings say order-3 (id 4)");
    cli.succeeds("down", "--wipe");
  }

  @ParameterizedTest
  @DisplayName("start succeeds and names the nodes that nobody has started, if its node needs them")
  @CsvSource({"order-1, order-2 and order-3", "frontend, 'catalog, order-1, order-2 and order-3'"})
  void startNamesUnstartedNodes(String node, String missing) throws IOException {
    String starting = config("jvm: {common: -Dfake.starting=true}").toString();

    CliHarness.Result start = cli.succeeds("start", node, "--config", starting);

    assertThat(start.out().strip())
        .matches(node + " runs, pid \\d+, and waits for " + missing + ", which do not run");
    assertThat(cli.run("start", node, "-o", "json").json().at("/nodes/0/waits_for").toString())
        .contains("order-2", "order-3");
  }

  @Test
  @DisplayName("A command that waits for a node says which nodes are missing")
  void missingNodesAreNamedWhileWaiting() throws IOException {
    cli.succeeds(
        "start", "order-1", "--config", config("jvm: {common: -Dfake.starting=true}").toString());
    // A supervisor would restart a crashed node, so the command must wait for that.
    RunFile self = RunFile.of(RunFiles.SUPERVISOR, ProcessHandle.current(), "", 0);
    cli.runs().writeSupervisor(self);
    cli.runs().write(new RunFile("order-2", self.pid(), 1, 1, "", 0, RunFile.DesiredState.RUN, 0));
    String notice =
        "order-1 waits for a majority of the order replicas; order-2 and order-3 do not run";

    CliHarness.Result late =
        cli.runWithoutPauses("start", "order-1", "--wait-timeout", "2")
            .exitedWith(ExitCode.TIMED_OUT);

    assertThat(late.err().lines())
        .startsWith("toyctl: " + notice)
        .hasSize(3)
        .element(1)
        .asString()
        .contains("not ready after", notice);
  }

  @Test
  @DisplayName("run refuses an unknown node and a port in use, and passes on why a node has ended")
  void runReportsFailures() throws IOException {
    assertThat(cli.run("run", "ordr-1").err()).contains("did you mean order-1?");
    assertThat(cli.run("run", "frontend", "--empty").err()).contains("try: toyctl run catalog");
    int port = cli.config().httpPort(cli.config().node("order-1"));
    try (FakeServer _ = new FakeServer(port, _ -> FakeServer.Reply.problem(404, "not a store"))) {
      assertThat(cli.run("run", "order-1").exitedWith(ExitCode.IN_USE).err())
          .contains(Integer.toString(port));
    }
    assertThat(cli.runs().nodes()).isEmpty();

    String failing = config("jvm: {catalog: -Dfake.exit=2}").toString();
    var _ = cli.run("run", "catalog", "--config", failing);
    CliHarness.Result again = cli.run("run", "catalog").exitedWith(ExitCode.USAGE);

    assertThat(again.out()).as("only this run's log").containsOnlyOnce("starting catalog");
    assertThat(again.err()).contains("catalog has ended: catalog cannot start for a reason");
  }

  @Test
  @DisplayName("A command that waits does not say of running nodes that they do not run")
  void runningNodesAreNotCalledStopped() throws IOException {
    String starting = config("jvm: {common: -Dfake.starting=true}").toString();
    var _ = cli.runWithoutPauses("start", "order-1", "--wait-timeout", "1", "--config", starting);
    StatusClient client = new StatusClient(cli.config());
    Duration limit = Duration.ofMinutes(1);
    await().until(() -> client.anyStatus(cli.config().node("order-1"), limit).isPresent());
    int port = URI.create(cli.config().url(cli.config().node("order-2"))).getPort();

    try (FakeServer _ = new FakeServer(port, _ -> FakeServer.Reply.problem(503, "busy"))) {
      assertThat(cli.runWithoutPauses("start", "order-1", "--wait-timeout", "2").err())
          .contains("order-3 does not run; order-2 does not answer");
    }
  }

  @Test
  @DisplayName("The recorded pid is the pid of the node itself")
  void recordedPidIsThatOfTheJvm() {
    cli.succeeds("start", "order-3");

    assertThat(cli.runs().process("order-3").flatMap(p -> p.info().command()))
        .hasValueSatisfying(command -> assertThat(command).endsWith("java"));
  }

  @Test
  @Tag("slow")
  @DisplayName("A node that does not stop in time is reported, and can be killed")
  void nodeThatDoesNotStopCanBeKilled() throws IOException {
    Path config = config("jvm:\n  catalog: -Dfake.stubborn=true\n");
    cli.succeeds("start", "catalog", "--config", config.toString());

    assertThat(cli.run("stop", "catalog", "--timeout", "0.3").exitedWith(ExitCode.TIMED_OUT).err())
        .contains("still running")
        .contains("toyctl stop --kill catalog");
    CliHarness.Result start = cli.run("start", "catalog", "--wait-timeout", "0.3");
    assertThat(start.exitCode()).as("a node that is stopping").isEqualTo(ExitCode.TIMED_OUT);
    assertThat(start.err()).contains("still running").contains("toyctl stop --kill catalog");
    cli.run("down", "--wipe", "--timeout", "0.3").exitedWith(ExitCode.TIMED_OUT);
    assertThat(cli.data.resolve("catalog")).exists();
    cli.succeeds("stop", "catalog", "--kill");
  }

  @ParameterizedTest
  @DisplayName("If a node cannot start, up stops the other nodes and prints the reason")
  @CsvSource({"6, 6", "2, 2", "1, 1", "3, 1"})
  void failedStartStopsTheOtherNodes(int itsCode, int expected) throws IOException {
    Path config = config("jvm:\n  catalog: -Dfake.exit=" + itsCode + "\n");

    assertThat(cli.run("up", "--config", config.toString()).exitedWith(expected).err())
        .contains("catalog cannot start for a reason")
        .contains(cli.data.resolve("logs").resolve("catalog.log").toAbsolutePath().toString());
    assertThat(cli.runs().nodes()).isEmpty();
    cli.runWithoutPauses("status").exitedWith(ExitCode.NOT_RUNNING);
  }

  @Test
  @DisplayName("start reports at once that a node has ended before it had caught up")
  void endOfANodeThatCatchesUpIsReported() throws IOException {
    cli.succeeds("start", "order-3");
    Path config = config("jvm:\n  order: -Dfake.answers=5\n");

    CliHarness.Result start =
        cli.run("start", "order-1", "--config", config.toString(), "--wait-timeout", "120")
            .exitedWith(ExitCode.FAILED);

    assertThat(start.err())
        .contains("order-1: the process of this node has ended", "try: toyctl up");
  }

  @Test
  @DisplayName("A store that is not ready in time is left running")
  void storeThatIsNotReadyInTimeKeepsRunning() throws IOException {
    Path config = config("jvm:\n  frontend: -Dfake.starting=true\n");

    CliHarness.Result up =
        cli.runWithoutPauses("up", "--config", config.toString(), "--wait-timeout", "3")
            .exitedWith(ExitCode.TIMED_OUT);

    assertThat(up.err()).contains("frontend").contains("toyctl status");
    assertThat(cli.runs().nodes()).hasSize(5);
    assertThat(cli.run("start", "catalog", "order-1", "order-2", "order-3").out().lines())
        .hasSize(4)
        .allMatch(line -> line.contains("was already running and is ready"));
    assertThat(cli.runWithoutPauses("up", "--wait-timeout", "3").err())
        .contains("frontend")
        .doesNotContain("order-");
    cli.succeeds("down");
  }

  @Test
  @DisplayName(
      "status looks again if it meets an election, as when the preferred replica takes over")
  void statusWaitsOutAnElection() throws IOException {
    cli.succeeds("up");
    for (String node : List.of("order-1", "order-3")) {
      Path electing = Files.createFile(cli.data.resolve(node).resolve("electing"));
      assertThat(cli.runWithoutPauses("status").out()).contains("healthy; order-3 leads");
      assertThat(electing).doesNotExist();
    }
  }

  @Test
  @DisplayName("If a port is in use, up starts nothing")
  void portInUsePreventsTheStart() throws IOException {
    int raft = cli.config().raftPort(cli.config().node("order-2"));
    try (ServerSocket socket = new ServerSocket(raft, 1, InetAddress.getLoopbackAddress())) {
      assertThat(cli.run("up").exitedWith(ExitCode.IN_USE).err())
          .contains(":" + socket.getLocalPort() + " (order-2)");
    }
    assertThat(cli.runs().nodes()).isEmpty();
    assertThat(cli.data.resolve("cluster.json")).doesNotExist();
  }

  @Test
  @DisplayName("If the data directory is a file, an error message without a stack trace is printed")
  void dataDirectoryThatIsAFileIsAnError() throws IOException {
    Files.writeString(cli.data, "");

    assertThat(cli.run("up").exitedWith(ExitCode.USAGE).err())
        .startsWith("toyctl: data directory ")
        .contains("  try: ");
  }

  @Test
  @DisplayName("down --wipe keeps files that the store did not create")
  void wipeKeepsFilesOfOthers() throws IOException {
    cli.succeeds("start", "order-3");
    Path elsewhere = Files.createDirectories(directory.resolve("elsewhere"));
    Path kept = Files.writeString(elsewhere.resolve("kept"), "");
    Path raft = Files.createDirectories(cli.data.resolve("order-3").resolve("raft"));
    Files.createSymbolicLink(raft.resolve("link"), elsewhere);
    Path own = Files.writeString(cli.data.resolve("notes.txt"), "mine");
    Path ownLog = Files.writeString(cli.data.resolve("logs").resolve("mine.log"), "mine");

    cli.succeeds("down", "--wipe");

    assertThat(kept).exists();
    assertThat(own).exists();
    assertThat(ownLog).exists();
    assertThat(cli.data).isDirectoryNotContaining("glob:**{order-3,run,cluster.json}");
    assertThat(cli.data.resolve("logs").resolve("order-3.log")).doesNotExist();
  }

  @Test
  @DisplayName("No data is deleted while a node that down cannot stop runs at the ports")
  void dataOfARunningNodeIsNotWiped() throws Exception {
    cli.succeeds("start", "order-3");
    cli.succeeds("down");
    // down would find and stop a node that was started with the path of this directory.
    CliHarness other = new CliHarness(directory.resolve("other"), cli.portBase);
    other.succeeds("start", "order-3");
    try {
      cli.run("down", "--wipe").exitedWith(ExitCode.IN_USE);
      assertThat(cli.data.resolve("order-3").resolve("orders.mv.db")).exists();
    } finally {
      other.succeeds("down");
    }
  }

  private static boolean alive(long pid) {
    return ProcessHandle.of(pid).map(ProcessLiveness::isAlive).orElse(false);
  }
}
