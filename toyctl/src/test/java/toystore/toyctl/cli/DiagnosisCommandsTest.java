package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.cluster.datadir.RunFile;

/** Tests the commands that read logs and settings, and the scripts and pages that toyctl writes. */
class DiagnosisCommandsTest {
  @TempDir private Path directory = Path.of("");
  private CliHarness cli = new CliHarness(directory, 1);

  @BeforeEach
  void writeLogs() throws IOException {
    cli = CliHarness.onFreePorts(directory);
    log("order-1.log.0", "2026-12-01 10:00:00.000 INFO toystore.node.Node order-1 started, pid 7");
    log("order-1.log", "2026-12-01 10:00:03.000 WARNING toystore.db.Disk the disk is slow");
    log("order-1.log", "java.io.IOException: slow");
    log("order-2.log", "2026-12-01 10:00:02.000 INFO toystore.db.Disk one file was deleted");
    log("order-2.log", "2026-12-01 10:00:04.000 INFO toystore.node.Node order-2 stops");
  }

  private void log(String file, String line) throws IOException {
    Path logs = Files.createDirectories(cli.data.resolve("logs"));
    Files.writeString(
        logs.resolve(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  @Test
  @DisplayName("logs merges the lines of several nodes by time, also from older files")
  void logsAreMerged() {
    assertThat(cli.run("logs", "order-1", "order-2").out().lines())
        .containsExactly(
            "order-1  2026-12-01 10:00:00.000 INFO toystore.node.Node order-1 started, pid 7",
            "order-2  2026-12-01 10:00:02.000 INFO toystore.db.Disk one file was deleted",
            "order-1  2026-12-01 10:00:03.000 WARNING toystore.db.Disk the disk is slow",
            "order-1  java.io.IOException: slow",
            "order-2  2026-12-01 10:00:04.000 INFO toystore.node.Node order-2 stops");
    assertThat(cli.run("logs").out()).isEqualTo(cli.run("logs", "order-1", "order-2").out());
    assertThat(cli.run("logs", "order-1", "--grep", "s.*slow").out().lines()).hasSize(1);
    assertThat(cli.run("logs", "order-3").exitedWith(1).err()).contains("order-3: there is no log");
  }

  @Test
  @DisplayName("logs --since prints only lines from this time on")
  void oldLinesAreLeftOut() throws IOException {
    log(
        "order-2.log",
        local(Instant.now().minusSeconds(300), ZoneId.systemDefault()) + " INFO toystore.X recent");
    assertThat(cli.run("logs", "order-2", "--since", "10m").out())
        .endsWith("recent\n")
        .hasLineCount(1);
  }

  /** A time as a log shows it, without its offset. */
  private static String local(Instant time, ZoneId zone) {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").format(time.atZone(zone));
  }

  @ParameterizedTest
  @DisplayName("--since and merging work in any zone")
  @CsvSource({"-11:00", "+12:45"})
  void zoneOfTheNodeDoesNotMatter(ZoneOffset zone) throws IOException {
    Instant now = Instant.now();
    String warning = zone.getId() + " WARNING toystore.X ";
    log("order-3.log", local(now.minusSeconds(7_200), zone) + warning + "old");
    log("order-3.log", local(now.minusSeconds(600), zone) + warning + "first");
    log("catalog.log", local(now.minusSeconds(500), ZoneOffset.UTC) + "+00:00 SEVERE X second");
    log("order-3.log", local(now.minusSeconds(400), zone) + warning + "third");

    assertThat(cli.run("logs", "order-3", "catalog", "--since", "1h").out().lines())
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .containsExactly("first", "second", "third");
    String events = cli.run("events", "--since", "1d").out();
    String shown = events.lines().filter(line -> line.endsWith("second")).findAny().orElseThrow();
    assertThat(cli.run("logs", "order-3", "--since", shown.split("  ", -1)[0]).out())
        .endsWith("third\n")
        .hasLineCount(1);
  }

  @Test
  @DisplayName("events shows starts, stops and problems of all nodes")
  void eventsAreSelected() {
    assertThat(cli.run("events").out().lines())
        .allMatch(line -> line.matches(".{23}[-+]\\d\\d:\\d\\d .*"))
        .map(line -> line.substring(0, 23) + line.substring(29))
        .containsExactly(
            "2026-12-01 10:00:00.000  order-1     order-1 started, pid 7",
            "2026-12-01 10:00:03.000  order-1     WARNING: the disk is slow",
            "2026-12-01 10:00:04.000  order-2     order-2 stops");
    assertThat(cli.run("events", "-o", "csv").out())
        .startsWith("time,node,level,text\n")
        .contains(",order-1,WARNING,\"the disk is slow\"\n");
    assertThat(cli.run("events", "-o", "yaml").out()).contains("- time: ").contains("\n  node: ");
  }

  @Test
  @DisplayName("events shows only the first of a series of similar warnings")
  void repeatedWarningsBuryNothing() throws IOException {
    String warning = " WARNING org.apache.ratis.grpc.server.GrpcLogAppender order-1->order-3: ";
    for (int minute = 10; minute < 40; minute++) {
      log("order-1.log", "2026-12-01 10:" + minute + ":00.000" + warning + "timeout " + minute);
    }
    log("order-1.log", "2026-12-01 10:40:00.000" + warning + "retry");
    log("order-1.log", "2026-12-01 10:40:01.000 WARNING org.apache.ratis.Other a: something else");
    log("order-1.log", "2026-12-01 11:30:00.000" + warning + "timeout 1");
    log("order-1.log", "2026-12-01 11:30:01.000 WARNING toystore.db.Disk the disk is slow");
    log("order-1.log", "2026-12-01 11:30:02.000 WARNING toystore.db.Disk the disk is slow");
    log("order-1.log", "2026-12-01 11:30:03.000 WARNING toystore.db.Disk the disk is full");

    CliHarness.Result events = cli.run("events", "--since", "2026-12-01 10:05");

    assertThat(events.out().lines())
        .map(line -> line.substring(line.lastIndexOf(": ") + 2))
        .containsExactly(
            "timeout 10", "something else", "timeout 1", "the disk is slow", "the disk is full");
    assertThat(events.err()).contains("31 repeated warnings", "logs order-1");
  }

  @ParameterizedTest
  @DisplayName(
      "A series of warnings about one node hides none about another, and every format tells of it")
  @CsvSource({"order-3, order-2, json", "west, east, csv"})
  void warningsAboutOtherNodesAppear(String silent, String other, String format)
      throws IOException {
    String warning = ":00.000 WARNING org.apache.ratis.X order-1@group-3A17->";
    log("order-1.log", "2026-12-01 10:10" + warning + silent + "-EntryAppender: first");
    log("order-1.log", "2026-12-01 10:11" + warning + silent + "-EntryAppender: second");
    log("order-1.log", "2026-12-01 10:12" + warning + other + "-EntryAppender: third");

    CliHarness.Result events = cli.run("events", "-q", "-o", format);

    assertThat(events.out()).contains("first", "third").doesNotContain("second");
    assertThat(events.err()).contains("not shown", "logs order-1");
  }

  @Test
  @DisplayName("events --follow tells at once that it leaves out warnings")
  void followTellsOfRepetitions() throws IOException {
    log("order-1.log", "2026-12-01 10:00:05.000 WARNING toystore.db.Disk the disk is slow");
    StringWriter err = new StringWriter();
    List<String> args = List.of("events", "-f", "--data", cli.data.toString());
    try (Interruption interruption = new Interruption()) {
      PrintWriter out = new PrintWriter(new StringWriter());
      Invocation invocation =
          new Invocation(
              out, new PrintWriter(err, true), CliHarness::fakeNodes, args, interruption);
      Thread command = Thread.ofVirtual().start(() -> ToyctlMain.run(invocation));
      try {
        await()
            .atMost(Duration.ofSeconds(30))
            .untilAsserted(() -> assertThat(err.toString()).contains("not shown", "logs order-1"));
      } finally {
        command.interrupt();
      }
    }
  }

  @Test
  @DisplayName("events --follow shows a crash when it happens, with its reason, and only once")
  void followShowsCrashOnce() throws Exception {
    Process node = new ProcessBuilder("cat").start();
    cli.runs().write(RunFile.of("order-1", node.toHandle(), "", 0));
    StringWriter out = new StringWriter();
    List<String> args = List.of("events", "-f", "--data", cli.data.toString());
    try (Interruption interruption = new Interruption()) {
      PrintWriter err = new PrintWriter(new StringWriter());
      Invocation invocation =
          new Invocation(
              new PrintWriter(out, true), err, CliHarness::fakeNodes, args, interruption);
      Thread command = Thread.ofVirtual().start(() -> ToyctlMain.run(invocation));
      try {
        await().until(() -> out.toString().contains("order-2 stops"));
        log("order-1.log", "toystore: the disk is full");
        node.destroyForcibly();
        await().until(() -> out.toString().contains("crashed"));
        cli.succeeds("stop", "order-1");
        log("order-1.log", "2099-12-01 10:00:00.000+00:00 SEVERE toystore.X last");
        await().until(() -> out.toString().contains("SEVERE: last"));
      } finally {
        command.interrupt();
        node.destroyForcibly();
      }
    }

    assertThat(out.toString())
        .containsOnlyOnce("order-1 (pid " + node.pid() + ") crashed: the disk is full");
  }

  @Test
  @DisplayName("config show says where each changed setting comes from")
  void settingsHaveSources() throws IOException {
    Path file = Files.writeString(directory.resolve("mine.yaml"), "cache:\n  size: 9\n");
    assertThat(cli.run("config", "show", "--changed", "--config", file.toString()).out().lines())
        .anyMatch(line -> line.matches("cache\\.size +9 +" + file))
        .anyMatch(line -> line.matches("port-base +" + cli.portBase + " +--port-base"));
  }

  @Test
  @DisplayName("config validate reports invalid settings, and settings that contradict each other")
  void settingsAreValidated() throws IOException {
    Path file = directory.resolve("mine.yaml");
    Files.writeString(file, "http:\n  request-deadline: 1s\n");
    assertThat(cli.succeeds("config", "validate", file.toString()).err())
        .contains("http.request-deadline is shorter than an election");

    Files.writeString(file, "cache:\n  size: 0\n");
    assertThat(cli.run("config", "validate", file.toString()).exitedWith(2).err())
        .contains("cache.size must be at least 1");
    assertThat(cli.run("config", "validate").err()).isEmpty();
  }

  @Test
  @DisplayName("doctor checks this host, and the ports of a stopped store")
  void doctorChecksTheHost() {
    CliHarness.Result result = cli.run("doctor", "-o", "json");
    assertThat(result.json().findValuesAsString("check"))
        .containsExactly(
            "JDK",
            "ports",
            "disk space",
            "fsync",
            "open files",
            "memory",
            "time zones",
            "clocks",
            "settings",
            "start-up caches",
            "backups");
    assertThat(result.json().get(9).get("details").asString()).contains("none fit", "toyctl train");
    assertThat(result.json().get(6).get("details").asString())
        .containsPattern("version 20\\d\\d[a-z]");
    assertThat(result.json().get(1).get("result").asString()).isEqualTo("ok");
    assertThat(result.out()).contains("no node answers, so no clocks were compared");
  }

  @Test
  @DisplayName("An obsolete setting gets one warning on standard error, and changes no JSON output")
  void obsoleteSettingGetsOneWarning() throws IOException {
    String file =
        Files.writeString(directory.resolve("old.yaml"), "jvm: {linux: -Xint}").toString();

    CliHarness.Result shown = cli.run("--config", file, "config", "show", "-o", "json");
    CliHarness.Result validated = cli.run("config", "validate", file);

    assertThat(shown.out()).isEqualTo(cli.run("config", "show", "-o", "json").out());
    assertThat(shown.err()).containsOnlyOnce("'jvm.linux' has no effect");
    assertThat(validated.exitCode()).isZero();
    assertThat(validated.err()).containsOnlyOnce("'jvm.linux' has no effect");
  }
}
