package toystore.lab.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeStore;
import toystore.toyctl.cli.ToyctlChild;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.process.TestDistribution;

/**
 * Interrupts long-running commands. The tests send the signal TERM, because background processes of
 * a script can ignore INT, the signal of Ctrl-C. A JVM handles both signals in the same way.
 */
@Tag("slow")
class InterruptedCommandTest {

  /** The exit code of a process that the signal TERM has ended. */
  private static final int INTERRUPTED = 143;

  @TempDir private Path directory = Path.of("");

  private final FakeStore store = new FakeStore();
  private @org.jspecify.annotations.Nullable FakeServer server;
  private @org.jspecify.annotations.Nullable CliHarness cli;
  private @org.jspecify.annotations.Nullable ToyctlChild child;

  private CliHarness openStore() throws IOException {
    store.stock.put("Tux", 1_000_000_000L);
    server = new FakeServer(0, store);
    return new CliHarness(directory.resolve("data"), server.port() - 3);
  }

  @AfterEach
  void closeStore() throws IOException {
    if (child != null) {
      child.close();
    }
    if (server != null) {
      server.close();
    }
    if (cli != null) {
      for (String node : cli.runs().nodes()) {
        cli.runs().process(node).ifPresent(ProcessHandle::destroyForcibly);
      }
    }
  }

  private ToyctlChild start(CliHarness cli, String line) throws IOException {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.addAll(
        List.of("--data", cli.data.toString(), "--port-base", Integer.toString(cli.portBase)));
    ToyctlChild started =
        ToyctlChild.start(directory, ToyctlChild.command(words.toArray(String[]::new)));
    child = started;
    return started;
  }

  @ParameterizedTest
  @DisplayName("After an interruption, a measurement prints its results so far")
  @CsvSource({
    "load --duration 1h, /orders",
    "bench --running --duration 1h --warm-up 0s --clients 2, /answers/200",
    "bench --running --duration 1h --warm-up 0s --rate 50, /answers/200"
  })
  void interruptedMeasurementPrintsItsResults(String line, String count) throws Exception {
    ToyctlChild command = start(openStore(), line + " -o json");
    await().until(() -> store.purchaseRequests() > 20);

    command.interrupt();

    CliHarness.Result result = command.result().exitedWith(INTERRUPTED);
    assertThat(result.json().at(count).asLong()).isPositive();
  }

  @Test
  @DisplayName("After an interruption, bench prints its results and removes its throwaway store")
  void interruptedBenchRemovesItsStore() throws Exception {
    CliHarness unused = CliHarness.onFreePorts(directory);
    ToyctlChild command = start(unused, "bench --duration 1h --warm-up 0s");
    await().until(() -> command.output().contains("measuring for"));
    List<ProcessHandle> nodes = jvmsOf(command);

    command.interrupt();

    assertThat(command.result().exitedWith(INTERRUPTED).out()).contains("purchase");
    assertThat(nodes).hasSize(5).noneMatch(ProcessLiveness::isAlive);
  }

  @Test
  @DisplayName(
      "After an interruption, toyctl buy prints a command that shows the outcome of the purchase")
  void interruptedPurchaseCanBeRepeated() throws Exception {
    store.undecided = Integer.MAX_VALUE;
    ToyctlChild command = start(openStore(), "buy Tux 1 --timeout 3600");
    await().until(() -> store.purchaseRequests() > 0);

    command.interrupt();

    assertThat(command.result().exitedWith(INTERRUPTED).err())
        .contains("the purchase may still happen")
        .contains("toyctl buy Tux 1 --key " + store.keys.getFirst());
  }

  @ParameterizedTest
  @DisplayName(
      "After an interruption, a command that starts nodes says which nodes continue to run")
  @CsvSource({"up", "start catalog order-1"})
  void interruptedStartNamesRunningNodes(String line) throws Exception {
    CliHarness started = CliHarness.onFreePorts(directory);
    cli = started;
    Path config =
        Files.writeString(
            directory.resolve("mine.yaml"),
            "jvm:\n  catalog: -Dfake.starting=true\n  frontend: -Dfake.starting=true\n");
    ToyctlChild command = start(started, line + " -o json --config " + config);
    await().until(() -> started.runs().process("catalog").isPresent());
    int expected = line.equals("up") ? 5 : 2;
    await().until(() -> started.runs().nodes().size() == expected);

    command.interrupt();

    CliHarness.Result result = command.result().exitedWith(INTERRUPTED);
    JsonNode error = Json.mapper().readTree(result.err()).get("error");
    assertThat(error.get("message").asString())
        .contains("continue to run")
        .contains(started.runs().nodes());
    assertThat(error.get("hint").asString()).contains("stop");
    assertThat(Objects.requireNonNull(cli).run("down").exitCode()).isZero();
  }

  @Test
  @DisplayName("After an interruption, restart says which nodes run, and how to start the others")
  void interruptedRestartNamesStoppedNodes() throws Exception {
    CliHarness started = CliHarness.onFreePorts(directory);
    cli = started;
    Path config =
        Files.writeString(directory.resolve("mine.yaml"), "jvm: {order: -Dfake.stubborn=true}\n");
    String[] start = {"start", "order-3", "catalog", "--config", config.toString()};
    started.succeeds(start);
    ToyctlChild command = start(started, "restart order-3 catalog --timeout 3600 -o json");
    await()
        .until(() ->
            started.runs().read("order-3").orElseThrow().desired() == RunFile.DesiredState.STOP);

    command.interrupt();

    CliHarness.Result result = command.result().exitedWith(INTERRUPTED);
    JsonNode error = Json.mapper().readTree(result.err()).get("error");
    assertThat(error.get("message").asString())
        .endsWith("these nodes continue to run: catalog; these nodes are stopped: order-3");
    assertThat(error.get("hint").asString()).startsWith("toyctl start order-3 --data");
  }

  @Test
  @DisplayName("After an interruption, the training leaves no process and no file")
  void interruptedTrainingLeavesNothing() throws Exception {
    Path home = Files.createDirectories(directory.resolve("home"));
    TestDistribution.create(home);
    Path temporary = Files.createDirectories(directory.resolve("temporary"));
    List<String> words = ToyctlChild.command("train");
    words.addAll(1, List.of("-D" + CliHarness.HOME + "=" + home, "-Djava.io.tmpdir=" + temporary));
    words.addAll(0, List.of("env", "TOYSTORE_CATALOG_REPLICAS=3"));
    ToyctlChild training = ToyctlChild.start(directory, words);
    child = training;
    await().until(() -> jvmsOf(training).size() == 4);
    List<ProcessHandle> nodes = jvmsOf(training);
    try {
      Path environment = Path.of("/proc", Long.toString(nodes.getFirst().pid()), "environ");
      if (Files.exists(environment)) {
        assertThat(new String(Files.readAllBytes(environment), ISO_8859_1).split("\0", -1))
            .noneMatch(variable -> variable.startsWith("TOYSTORE_"));
      }

      training.interrupt();

      assertThat(training.result().exitCode()).isEqualTo(INTERRUPTED);
      assertThat(nodes).noneMatch(ProcessLiveness::isAlive);
      assertThat(temporary).isEmptyDirectory();
    } finally {
      nodes.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** The nodes that a command has started. It also runs other programs for a moment. */
  private static List<ProcessHandle> jvmsOf(ToyctlChild command) {
    return command
        .process()
        .descendants()
        .filter(process -> process.info().command().orElse("").endsWith("/java"))
        .toList();
  }
}
