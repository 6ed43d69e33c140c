package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.JacksonCalls;
import toystore.internal.codec.Json;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.tests.support.ports.TestPorts;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.clock.TestClock;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.process.Distribution;

/** Runs commands in the JVM of the test, with their own data directory and port base. */
public final class CliHarness {
  private static final StoreConfig SHIPPED = StoreConfig.load(null);

  public final Path data;
  public final int portBase;

  public CliHarness(Path data, int portBase) {
    this.data = data;
    this.portBase = portBase;
  }

  public static CliHarness onFreePorts(Path directory) {
    return new CliHarness(directory.resolve("data"), TestPorts.storeBase());
  }

  /** The result of a command. */
  public record Result(int exitCode, String out, String err) {
    public JsonNode json() {
      try {
        return JacksonCalls.get(() -> Json.mapper().readTree(out));
      } catch (IOException e) {
        throw new UncheckedIOException("stdout is not JSON: " + out, e);
      }
    }

    /** Returns this result, or fails if the exit code is not 0. */
    public Result succeeded() {
      return exitedWith(0);
    }

    /** Returns this result, or fails if it has another exit code. */
    public Result exitedWith(int expected) {
      assertThat(exitCode).as("%s", this).isEqualTo(expected);
      return this;
    }
  }

  /** Runs a command on this store. */
  public Result run(String... args) {
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(List.of("--data", data.toString(), "--port-base", Integer.toString(portBase)));
    return plain(all.toArray(String[]::new));
  }

  /** Runs a command that waits for no process, with a {@link TestClock}. */
  public Result runWithoutPauses(String... args) {
    return TestClock.during(() -> run(args));
  }

  /** Runs a line of words against a front end that gives these answers. */
  public static Result runAgainst(FakeServer.Handler frontEnd, Path directory, String line)
      throws IOException {
    CliHarness cli = onFreePorts(directory);
    try (FakeServer _ = new FakeServer(cli.portBase + 3, frontEnd)) {
      return cli.runWithoutPauses(line.split(" ", -1));
    }
  }

  /** Runs a command on this store. If the command fails, the test fails and shows its output. */
  public Result succeeds(String... args) {
    return run(args).succeeded();
  }

  /** Runs a command with these arguments only. */
  public static Result plain(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    try (Interruption interruption = new Interruption()) {
      int exitCode =
          ToyctlMain.run(
              new Invocation(
                  new PrintWriter(out, true),
                  new PrintWriter(err, true),
                  CliHarness::fakeNodes,
                  List.of(args),
                  interruption));
      return new Result(exitCode, out.toString(), err.toString());
    }
  }

  /** The system property with the home directory of the distribution. */
  public static final String HOME = "fake.home";

  /** The system property with {@link FakeNodeHost#PORT} in a process that a test has started. */
  static final String HOST_PORT = "fake.host-port";

  /** A distribution in which every node is a {@link FakeNode}. */
  public static Distribution fakeNodes() {
    Integer hostPort = Integer.getInteger(HOST_PORT);
    String main = FakeNode.class.getName();
    return new Distribution(
        Path.of(System.getProperty(HOME, "no-such-home")),
        FakeNode.classPath(hostPort == null ? FakeNodeHost.PORT : hostPort),
        Map.of(Role.CATALOG, main, Role.ORDER, main, Role.FRONTEND, main));
  }

  public StoreConfig config() {
    return SHIPPED.withPortBase(portBase);
  }

  /** What a replica reports when it is ready and order-3 leads. */
  public NodeStatus statusUnderOrder3(String replica) {
    return statusUnder("order-3", replica);
  }

  public NodeStatus statusUnder(String leader, String replica) {
    return status(leader, replica, 30, 30, 20, "hash", 1.0);
  }

  /** What a replica reports when it is ready in term 1. */
  public NodeStatus status(
      @Nullable String leader,
      String replica,
      long committed,
      long applied,
      long orders,
      String hash,
      double uptimeS) {
    return new NodeStatus(
        replica,
        replica.equals(leader) ? "leader" : "follower",
        "ready",
        config().cluster(),
        leader,
        1L,
        committed,
        applied,
        orders,
        hash,
        null,
        null,
        1,
        uptimeS,
        1,
        NodeDetails.NONE);
  }

  public RunFiles runs() {
    return new RunFiles(data);
  }
}
