package toystore.tests.system.crashes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.db.log.files.DurableFiles;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.SourceTree;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;
import toystore.tests.system.ToyctlProcess.Outcome;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.ProcessLiveness;

/** Grades the Python store of the manual, faulty and correct variants of it, and this store. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class GradeTest {
  private static final Path EXAMPLES = SourceTree.HOME.resolve("docs/examples");
  private static final long SEED = Long.getLong("seed", new Random().nextInt(1_000_000));

  @TempDir private Path folder;
  @TempDir private Path elsewhere;
  private Path file;
  private final int portBase = TestPorts.storeBase();

  @BeforeEach
  void copyThePythonStore() throws IOException {
    for (Path each :
        FileTrees.children(EXAMPLES.resolve("python-store")).stream()
            .filter(Files::isRegularFile)
            .toList()) {
      Files.copy(each, folder.resolve(each.getFileName()));
    }
    file = folder.resolve("store.yaml");
    movePorts(12_800);
  }

  private void movePorts(int from) throws IOException {
    for (int port = 1; port <= 5; port++) {
      change("store.yaml", Integer.toString(from + port), Integer.toString(portBase + port));
    }
  }

  private void change(String name, String old, String changed) throws IOException {
    String text = Files.readString(folder.resolve(name));
    assertThat(text).contains(old);
    Files.writeString(folder.resolve(name), text.replace(old, changed));
  }

  private void append(String lines) throws IOException {
    Files.writeString(file, Files.readString(file) + lines + "\n");
  }

  private Outcome grade(String... options) {
    System.out.println("seed " + SEED);
    return new ToyctlInTest(List.of())
        .run(
            Stream.concat(
                    Stream.of("grade", file.toString(), "-o", "json", "--seed", "" + SEED),
                    Stream.of(options))
                .toArray(String[]::new));
  }

  private static void assertPassed(Outcome outcome, int stages) {
    JsonNode report = outcome.succeeded().json();
    assertThat(report.findValuesAsString("result")).hasSize(stages).containsOnly("passed");
    assertThat(report.path("conclusions").toString()).contains("the same orders? Yes.");
  }

  private static void assertFailed(Outcome outcome, String sentence) {
    assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(ExitCode.VERIFICATION_FAILED);
    assertThat(outcome.json().findValuesAsString("sentence"))
        .anyMatch(each -> each.matches(sentence))
        .allMatch(each -> each.matches(sentence) || !each.contains("has ended"));
  }

  private Map<Path, String> contents() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    for (Path each : FileTrees.children(folder)) {
      contents.put(each, Files.readString(each));
    }
    return contents;
  }

  @Test
  @Tag("slow")
  @DisplayName("The Python store passes the basic stages, and its folder stays as it was")
  void pythonStorePassesBasicStages() throws IOException {
    change("order.py", "    load()\n", "    load()\n    print('<b>loaded</b>')\n");
    Map<Path, String> before = contents();
    Path page = elsewhere.resolve("grade.html");

    Outcome outcome = grade("--stages", "basic", "--report", page.toString());

    assertPassed(outcome, 4);
    assertThat(outcome.out()).contains("notice the crashes? No.").doesNotContain("Note:");
    // A busy machine can delay the answer of the cache beyond the pause of the catalog.
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> grade("--stages", "cache").out(), out -> out.contains("a cache was seen"));
    assertThat(contents()).isEqualTo(before);
    assertThat(page)
        .content()
        .contains("leader: passed", "order-3 is down", "order-1 is killed", "&lt;b&gt;loaded");
  }

  @Test
  @Tag("slow")
  @DisplayName("Other fields are one finding, whose lines make the store pass")
  void fitsOtherFields() throws IOException {
    change("catalog.py", "{\"name\": name, **products[name]}", "{name: products[name]}");
    change("order.py", "\"order_number\"", "\"transaction-id\"");
    change(
        "order.py",
        "orders[int(number)]}",
        "dict(zip(['Order no', 'Toy name', 'qty'], orders[int(number)].values()))}");
    change(
        "order.py",
        "{\"name\": str(name), \"quantity\": int(quantity)}",
        "{'type': 'buy', 'toy': str(name), 'qty': int(quantity)}");
    append("purchase: {toy: '{name}', qty: '{quantity}', type: buy}");
    Path page = elsewhere.resolve("grade.html");

    Outcome outcome = grade("--stages", "api,leader", "--report", page.toString());

    assertThat(outcome.json().findValuesAsString("result")).containsExactly("failed", "skipped");
    assertThat(outcome.json().findValues("sentence")).hasSize(1);
    assertThat(page)
        .content()
        .containsSubsequence("class=\"no\">✘&nbsp;failed", "href=\"#the-three-routes\">", "<h2>");
    assertThat(grade("--stages", "cache").exitCode()).isEqualTo(ExitCode.FAILED);

    append(
        outcome
            .json()
            .findValue("evidence")
            .valueStream()
            .map(JsonNode::asString)
            .dropWhile(line -> !line.equals("fields:"))
            .collect(Collectors.joining("\n")));
    for (int id = 1; id <= 3; id++) {
      Files.writeString(folder.resolve("orders-" + id + ".csv"), "0,Fox,1\n");
    }
    Path table = elsewhere.resolve("grades.csv");
    assertPassed(grade("--stages", "api,leader", "--table", table.toString()), 2);
    assertThat(table).content().contains("with 'fields', 'purchase'.", "began with old orders");
  }

  @Test
  @Tag("slow")
  @DisplayName("A store that does not start gets a row in the table, and its old page goes")
  void reportsStoreThatDoesNotStart() throws IOException {
    Path page = elsewhere.resolve("grade.html");
    Path table = elsewhere.resolve("grades.csv");
    String[] options = {"--stages", "cache", "--report", "" + page, "--table", "" + table};
    change("frontend.py", "CACHE_SIZE = 5", "CACHE_SIZE = 0");
    grade(options).succeeded();

    change("catalog.py", "import json", "import no_such_module");
    assertThat(grade(options).exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(page).content().contains("no_such_module").doesNotContain("passed");
    file = folder.resolve("missing.yaml");
    assertThat(grade(options).exitCode()).isEqualTo(ExitCode.USAGE);

    assertThat(Files.readAllLines(table))
        .satisfiesExactly(
            header -> assertThat(header).startsWith("store,api,cache,"),
            row -> assertThat(row).contains("store.yaml", ",,passed,", "no cache was seen"),
            row -> assertThat(row).contains("store.yaml", ",,skipped,", "no_such_module"),
            row -> assertThat(row).contains("missing.yaml", ",,skipped,"));

    Files.writeString(table, "store,api,first_finding\n");
    assertThat(grade(options).err()).contains("has other columns");
    assertThat(table).hasContent("store,api,first_finding");
  }

  @Test
  @DisplayName("A table gets a row only if its first line is the header, also from a spreadsheet")
  void comparesWholeHeader() throws IOException {
    Path table = elsewhere.resolve("grades.csv");
    file = folder.resolve("missing.yaml");
    grade("--table", table.toString());
    String header = Files.readAllLines(table).getFirst();

    for (String saved : List.of("\ufeff" + header + "\r\n", header)) {
      Files.writeString(table, saved);
      grade("--table", table.toString());
      assertThat(Files.readAllLines(table)).hasSize(2);
    }

    for (String other : List.of(header + ",mark\n", "mark," + header + "\n", "\n" + header)) {
      Files.writeString(table, other);
      assertThat(grade("--table", table.toString()).err()).contains("has other columns");
      assertThat(table).content().isEqualTo(other);
    }
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A replica whose file has all orders is not said to differ, or to have missed some")
  void blamesNoCopyIfFilesAgree() throws IOException {
    change("order.py", "    catch_up()\n", "    catch_up()\n    LOADED = set(orders)\n");
    change("order.py", "int(number) in orders:", "int(number) in orders.keys() - LOADED:");

    Outcome outcome = grade("--stages", "follower,leader", "--wait", "5s");

    assertThat(outcome.json().findValuesAsString("result")).containsExactly("failed", "failed");
    assertThat(outcome.json().findValuesAsString("cause")).containsOnly("");
    assertThat(outcome.out()).contains("the same orders? Yes.");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A front end that looks for the next leader only now and then fails")
  void findsLateFailover() throws IOException {
    change("frontend.py", "in replica_ports():", "in leaders[:1]:");
    change(
        "frontend.py",
        "if __name__",
        """
        def watch():
            try:
                call(leaders[0], 'GET', '/')
                threading.Timer(0.1, watch).start()
            except NoAnswer:
                threading.Timer(3, leaders.sort).start()
        leaders = replica_ports()
        watch()
        if __name__\
        """);
    // A stray process keeps the leader's output open, so the grader sees its end only after 5 s.
    change(
        "order.py",
        "    load()\n",
        """
            load()
            if ID == 3:
                import subprocess
                stray = subprocess.Popen('exec 3<&0; (cat <&3; sleep 5) &', shell=True, env={},
                                         stdin=subprocess.PIPE, start_new_session=True)
        """);

    Outcome outcome = grade("--stages", "leader", "--wait", "5s");

    assertFailed(outcome, "A purchase .* got an error after order-3 was killed.");
    assertThat(outcome.json().findValuesAsString("cause"))
        .isNotEmpty()
        .allMatch(cause -> cause.contains("dead replica"));
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A node returns with 'run-again', and old orders are seen without any file")
  void returnsWithOtherCommand() throws IOException {
    change("order.py", "    catch_up()\n", "    if sys.argv[2:]:\n        catch_up()\n");
    change("store.yaml", "order.py 3,", "order.py 3, run-again: python3 order.py 3 recover,");
    assertPassed(grade("--stages", "leader"), 1);

    Files.writeString(file, Files.readString(file).replaceAll(", orders: [^}]+", ""));
    Files.writeString(folder.resolve("orders-3.csv"), "0,Fox,1\n");
    assertThat(grade("--stages", "api", "--wait", "6s").succeeded().out()).contains("old orders");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A store that sells 0 or -1 fails only the stage input")
  void judgesQuantitiesApart() throws IOException {
    change("catalog.py", "quantity < 1", "False");

    assertThat(grade("--stages", "api,input").json().findValuesAsString("result"))
        .containsExactly("passed", "failed");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A replica that has never stored an order, and so has no file, fails")
  void findsReplicaWithoutFile() throws IOException {
    change("order.py", "    FILE.touch()\n", "    if not FILE.exists():\n        return\n");
    change("order.py", "    if order[\"number\"] not in orders:", "    if ID != 1:");
    change("order.py", "        for order in missed:", "        for order in []:");

    Outcome outcome = grade("--stages", "follower", "--wait", "5s");

    assertFailed(outcome, "Order 0 .* is missing on order-1, and stored on order-2 and order-3.");
    assertThat(outcome.out()).contains("there is no file orders-1.csv").doesNotContain("is killed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          order.py    | # no fault            | passed  | asked alone
          order.py    | catch_up = lambda: 0  | failed  | when only order-1 was left
          order.py    | load = catch_up = lambda: 0 | failed | when only order-1 was left
          order.py    | append = lambda o, put=append: (ID, o['number']) == (2, 5) or put(o) | failed | only order-1 and order-2 were
          frontend.py | replica_ports = lambda all=replica_ports(): all[:2] | skipped | were not seen
          """)
  @LongSuite.Faults
  @DisplayName("Without 'orders', a stage passes only if the returned replica shows them alone")
  void asksReturnedReplicaAlone(String program, String line, String result, String text)
      throws IOException {
    Files.writeString(file, Files.readString(file).replaceAll(", orders: [^}]+", ""));
    change(program, "if __name__", line + "\nif __name__");

    Outcome outcome = grade("--stages", "follower", "--wait", "5s");

    assertThat(outcome.json().findValuesAsString("result")).containsExactly(result);
    assertThat(outcome.out()).contains(text);
    assertThat(outcome.exitCode() == ExitCode.OK).isNotEqualTo(result.equals("failed"));
  }

  @Test
  @LongSuite.Faults
  @DisplayName("Old orders may differ, and a replica may catch up with its next order")
  void blamesNoRightStore() throws IOException {
    for (int id = 1; id <= 3; id++) {
      Files.writeString(folder.resolve("orders-" + id + ".csv"), "0,Tux," + id + "\n");
    }
    change("order.py", "    catch_up()\n", "");
    change("order.py", "[\"copies\"], order:\n", "[\"copies\"], order:\n            catch_up()\n");
    change("order.py", "            with lock:\n                return", "            return");

    Outcome outcome = grade("--stages", "follower");

    assertPassed(outcome, 1);
    assertThat(outcome.out()).contains("earlier tests");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("No kill is blamed for a wrong answer, and no route for a store that hangs")
  void blamesNeitherKillNorRoute() throws IOException {
    change("order.py", "orders[int(number)]}", "{**orders[int(number)], 'name': 'Nothing'}}");
    Outcome wrong = grade("--stages", "api,leader,restart");
    assertThat(wrong.json().findValuesAsString("result"))
        .containsExactly("failed", "skipped", "skipped");
    assertThat(wrong.json().findValuesAsString("sentence"))
        .noneMatch(each -> each.contains("kill"));

    change("frontend.py", "    # Without the lock", "    lock.acquire()\n    # Without the lock");
    Outcome hung = grade("--stages", "api", "--wait", "3s");
    assertThat(hung.err()).contains("does not answer").doesNotContain("routes");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A store that only times out after the race fails, also with few products")
  void findsStoreThatStopsSelling() throws IOException {
    append("products: [Tux, Whale]");
    change(
        "order.py",
        "    status, answer = call(",
        """
            if quantity > 9 or os.path.exists('stuck'):
                Path('stuck').touch()
                return error(504, 'no answer')
            status, answer = call(\
        """);
    change("order.py", "import sys", "import os, sys");

    assertFailed(grade("--stages", "race", "--wait", "5s"), "A purchase of 1 \\w+ got an error.");
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        arguments("input", "catalog.py", "quantity < 1", "quantity == 0", ".* -1 .* succeeded."),
        arguments("api", "order.py", "\"order_number\"", "\"id\"", ".*field 'order_number'."),
        arguments(
            "api",
            "catalog.py",
            "            return error(409",
            "            set_quantity(name, 7)\n            return error(409",
            "The stock of \\w+ is \\d, and should be \\d+ after a refused purchase."),
        arguments(
            "race",
            "order.py",
            "    status, answer = call(",
            "    if quantity > 9:\n        return error(500, 'locked')\n    status, answer = call(",
            "A purchase of 51 \\w+ got an error."),
        arguments("cache", "frontend.py", "cache.pop(name, None)\n", "pass\n", ".*after a sale."),
        arguments("follower", "order.py", "    catch_up()\n", "", ".*missing on order-1.*"),
        arguments(
            "leader",
            "frontend.py",
            "in replica_ports():",
            "in replica_ports()[:1]:",
            "A purchase .* got an error after order-3 was killed."),
        arguments(
            "leader",
            "order.py",
            "    catch_up()\n",
            "",
            "Order \\d+ .* was acknowledged, and is \\w+, \\d after order-3 was killed."),
        arguments(
            "leader",
            "order.py",
            "FILE.touch()",
            "FILE.touch(exist_ok=False)",
            "order-3 has ended with the exit code 1 when it is started again."),
        arguments(
            "race",
            "catalog.py",
            "    with lock:\n        stock = products[name][\"quantity\"]\n",
            "    stock = products[name][\"quantity\"]\n    time.sleep(0.2)\n    with lock:\n",
            "The store had 100 \\w+, and sold \\d+."),
        // The store's own fault. The pause keeps purchases in flight on any machine.
        arguments(
            "crash",
            "order.py",
            "    with lock:\n        order =",
            "    __import__('time').sleep(0.05)\n    with lock:\n        order =",
            "The stock of \\w+ is \\d+ after order-3 was killed, and should be \\d+."),
        arguments(
            "restart",
            "catalog.py",
            "os.replace(draft, FILE)",
            "pass",
            "The stock of \\w+ is 100 after every node was killed, and should be \\d+."),
        arguments(
            "api",
            "catalog.py",
            "    if quantity < 1:",
            "    time.sleep(600)\n    if quantity < 1:",
            "A purchase .* got no answer."),
        arguments(
            "race",
            "order.py",
            "    status, answer = call(",
            "    if quantity > 9:\n        lock.acquire()\n    status, answer = call(",
            "The store has stopped answering: a purchase of 1 \\w+ got no answer."),
        arguments(
            "api",
            "catalog.py",
            "return error(409, \"not enough stock\")",
            "os._exit(9)",
            "catalog has ended with the exit code 9, without a kill."));
  }

  @ParameterizedTest(name = "{0}: {4}")
  @MethodSource("faults")
  @LongSuite.Faults
  @DisplayName("A planted fault fails its stage with the right finding")
  void findsPlantedFault(String stage, String name, String old, String planted, String sentence)
      throws IOException {
    change(name, old, planted);

    assertFailed(grade("--stages", stage, "--wait", "10s"), sentence);
  }

  @ParameterizedTest
  @CsvSource({
    "text, as text",
    "nested, inside 'data'",
    "error-200, status 200",
    "any-status, a server's error",
    "no-length, no length",
    "forms, as forms",
    "slow, The seed"
  })
  @LongSuite.Faults
  @DisplayName("A correct store passes all stages in each dialect, which is noted once")
  void acceptsDialect(String dialect, String note) throws IOException {
    for (String program : List.of("order.py", "frontend.py")) {
      try (InputStream store = GradeTest.class.getResourceAsStream("dialect_store.py")) {
        Files.copy(
            requireNonNull(store), folder.resolve(program), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    change("store.yaml", "&ports {", "&ports {DIALECT: " + dialect + ", ");

    for (int run = 0; run < LongSuite.repetitions(1); run++) {
      Outcome outcome = grade();
      assertPassed(outcome, 8);
      assertThat(outcome.out()).containsOnlyOnce(note);
    }
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A replica without SO_REUSEADDR is started again when its port is free")
  void waitsForTimeWait() throws IOException {
    change("web.py", "request_queue_size = 128", "allow_reuse_address = False");

    Outcome outcome = grade("--stages", "leader");

    assertPassed(outcome, 1);
    assertThat(outcome.err()).contains("TIME_WAIT");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A node that fails at its second port, after its first has opened, is not blamed")
  void repeatsStageAfterLatePortFailure() throws IOException {
    change(
        "catalog.py",
        "    if quantity < 1:",
        """
            if not os.path.exists('%1$s'):
                os.mkdir('%1$s')
                print('Address already in use')
                os._exit(1)
            if quantity < 1:\
        """
            .formatted(elsewhere.resolve("failed")));

    Outcome outcome = grade("--stages", "api", "--wait", "6s").succeeded();

    assertThat(outcome.err()).contains("repeating the stage");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("A store that sells late, and speaks of a port in use, is only slow")
  void waitsForFirstSale() throws IOException {
    change(
        "catalog.py",
        "lock = ",
        "print('port 9100 is already in use')\nBEGUN = time.time()\nlock = ");
    change(
        "catalog.py",
        "    if quantity < 1:",
        "    if time.time() < BEGUN + 20:\n        return error(500, 'later')\n    if quantity < 1:");

    assertThat(grade("--stages", "api").succeeded().out()).doesNotContain("forms");
  }

  @Test
  @LongSuite.Faults
  @DisplayName("This store passes all stages")
  void thisStorePasses() throws IOException {
    Files.copy(
        EXAMPLES.resolve("this-store/store.yaml"), file, StandardCopyOption.REPLACE_EXISTING);
    movePorts(12_500);
    change(
        "store.yaml",
        "toyctl --data",
        SourceTree.HOME.resolve("bin/toyctl") + " --port-base " + portBase + " --data");

    for (int run = 0; run < LongSuite.repetitions(1); run++) {
      assertPassed(grade(), 8);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM", "KILL"})
  @LongSuite.Faults
  @DisplayName("A signal to the grader leaves no process of a store that hangs")
  void leavesNoProcess(String signal) throws IOException, InterruptedException {
    Path hung = elsewhere.resolve("hung");
    change(
        "catalog.py",
        "    if quantity < 1:",
        "    Path('"
            + hung
            + "').write_text(os.getcwd())\n    time.sleep(600)\n    if quantity < 1:");
    Map<Path, String> before = contents();
    // A shell's background jobs ignore INT, and their children inherit that.
    Process grader =
        new ToyctlProcess()
            .through(List.of("env", "--default-signal=INT"), SourceTree.HOME.resolve("bin/toyctl"))
            .start(elsewhere.resolve("output"), "grade", file.toString());
    try {
      await().until(() -> Files.exists(hung) && Files.size(hung) > 0);
      List<ProcessHandle> processes = grader.descendants().toList();
      assertThat(processes).hasSizeGreaterThanOrEqualTo(5);

      new ProcessBuilder("sh", "-c", "kill -" + signal + " " + grader.pid()).start().waitFor();

      await()
          .until(() -> !grader.isAlive() && processes.stream().noneMatch(ProcessLiveness::isAlive));
    } finally {
      grader.destroyForcibly();
    }
    assertThat(contents()).isEqualTo(before);
    Path copies = requireNonNull(Path.of(Files.readString(hung)).getParent());
    if (signal.equals("KILL")) {
      DurableFiles.deleteTree(copies);
    }
    assertThat(copies).doesNotExist();
  }
}
