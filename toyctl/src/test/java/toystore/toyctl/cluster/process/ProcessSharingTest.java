package toystore.toyctl.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;

/** Three hosts, whose processes only sleep. */
class ProcessSharingTest {
  private static final String NODES =
      """
      nodes:
        - {name: catalog,    role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1,    role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend,   role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
        - {name: order-2,    role: order,    id: 2, host: 127.0.0.2, port-offset: 2}
        - {name: frontend-2, role: frontend, id: 2, host: 127.0.0.2, port-offset: 3}
        - {name: order-3,    role: order,    id: 3, host: 127.0.0.3, port-offset: 2}
      """;

  @TempDir private Path data = Path.of("");
  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void endProcesses() {
    processes.forEach(Process::destroyForcibly);
  }

  private StoreConfig config(boolean oneProcess) throws IOException {
    String text = NODES + "jvm: {one-process: " + oneProcess + "}\n";
    return StoreConfig.loadOnly(Files.writeString(data.resolve("store.yaml"), text));
  }

  private ProcessSharing sharing(boolean oneProcess) throws IOException {
    return new ProcessSharing(config(oneProcess), new RunFiles(data));
  }

  private Process run(String... nodes) throws IOException {
    Process process = new ProcessBuilder("sleep", "600").start();
    processes.add(process);
    for (String node : nodes) {
      new RunFiles(data).write(RunFile.of(node, process.toHandle(), "", 0));
    }
    return process;
  }

  private static String names(List<Node> nodes) {
    return nodes.stream().map(Node::name).collect(Collectors.joining(" "));
  }

  @Test
  @DisplayName(
      "With the setting, each host starts one process, unless its nodes have their own settings")
  void eachHostStartsOneProcess() throws IOException {
    List<Node> all = config(true).nodes();

    assertThat(sharing(true).forStart(all, true))
        .map(ProcessSharingTest::names)
        .containsExactly("catalog order-1 frontend", "order-2 frontend-2", "order-3");
    assertThat(sharing(true).forStart(all, false)).hasSameSizeAs(all);
    assertThat(sharing(false).forStart(all, true)).hasSameSizeAs(all);
  }

  @Test
  @DisplayName(
      "A restart after a change of the setting takes the nodes that share before or after it")
  void restartChangesTheLayout() throws IOException {
    run("catalog", "frontend");
    run("order-1");
    List<Node> host = config(true).nodes().subList(0, 3);

    assertThat(sharing(true).forRestart(host)).containsExactly(host);
    assertThat(sharing(false).forRestart(host))
        .map(ProcessSharingTest::names)
        .containsExactly("catalog frontend", "order-1");
  }

  @Test
  @DisplayName(
      "One node of a live process cannot stop alone, and the error has a command that helps")
  void oneNodeCannotStopAlone() throws Exception {
    Process process = run("catalog", "order-1", "frontend");
    ProcessSharing sharing = sharing(false);
    List<Node> catalog = config(false).nodes(Role.CATALOG);

    assertThatThrownBy(() -> sharing.requireWholeProcesses(List.of("order-1"), "stop"))
        .isInstanceOfSatisfying(
            ToyctlException.class,
            e -> {
              assertThat(e.why()).contains("shares its process with catalog, frontend");
              assertThat(e.remedy())
                  .isEqualTo(
                      "toyctl stop order-1 catalog frontend && toyctl start catalog frontend");
            });
    assertThatThrownBy(() -> sharing.forRestart(catalog))
        .isInstanceOfSatisfying(
            ToyctlException.class,
            e -> assertThat(e.remedy()).isEqualTo("toyctl restart catalog order-1 frontend"));
    sharing.requireWholeProcesses(List.of("frontend", "order-1", "catalog"), "stop");
    process.destroyForcibly().waitFor();
    sharing.requireWholeProcesses(List.of("order-1"), "stop");
  }

  @Test
  @DisplayName(
      "Killed nodes restart together, without other hosts and without a node that was stopped")
  void killedNodesRestartTogether() throws Exception {
    run("catalog", "order-1", "frontend").destroyForcibly().waitFor();
    run("order-2", "frontend-2").destroyForcibly().waitFor();
    new RunFiles(data).markAsStopping("order-1");
    Node catalog = config(true).node("catalog");

    assertThat(names(sharing(true).afterCrash(catalog))).isEqualTo("catalog frontend");
    assertThat(sharing(false).afterCrash(catalog)).containsExactly(catalog);
  }

  @Test
  @DisplayName("A node that has halted restarts alone, and the others tell its reason")
  void haltedNodeRestartsAlone() throws Exception {
    run("catalog", "order-1", "frontend").destroyForcibly().waitFor();
    Files.createDirectories(NodeLog.directory(data));
    Files.writeString(NodeLog.path(data, "order-1"), "toystore: the log is damaged\n");
    RunFiles runs = new RunFiles(data);

    assertThat(runs.read("order-1").map(runs::exitReason)).contains("the log is damaged");
    assertThat(runs.read("catalog").map(runs::exitReason))
        .contains("order-1 has ended the shared process: the log is damaged");
    assertThat(names(sharing(true).afterCrash(config(true).node("order-1")))).isEqualTo("order-1");
    run("order-1");
    assertThat(names(sharing(true).afterCrash(config(true).node("catalog"))))
        .isEqualTo("catalog frontend");
  }

  @Test
  @DisplayName(
      "A shared process has the jars of all services, and the front end's cache until it has its own")
  void commandOfASharedProcess() throws IOException {
    TestDistribution.create(data);
    Path lib = data.resolve("toyctl/target/dist/lib");
    Distribution distribution =
        new Distribution(data, lib + "/*", Map.of(Role.ORDER, "O", Role.FRONTEND, "F"));
    Path ofFrontEnd =
        Files.createFile(distribution.aotCaches().directory().resolve("frontend.aot"));
    StoreConfig config = config(true);
    List<Node> nodes = List.of(config.node("frontend"), config.node("order-1"));
    ProcessCommands commands =
        new ProcessCommands(
            distribution, config, NodeOverrides.sameFor(null), data, distribution.aotCaches());

    assertThat(commands.nodes(nodes, null))
        .contains("-XX:AOTCache=" + ofFrontEnd)
        .containsSequence(
            "%1$sfrontend-1.jar:%1$scatalog-1.jar:%1$sorder-1.jar".formatted(lib + "/toystore-"),
            Distribution.SHARED_MAIN,
            "frontend=F,order-1=O",
            "--data");

    AotCaches own = distribution.sharedAotCaches(Engine.BUILTIN);
    Path trained = Files.createFile(Files.createDirectory(own.directory()).resolve("shared.aot"));
    own.writeStamp(own.stamp());
    assertThat(commands.nodes(nodes, null)).contains("-XX:AOTCache=" + trained);
  }
}
