package toystore.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.support.ports.TestPorts;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cluster.ExitCode;

class ToyctlMainTest {
  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName("Global options are accepted before and after the command")
  void globalOptionsMayComeBeforeAndAfter() {
    String data = directory.resolve("data").toString();
    String base = Integer.toString(TestPorts.storeBase());

    CliHarness.Result before =
        CliHarness.plain("--data", data, "--port-base", base, "-o", "json", "status");
    CliHarness.Result after =
        CliHarness.plain("status", "--data", data, "--port-base", base, "-o", "json");
    CliHarness.Result mixed =
        CliHarness.plain("--port-base", base, "status", "-o", "json", "--data", data);

    assertThat(before.json().at("/nodes/0/url").asString())
        .isEqualTo("http://127.0.0.1:" + (Integer.parseInt(base) + 1));
    // The rest of the output contains times, which differ.
    assertThat(after.json().get("nodes")).isEqualTo(before.json().get("nodes"));
    assertThat(mixed.json().get("nodes")).isEqualTo(before.json().get("nodes"));
  }

  @Test
  @DisplayName("Global options are accepted at each level of nested commands")
  void globalOptionsReachNestedCommands() {
    int base = TestPorts.storeBase();
    String option = Integer.toString(base);

    assertThat(CliHarness.plain("--port-base", option, "product", "list").err())
        .contains(":" + (base + 3));
    assertThat(CliHarness.plain("product", "--port-base", option, "list").err())
        .contains(":" + (base + 3));
    assertThat(CliHarness.plain("product", "list", "--port-base", option).err())
        .contains(":" + (base + 3));
  }

  @ParameterizedTest
  @DisplayName("A usage error has exit code 2, a message and a hint")
  @ValueSource(
      strings = {
        "",
        "bui Tux 1",
        "buy Tux",
        "buy Tux one",
        "buy Tux 1 2",
        "stop --kill",
        "status --prot-base 3",
        "status -o xml",
        "status --timeout 0",
        "status --timeout NaN",
        "up --wait-timeout -1",
        "start --host 10.9.9.9",
        "restart",
        "product",
        "load --clients 0",
        "load --duration 3",
        "load --requests 3 --duration 3s",
        "load --buy-probability 1.5",
        "order list --limit 0",
        "order get x",
        "status --port-base 70000"
      })
  void usageErrorHasExitCode2AndAHint(String line) {
    CliHarness.Result result =
        CliHarness.plain(line.isEmpty() ? new String[0] : line.split(" ", -1));

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).startsWith("toyctl: ").contains("\n  try: ");
  }

  @Test
  @DisplayName("For a mistyped command, the message suggests the correct command")
  void mistypedCommandIsSuggested() {
    assertThat(CliHarness.plain("statsu").err()).contains("did you mean").contains("status");
  }

  @ParameterizedTest
  @DisplayName("If get is left out or has another word, the message suggests it")
  @CsvSource({
    "order 0, order get 0",
    "order show 0 -o wide, order get 0 -o wide",
    "product Tux, product get Tux",
    "config get, config show",
    "order delete 0, order --help"
  })
  void getIsSuggested(String typed, String suggested) {
    assertThat(CliHarness.plain(typed.split(" ", -1)).err()).endsWith(" " + suggested + "\n");
  }

  @Test
  @DisplayName("A key that an HTTP header cannot contain is a usage error")
  void keyThatIsNoHeaderValueIsAUsageError() {
    CliHarness.Result result =
        CliHarness.onFreePorts(directory)
            .run("buy", "Tux", "1", "--key", "a\nb")
            .exitedWith(ExitCode.USAGE);

    assertThat(result.err()).contains("printable ASCII");
  }

  @Test
  @DisplayName("For an unknown node, the error message lists the valid nodes")
  void unknownNodeIsAUsageError() {
    CliHarness.Result result =
        CliHarness.onFreePorts(directory).run("stop", "order-9").exitedWith(ExitCode.USAGE);

    assertThat(result.err()).contains("order-9").contains("order-1");
  }

  @Test
  @DisplayName("For an unknown setting, the error message contains its key")
  void unknownSettingIsAUsageError() throws IOException {
    Path config = Files.writeString(directory.resolve("mine.yaml"), "cache:\n  sise: 8\n");

    CliHarness.Result result =
        CliHarness.onFreePorts(directory)
            .run("up", "--config", config.toString())
            .exitedWith(ExitCode.USAGE);

    assertThat(result.err()).contains("cache.sise");
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @ParameterizedTest
  @DisplayName("If nothing is running, commands end at once with exit code 3")
  @ValueSource(
      strings = {
        "product list",
        "product get Tux",
        "order list",
        "order get 0",
        "order why 0",
        "buy Tux 1",
        "verify",
        "load --duration 1s",
        "status"
      })
  void commandWithoutStoreHasExitCode3(String line) {
    CliHarness.onFreePorts(directory).run(line.split(" ", -1)).exitedWith(ExitCode.NOT_RUNNING);
  }

  @Test
  @DisplayName("down succeeds if nothing is running")
  void downWithoutStoreSucceeds() {
    assertThat(CliHarness.onFreePorts(directory).run("down").succeeded().out())
        .contains("nothing was running");
  }

  @Test
  @DisplayName("With --quiet a successful command prints nothing")
  void quietCommandPrintsNothingOnSuccess() {
    assertThat(CliHarness.onFreePorts(directory).run("down", "-q"))
        .isEqualTo(new CliHarness.Result(ExitCode.OK, "", ""));
  }

  @Test
  @DisplayName("Help and version are printed to the standard output")
  void helpAndVersionAreNoErrors() {
    assertThat(CliHarness.plain("--help").out()).contains("verify").contains("Exit codes");
    assertThat(CliHarness.plain("help", "buy").out()).contains("QUANTITY");
    assertThat(CliHarness.plain("version", "-o", "json").json().get("java").asString())
        .isEqualTo(Runtime.version().toString());
    assertThat(CliHarness.plain("--version").out()).startsWith("toyctl ");
  }

  @Test
  @DisplayName("The help begins with three examples, and lists each command in a line of its group")
  void helpGroupsTheCommands() {
    String help = CliHarness.plain("help").out();

    assertThat(help)
        .containsPattern("Examples:\n(  toyctl .*\n){3}\nRun a store:\n")
        .containsSubsequence("Sell:", "  buy ", "Protect the data:", "  backup ")
        .containsSubsequence("Run on several hosts:", "  member ", "Laboratory:", "  chaos ")
        .doesNotContain("  supervise ", "  manual ");
    assertThat(help.substring(help.indexOf("Run a store:"), help.indexOf("Options of all")).lines())
        .allMatch(line -> line.length() <= 80 && !line.startsWith("   "));
  }
}
