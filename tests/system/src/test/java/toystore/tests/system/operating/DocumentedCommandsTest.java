package toystore.tests.system.operating;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import toystore.tests.support.programs.Programs;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.SourceTree;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;
import toystore.tests.system.crashes.RecordedExperimentTest;
import toystore.tests.system.releases.LastManual;

/**
 * Runs the commands in the code blocks of the documents, in the order of each document, on a store
 * that this test starts. Blocks marked {@code sh} contain only commands. Blocks marked {@code
 * console} contain commands after {@code "$ "}, and the output of these commands. The test shortens
 * durations. It runs the commands of the README with bash, and most other commands in its own JVM,
 * because a process for each command takes much CPU time.
 */
@Order(1)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
public class DocumentedCommandsTest {
  private static final Path HOME = Path.of(System.getProperty("toyctl.home"));

  /** The documents whose commands CI runs. Each other one would cost it the start of a store. */
  private static final List<Path> IN_CI =
      Stream.of("README.md", "docs/start.md").map(HOME::resolve).toList();

  /** The commands that start a throwaway store. Only the long suite runs them. */
  private static final Predicate<String> THROWAWAY =
      Pattern.compile("bin/toyctl (demo|chaos|bench|evaluate)\\b.*").asMatchPredicate();

  /** The README tests the script bin/toyctl. */
  private static final List<Path> ONLY_WITH_BASH = List.of(HOME.resolve("README.md"));

  /** Their blocks marked {@code bash} change the system, so {@link OneServerTest} runs them. */
  private static final List<Path> FOR_ROOT =
      Stream.of(
              "docs/operating/one-server.md",
              "docs/operating/growing.md",
              "docs/operating/reverse-proxy.md")
          .map(HOME::resolve)
          .toList();

  private static final String TOYCTL = "bin/toyctl ";

  /**
   * A command for a running store, without syntax for the shell. The other commands start stores of
   * their own, or use a file in the working directory.
   */
  private static final Pattern PLAIN =
      Pattern.compile(
          TOYCTL
              + "(?!demo|chaos|evaluate|simulate|product import|config init|--config)[-\\w ,.]+");

  /** Commands that only look. An election or a slow probe changes their result for some seconds. */
  private static final Pattern OBSERVING =
      Pattern.compile(TOYCTL + "(status|top|order why \\d+|order list --replica .*|member list)");

  private static final String UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Pattern BLOCK =
      Pattern.compile("^```([\\w .]*)\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

  /** A command with its here-document, or with the lines that continue it, which are indented. */
  private static final Pattern COMMAND =
      Pattern.compile(".*<<'EOF'\n(?s:.*?)\nEOF|.*\\\\(?:\n +.*)+|.+");

  /** A command in a sentence, or in a block up to the first syntax of the shell. */
  private static final Pattern NAMED =
      Pattern.compile(
          "(?:`(?:bin/)?|bin/|\\n)toyctl ((?<=`toyctl |`bin/toyctl )[^`]+|[^`|>;&\\n]+)");

  /**
   * The parts of commands that the test replaces, so that a command takes seconds instead of
   * minutes, and little CPU time.
   */
  private static final Map<String, String> SHORTER =
      Map.of(
          "--duration \\S+",
          "--duration 1s",
          "--times \\d+",
          "--times 1",
          "toyctl (demo crash|chaos|check)\\b",
          "toyctl $1 --clients 2",
          "toyctl load( --duration \\S+)?$",
          "toyctl load --duration 1s --clients 2",
          "toyctl evaluate",
          "toyctl evaluate --clients 2 --duration 1s --warm-up 0s --probabilities 0.8",
          "toyctl bench(?!.*--rate)(.*)",
          "toyctl bench$1 --rate 100 --duration 1s --warm-up 0s");

  /**
   * Costly commands whose whole output {@link RecordedExperimentTest}, {@code SaleDemoTest} and
   * {@code MissingPartDemoTest} check.
   */
  private static final List<String> RUN_BY_OTHER_TESTS =
      List.of(
          TOYCTL + String.join(" ", RecordedExperimentTest.COMMAND),
          TOYCTL + "demo sale --report sale.html",
          TOYCTL + "demo broken --without quorum",
          TOYCTL + "demo broken --without lease");

  private static Stream<Path> documents() {
    try {
      return SourceTree.files(".md").stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A command in a document, and the output that the document shows for the command, if any. */
  record Command(String line, String output) {}

  /** A fenced block of a document. */
  public record Block(String language, String text) {
    public static List<Block> of(Path document) throws IOException {
      List<Block> blocks = new ArrayList<>();
      Matcher matcher = BLOCK.matcher(Files.readString(document, UTF_8));
      while (matcher.find()) {
        blocks.add(new Block(matcher.group(1), matcher.group(2)));
      }
      return blocks;
    }

    boolean isRun() {
      return language.equals("sh") || language.equals("console");
    }

    /** The commands of this block, each with the output that the document shows for the command. */
    List<Command> commands() {
      if (language.equals("sh")) {
        return COMMAND.matcher(text).results().map(line -> new Command(line.group(), "")).toList();
      }
      List<Command> commands = new ArrayList<>();
      for (String part : text.split("(?m)^\\$ ", -1)) {
        if (!part.isBlank()) {
          String line = COMMAND.matcher(part).results().findFirst().orElseThrow().group();
          commands.add(new Command(line, part.substring(line.length()).strip()));
        }
      }
      return Collections.unmodifiableList(commands);
    }
  }

  @TestFactory
  @DisplayName("The commands of the first pages succeed and print what the pages show")
  @Tag("slow")
  Stream<DynamicTest> commandsSucceed() {
    return testsOf(IN_CI.stream(), THROWAWAY);
  }

  @TestFactory
  @DisplayName("So do all commands of all documents")
  @LongSuite.Manual
  Stream<DynamicTest> commandsOfLongDocumentsSucceed() {
    return testsOf(documents(), _ -> false);
  }

  @TestFactory
  @DisplayName("So do those of the last release's manual, after the steps of the changelog")
  @LongSuite.Manual
  List<DynamicTest> commandsOfLastReleaseSucceed() throws IOException, InterruptedException {
    Path released = LastManual.home();
    List<DynamicTest> tests = new ArrayList<>();
    for (Path page : LastManual.pages(released)) {
      Path name = released.relativize(page);
      List<Command> commands = commandsOf(page);
      // The other tests run a page that still has the same commands.
      boolean same =
          Files.exists(HOME.resolve(name)) && commands.equals(commandsOf(HOME.resolve(name)));
      if (!same && !commands.isEmpty() && isSelected(name)) {
        tests.add(dynamicTest(name.toString(), () -> runAll(released, page, _ -> false)));
      }
    }
    return tests;
  }

  /** With {@code -Dpages=REGEX}, only the pages run whose paths contain a match. */
  private static boolean isSelected(Path page) {
    return Pattern.compile(System.getProperty("pages", "")).matcher(page.toString()).find();
  }

  private static List<Command> commandsOf(Path document) throws IOException {
    return Block.of(document).stream()
        .filter(Block::isRun)
        .flatMap(block -> block.commands().stream())
        .toList();
  }

  private static Stream<DynamicTest> testsOf(Stream<Path> documents, Predicate<String> skipped) {
    return documents
        .map(document -> HOME.relativize(document))
        .filter(document -> isSelected(document) && hasCommands(HOME.resolve(document)))
        .map(document ->
            dynamicTest(document.toString(), () -> runAll(HOME, HOME.resolve(document), skipped)));
  }

  private static boolean hasCommands(Path document) {
    try {
      return Block.of(document).stream().anyMatch(Block::isRun);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void runAll(Path manual, Path document, Predicate<String> skipped)
      throws IOException, InterruptedException {
    try (TestStore store = TestStore.prepare()) {
      Path work = Files.createDirectories(store.data().resolveSibling("work"));
      Files.createSymbolicLink(work.resolve("docs"), manual.resolve("docs"));
      Path bin = Files.createDirectories(work.resolve("bin"));
      Files.writeString(
          bin.resolve("toyctl"),
          "#!/usr/bin/env bash\nexec '"
              + HOME.resolve("bin/toyctl")
              + "' --data '"
              + store.data()
              + "' --port-base "
              + store.portBase()
              + " \"$@\"\n");
      assertThat(bin.resolve("toyctl").toFile().setExecutable(true)).isTrue();
      boolean today = manual.equals(HOME);
      try {
        for (Command command : commandsOf(document)) {
          String line = today ? command.line() : LastManual.upgraded(command.line());
          if (!line.isEmpty() && !RUN_BY_OTHER_TESTS.contains(line) && !skipped.test(line)) {
            check(
                line.replace(":12503", ":" + (store.portBase() + 3))
                    .replace("mv data ", "mv '" + store.data() + "' "),
                today ? asPattern(command.output()) : withFieldsOf(command.output()),
                work,
                ONLY_WITH_BASH.contains(document) ? null : store.toyctl());
          }
        }
      } catch (AssertionError e) {
        throw new AssertionError(document + ": " + e.getMessage() + "\n" + store.describe(), e);
      }
    }
  }

  /**
   * Runs a command and compares its output with the document.
   *
   * @param toyctl runs {@linkplain #PLAIN plain} commands, or null if bash must run each command
   */
  private static void check(String line, Pattern output, Path work, @Nullable ToyctlInTest toyctl)
      throws IOException, InterruptedException {
    if (OBSERVING.matcher(line).matches()) {
      await().pollDelay(Duration.ZERO).untilAsserted(() -> checkOnce(line, output, work, toyctl));
    } else {
      checkOnce(line, output, work, toyctl);
    }
  }

  private static void checkOnce(
      String line, Pattern output, Path work, @Nullable ToyctlInTest toyctl)
      throws IOException, InterruptedException {
    String command = line;
    for (Map.Entry<String, String> each : SHORTER.entrySet()) {
      command = command.replaceAll(each.getKey(), each.getValue());
    }
    String printed;
    if (toyctl != null && PLAIN.matcher(command).matches()) {
      String[] arguments = command.substring(TOYCTL.length()).split(" ", -1);
      printed = toyctl.runAsInTerminal(arguments).succeeded().out();
    } else {
      printed = runWithBash(work, command);
    }
    assertThat(printed.strip()).as(command).matches(output);
  }

  public static String runWithBash(Path work, String command)
      throws IOException, InterruptedException {
    return Programs.run(new ProcessBuilder("bash", "-c", command).directory(work.toFile()), LIMIT);
  }

  /**
   * A regular expression that matches the shown output. Parts that differ from run to run are
   * patterns. A line "…" stands for any lines, and "…" in the place of a value for any text.
   */
  private static Pattern asPattern(String shown) {
    if (shown.isEmpty()) {
      return Pattern.compile(".*", Pattern.DOTALL);
    }
    String pattern =
        shown
            .lines()
            .map(line ->
                line.equals("…")
                    ? "(?:.*\n?)*?"
                    : Pattern.quote(line)
                        .replaceAll("pid \\d+", "pid \\\\E\\\\d+\\\\Q")
                        .replaceAll("[0-9a-f]{16}…", "\\\\E[0-9a-f]{16}\\\\Q…")
                        .replaceAll("(?<=[\":,])…", "\\\\E.*\\\\Q")
                        .replaceAll("(?<=time_ms\":)\\d+", "\\\\E\\\\d+\\\\Q")
                        .replaceAll(
                            "(?<=(placed_at|day|minute)\":\")[^\"]+", "\\\\E[-0-9T:.Z]+\\\\Q")
                        .replaceAll(UUID, "\\\\E" + UUID + "\\\\Q")
                        .replaceAll("(?<=expires_in\":)600", "\\\\E(?:600|5\\\\d\\\\d)\\\\Q")
                        .replaceAll("log of order-\\d", "log of order-\\\\E[123]\\\\Q")
                        .replaceAll("at index \\d+", "at index \\\\E\\\\d+\\\\Q"))
            .collect(Collectors.joining("\n"));
    return Pattern.compile(pattern.replace("(?:.*\n?)*?\n", "(?:.*\n)*?"));
  }

  /**
   * Matches any output that has the shown fields of JSON. A release can add fields, and change what
   * it prints for people.
   */
  private static Pattern withFieldsOf(String shown) {
    String fields =
        Pattern.compile("\"\\w+\":")
            .matcher(shown)
            .results()
            .map(field -> "(?=.*" + field.group() + ")")
            .distinct()
            .collect(Collectors.joining());
    return Pattern.compile(fields + ".*", Pattern.DOTALL);
  }

  @Test
  @Tag("conventions")
  @DisplayName("This test runs every code block that contains a toyctl command")
  void noCommandIsInABlockThatIsNotRun() throws IOException {
    for (Path document : documents().toList()) {
      for (Block block : Block.of(document)) {
        if (!block.isRun() && !(FOR_ROOT.contains(document) && block.language().equals("bash"))) {
          assertThat(block.text())
              .as("a block of %s marked '%s'", document, block.language())
              .doesNotContainPattern("(?m)^(\\$ )?bin/toyctl");
        }
      }
    }
  }

  @Test
  @Tag("conventions")
  @DisplayName("Sentences and blocks in documents mention only commands and options that exist")
  void namedCommandsAndOptionsExist() throws IOException {
    Map<String, String> help = new TreeMap<>();
    for (Path document : documents().toList()) {
      Matcher named = NAMED.matcher(Files.readString(document, UTF_8));
      while (named.find()) {
        List<String> words = List.of(named.group(1).split("\\s+"));
        if (!words.getFirst().matches("[a-z]+")) {
          continue;
        }
        boolean hasSubcommand =
            List.of(
                        "checkout",
                        "pool",
                        "ticket",
                        "product",
                        "order",
                        "demo",
                        "engine",
                        "backup",
                        "certs",
                        "token",
                        "leader",
                        "config",
                        "service",
                        "member",
                        "archive")
                    .contains(words.getFirst())
                && words.size() > 1
                && words.get(1).matches("[a-z][a-z-]*");
        String command = String.join(" ", words.subList(0, hasSubcommand ? 2 : 1));
        String text = help.computeIfAbsent(command, DocumentedCommandsTest::helpOf);
        words.stream()
            .filter(word -> word.startsWith("--"))
            .forEach(option ->
                assertThat(text)
                    .as(named.group())
                    .containsAnyOf(option, option.replaceFirst("^--(no-)?", "--[no-]")));
      }
    }
    assertThat(help).as("commands that sentences in documents mention").hasSizeGreaterThan(5);
  }

  private static String helpOf(String command) {
    String[] arguments = (command + " --help").split(" ", -1);
    ToyctlProcess.Outcome outcome = new ToyctlInTest(List.of()).run(arguments).succeeded();
    // For an unknown command, toyctl prints the general help, which does not contain this line.
    assertThat(outcome.out()).as(command).contains("Usage: toyctl " + command);
    return outcome.out();
  }
}
