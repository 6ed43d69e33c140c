package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.process.Distribution;

/** What people do at a terminal: follow logs, press Ctrl-Z, and build while the store runs. */
class TerminalHabitsTest extends FakeNodesFixture {
  private void log(String node, String line) throws IOException {
    Path logs = Files.createDirectories(cli.data.resolve("logs"));
    Files.writeString(logs.resolve(node + ".log"), line + "\n");
  }

  @Test
  @DisplayName("logs --follow shows nodes that start later, also one that the settings lacked")
  void laterNodesAreFollowed() throws Exception {
    log("order-1", "first");
    StringWriter out = new StringWriter();
    try (Interruption interruption = new Interruption()) {
      Invocation logs = call(CliHarness.fakeNodes(), out, interruption, "logs", "-f");
      Thread command = Thread.ofVirtual().start(() -> ToyctlMain.run(logs));
      Process node = new ProcessBuilder("cat").start();
      try {
        await().until(() -> out.toString().contains("first"));
        log("order-2", "second");
        log("frontend-2", "third");
        cli.runs().write(RunFile.of("frontend-2", node.toHandle(), "", 0));

        await()
            .untilAsserted(
                () -> assertThat(out.toString()).contains("order-2   second", "frontend-2  third"));
      } finally {
        command.interrupt();
      }
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("logs --follow ends with its reader, although no further line comes")
  void followEndsWithItsReader() throws IOException {
    log("order-1", "first");
    Process logs =
        new ProcessBuilder(ToyctlChild.command("logs", "-f", "--data=" + cli.data)).start();
    try {
      try (BufferedReader reader = logs.inputReader()) {
        assertThat(reader.readLine()).endsWith("first");
      }
      await().until(() -> !logs.isAlive());
      assertThat(logs.exitValue()).isZero();
    } finally {
      logs.destroyForcibly();
    }
  }

  @ParameterizedTest
  @Tag("slow")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the program script of util-linux")
  @CsvSource({"dumb, false", "xterm, true"})
  @DisplayName("Only a terminal that knows escape codes gets them")
  void escapeCodes(String term, boolean expected) throws IOException {
    assumeTrue(Files.exists(Path.of("/usr/bin/script")), "needs the program script of util-linux");
    String toyctl =
        ToyctlChild.command("--data=" + cli.data, "--port-base=" + cli.portBase).stream()
            .map(ShellWord::quoted)
            .collect(Collectors.joining(" "));
    Path commands =
        Files.writeString(
            directory.resolve("commands"), toyctl + " stop --help; " + toyctl + " status --watch");
    Path screen = directory.resolve("screen");
    ProcessBuilder builder =
        new ProcessBuilder("script", "-qc", "sh commands", "/dev/null")
            .directory(commands.toFile().getParentFile())
            .redirectOutput(screen.toFile());
    builder.environment().put("TERM", term);
    Process terminal = builder.start();
    try {
      await().until(() -> Files.readString(screen).contains("Nobody can buy"));
      assertThat(Files.readString(screen).contains("\u001b")).isEqualTo(expected);
    } finally {
      terminal.descendants().forEach(ProcessHandle::destroyForcibly);
      terminal.destroyForcibly();
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("status and start name a suspended node, and stop ends it")
  void suspendedNodeIsNamed() throws Exception {
    cli.succeeds("up");
    long pid = cli.runs().read("frontend").orElseThrow().pid();
    assertThat(new ProcessBuilder("kill", "-STOP", Long.toString(pid)).start().waitFor()).isZero();

    assertThat(cli.run("status").out()).contains("frontend is suspended", "kill -CONT " + pid);
    assertThat(cli.run("start", "frontend", "--wait-timeout=1").err()).contains("suspended");
    cli.succeeds("stop", "frontend");
  }

  @Test
  @Tag("slow")
  @DisplayName("up and status name the nodes that run an earlier build, until they are restarted")
  void earlierBuildIsNamed() throws IOException {
    Path sources = Files.writeString(build().resolveSibling("sources"), "first");
    cli.succeeds("up");
    // The same sources, as after mvn verify.
    var _ = build();
    assertThat(withOwnJars("up") + withOwnJars("status")).doesNotContain("earlier build");

    var _ = build();
    Files.writeString(sources, "second");
    cli.succeeds("stop", "order-1");
    String warning =
        "an earlier build still runs on catalog, frontend, order-2, order-3; run 'toyctl";
    assertThat(withOwnJars("up")).contains(warning, "restart --rolling");
    assertThat(withOwnJars("status")).contains(warning);
  }

  /** Replaces the jars, and dates them back as the launcher does for the start-up caches. */
  private Path build() throws IOException {
    Path lib = Files.createDirectories(directory.resolve("home/lib"));
    Path jar = lib.resolve("toystore-a.jar");
    Files.deleteIfExists(jar);
    Files.setLastModifiedTime(Files.createFile(jar), FileTime.fromMillis(1_000));
    // A copy of a build can also have an old directory.
    return Files.setLastModifiedTime(lib, FileTime.fromMillis(1_000));
  }

  private String withOwnJars(String command) {
    Distribution fake = CliHarness.fakeNodes();
    Distribution own = new Distribution(directory.resolve("home"), fake.classPath(), fake.mains());
    StringWriter out = new StringWriter();
    try (Interruption interruption = new Interruption()) {
      assertThat(ToyctlMain.run(call(own, out, interruption, command))).as("%s", out).isZero();
    }
    return out.toString();
  }

  private Invocation call(
      Distribution distribution, StringWriter out, Interruption interruption, String... args) {
    PrintWriter both = new PrintWriter(out, true);
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(List.of("--data=" + cli.data, "--port-base=" + cli.portBase));
    return new Invocation(both, both, () -> distribution, all, interruption);
  }

  @Test
  @Tag("slow")
  @DisplayName("With only the catalog down, status does not say that the leader has no quorum")
  void missingCatalogIsNamed() {
    cli.succeeds("up");
    cli.succeeds("stop", "catalog");

    assertThat(cli.run("status").out()).contains("\nno catalog; order-3 leads in term");
    assertThat(cli.run("status", "-o", "json").json().get("health").asString())
        .isEqualTo("no-quorum");
  }
}
