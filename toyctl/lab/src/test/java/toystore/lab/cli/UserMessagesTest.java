package toystore.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.ToyctlMain;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.cluster.ExitCode;

/** Tests the wording and the form of messages and help texts. */
@Tag("slow")
class UserMessagesTest {
  /** Matches Java names and messages of Picocli, which users should not see. */
  private static final String JAVA_WORDS =
      "Exception|[a-z]+\\.[a-z]+\\.[A-Z]|\\b(int|long|double|enum|Unmatched argument|Path)\\b";

  private static final StringWriter OUT = new StringWriter();
  private static final StringWriter ERR = new StringWriter();

  /** Setting up all commands takes long, so the tests with hundreds of calls share them. */
  private static final CommandLine TOYCTL =
      ToyctlMain.RUNNER.commandLine(
          new Invocation(
              new PrintWriter(OUT),
              new PrintWriter(ERR),
              CliHarness::fakeNodes,
              List.of(),
              new Interruption()),
          name -> true);

  @TempDir private Path directory = Path.of("");

  private static CliHarness.Result runShared(List<String> line) {
    OUT.getBuffer().setLength(0);
    ERR.getBuffer().setLength(0);
    int exitCode = TOYCTL.execute(line.toArray(String[]::new));
    return new CliHarness.Result(exitCode, OUT.toString(), ERR.toString());
  }

  /** All commands without subcommands, such as {@code order list}. */
  private static Stream<CommandLine> commands() {
    return leaves(TOYCTL);
  }

  private static Stream<CommandLine> leaves(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command)
        : command.getSubcommands().values().stream().flatMap(UserMessagesTest::leaves);
  }

  private static String name(CommandLine command) {
    return command.getCommandSpec().qualifiedName().substring("toyctl ".length());
  }

  /**
   * Command lines with an invalid value, one for each argument that does not accept every value.
   */
  private static Stream<List<String>> wrongValues() {
    List<List<String>> lines = new ArrayList<>();
    commands()
        .forEach(command -> {
          List<String> name = List.of(name(command).split(" ", -1));
          for (ArgSpec argument : command.getCommandSpec().args()) {
            Class<?> type = argument.type();
            if (type == String.class
                || type == Path.class
                || type == Pattern.class
                || type == boolean.class
                || type == Boolean.class
                || type == List.class) {
              continue;
            }
            List<String> line = new ArrayList<>(name);
            if (argument instanceof OptionSpec option) {
              line.add(option.longestName());
            } else if (argument instanceof PositionalParamSpec other && other.index().min() > 0) {
              // This is both the name of a product and the number of an order.
              line.add("7");
            }
            line.add("1x");
            lines.add(line);
          }
        });
    lines.add(List.of("status", "--data", "1x\0"));
    return lines.stream();
  }

  @ParameterizedTest
  @DisplayName("A wrong value of any argument is a usage error in plain words")
  @MethodSource("wrongValues")
  void wrongValueIsExplainedInPlainWords(List<String> line) {
    CliHarness.Result result = runShared(line).exitedWith(ExitCode.USAGE);

    assertThat(result.err()).contains("1x").contains("\n  try: toyctl ");
    assertThat(result.err()).doesNotContainPattern(JAVA_WORDS);
  }

  @ParameterizedTest
  @DisplayName("Mistakes are explained, and the hint is the corrected command")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          statsu                   | statsu: there is no such command; did you mean status?   | toyctl status
          statsu --help            | statsu: there is no such command; did you mean status?   | toyctl status --help
          order lst --limit 5      | lst: there is no such command; did you mean list?        | toyctl order list --limit 5
          help order lits          | lits: there is no such command; did you mean list?       | toyctl help order list
          refund 41 2              | refund: there is no such command; did you mean order cancel? | toyctl order cancel 41 2
          order refund 41 2        | refund: there is no such command; did you mean cancel?   | toyctl order cancel 41 2
          help refund              | did you mean order cancel?                               | toyctl help order cancel
          restore                  | did you mean backup restore?                             | toyctl backup restore
          list                     | list: there is no such command                           | toyctl --help
          order show 41            | did you mean get?                                        | toyctl order get 41
          order 41                 | did you mean get 41?                                     | toyctl order get 41
          zzzzzzzz                 | zzzzzzzz: there is no such command                       | toyctl --help
          status --prot-base=3     | --prot-base: there is no such option; did you mean --port-base? | toyctl status --port-base=3
          stop oder-1              | did you mean order-1?                                    | toyctl stop order-1
          buy Tux 1 2              | 2: unexpected                                            | toyctl buy --help
          buy Tux                  | QUANTITY: is missing                                     | toyctl buy --help
          buy Tux 1.5              | '1.5' is not a whole number                              | toyctl buy --help
          buy Tux 99999999999999999999 | is out of range                                      | toyctl buy --help
          load --clients           | --clients: needs a value                                 | toyctl load --help
          load --buy-probability x | 'x' is not a number                                      | toyctl load --help
          status -o xml            | --output: must be table, wide, json, yaml, csv or semicolon, not 'xml'                | toyctl status --help
          order                    | a command is missing: get, list                          | toyctl order --help
          """)
  void mistakeIsExplained(String line, String message, String hint) {
    CliHarness.Result result = CliHarness.plain(line.split(" ", -1)).exitedWith(ExitCode.USAGE);

    assertThat(result.err()).contains(message).endsWith("\n  try: " + hint + "\n");
    assertThat(result.out()).isEmpty();
  }

  @ParameterizedTest
  @DisplayName("With -o json, every error message is a JSON object")
  @ValueSource(
      strings = {
        "-o json statsu",
        "status -ojson --prot-base 3",
        "buy Tux one --output=json",
        "buy Tux --output json",
        "stop order-9 -o json",
        "buy Tux 1 -o JSON",
        "up --config no-such-file -o json",
        "verify -o json"
      })
  void errorIsJson(String line) throws IOException {
    CliHarness.Result result = CliHarness.onFreePorts(directory).run(line.split(" ", -1));

    JsonNode error = Json.mapper().readTree(result.err()).get("error");
    assertThat(error.get("exit_code").asInt()).isEqualTo(result.exitCode()).isPositive();
    assertThat(error.get("what").asString()).isNotBlank();
    assertThat(error.get("message").asString()).isNotBlank();
    assertThat(error.get("hint").asString()).isNotBlank();
  }

  @Test
  @DisplayName("A suggested command uses the same store as the command that the user typed")
  void hintSelectsTheSameStore() {
    CliHarness cli = CliHarness.onFreePorts(directory.resolve("with blank"));

    assertThat(cli.run("buy", "Tux", "1").err())
        .endsWith("  try: toyctl up --data '" + cli.data + "' --port-base " + cli.portBase + "\n");
  }

  @Test
  @DisplayName("help and --help show the help of every command, without the common options")
  void helpOfEachCommandIsItsOwn() {
    List<String> names = commands().map(UserMessagesTest::name).toList();
    assertThat(names).contains("order list", "demo crash", "up");
    for (String name : names) {
      List<String> words = new ArrayList<>(List.of(name.split(" ", -1)));
      words.addFirst("help");
      CliHarness.Result help = runShared(words);
      words.removeFirst();
      words.add("--help");

      assertThat(help).isEqualTo(CliHarness.plain(words.toArray(String[]::new)));
      assertThat(help.exitCode()).as(name).isZero();
      assertThat(help.out())
          .startsWith("Usage: toyctl " + name)
          .doesNotContain("--port-base=")
          .contains("toyctl --help");
    }
    assertThat(CliHarness.plain("--help").out()).contains("--port-base=", "Exit codes");
  }
}
