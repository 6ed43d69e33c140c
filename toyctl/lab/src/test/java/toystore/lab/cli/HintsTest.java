package toystore.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import toystore.tests.support.files.FileTrees;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.ToyctlMain;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.CommandOutput;
import toystore.toyctl.cli.context.GlobalOptions;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.Invocation;

/** The commands that toyctl and the nodes suggest can be typed in, and select the user's store. */
class HintsTest {
  /** Stand for the parts of a text that are computed. */
  private static final String VALUE = "VALUE";

  private static final String UNQUOTED_PATH = "UNQUOTED_PATH";

  private static final Pattern PATH =
      Pattern.compile("(?is)(?!ShellWord|.*name\\(\\)$).*\\b(data|directory|file|log|path)\\b.*");
  private static final Pattern HINT =
      Pattern.compile("(sudo |\\w+=\\S* )*(toyctl|mv|tail|less|df) .*");
  private static final Pattern CALL = Pattern.compile("toyctl ((?:(?!&&|toyctl )[^'#;])*)");

  private final StringWriter printed = new StringWriter();
  private final Invocation invocation =
      new Invocation(
          new PrintWriter(printed, true),
          new PrintWriter(printed, true),
          CliHarness::fakeNodes,
          List.of(),
          new Interruption());
  private final CommandOutput output =
      new CommandContext(
              CommandLine.populateCommand(new GlobalOptions(), "--data", "my data"), invocation)
          .output();

  private String print(BiConsumer<CommandOutput, String> how, String text) {
    printed.getBuffer().setLength(0);
    how.accept(output, text);
    return printed.toString().strip();
  }

  @ParameterizedTest
  @DisplayName("Each call of toyctl in a hint gets the options of the store, and no other program")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          toyctl stop catalog && mv a b  | toyctl stop catalog @ && mv a b
          toyctl up && toyctl verify     | toyctl up @ && toyctl verify @
          sudo toyctl stop order-1       | sudo toyctl stop order-1 @
          A_B=ratis toyctl up            | A_B=ratis toyctl up @
          toyctl verify   # toyctl says  | toyctl verify @   # toyctl says
          toyctl buy 'a && --data   #' 1 | toyctl buy 'a && --data   #' 1 @
          toyctl buy -- --data 1         | toyctl buy @ -- --data 1
          toyctl --data=other up         | toyctl --data=other up
          toyctl buy --help              | toyctl buy --help
          tail toyctl                    | tail toyctl
          """)
  void hintsAreCompleted(String hint, String expected) {
    assertThat(print(CommandOutput::hint, hint))
        .isEqualTo("try: " + expected.replace("@", "--data 'my data'"));
  }

  @Test
  @Tag("conventions")
  @DisplayName("Every command in a message of the sources exists, and is printed with the store")
  void everySuggestionOfTheSourcesWorks() throws IOException {
    CommandLine toyctl = ToyctlMain.RUNNER.commandLine(invocation, name -> true);
    SoftAssertions softly = new SoftAssertions();
    int calls = 0;
    for (String text : textsOfTheSources()) {
      boolean isHint = HINT.matcher(text).matches();
      softly.assertThat(isHint && text.contains(UNQUOTED_PATH)).as("quotes in: " + text).isFalse();
      int wanted = 0;
      for (Matcher call = CALL.matcher(text); call.find(); ) {
        List<String> words = List.of(call.group(1).strip().split("[ ,.]+", -1));
        if (words.getFirst().startsWith("-") || toyctl.getSubcommands().containsKey(words.get(0))) {
          calls++;
          softly.assertThat(unknownWord(toyctl, words)).as(text).isNull();
          wanted += Stream.of("--data", "--help", "build").anyMatch(words::contains) ? 0 : 1;
        } else if (text.startsWith("'toyctl ", call.start() - 1)) {
          softly.assertThat(words.getFirst()).as(text).isEqualTo(VALUE);
        }
      }
      String shown = print(isHint ? CommandOutput::hint : CommandOutput::warn, text);
      softly
          .assertThat(shown.split("--data 'my data'", -1).length - 1)
          .as("calls with the store in: %s (in a sentence, write 'toyctl COMMAND')", shown)
          .isGreaterThanOrEqualTo(wanted);
    }
    softly.assertAll();
    assertThat(calls).as("the sources were found").isGreaterThan(100);
  }

  @Test
  @DisplayName("The help knows the command build, which the launcher runs")
  void buildHasHelp() {
    assertThat(CliHarness.plain("help", "build").out()).contains("--archive");
    assertThat(CliHarness.plain("--data", "other", "build").err()).endsWith("try: toyctl build\n");
  }

  @ParameterizedTest
  @DisplayName("Every option for a length of time takes the units of the settings")
  @CsvSource({"2000ms", "30s", "5m", "1h", "1d"})
  void durationsHaveOneForm(String duration) {
    for (String line :
        List.of(
            "status --timeout",
            "up --wait-timeout",
            "load --duration",
            "events --since",
            "checkout create Tux 1 --expires-in",
            "checkout extend ID")) {
      CommandLine toyctl =
          ToyctlMain.RUNNER.commandLine(invocation, List.of(line.split(" "))::contains);
      assertThat(toyctl.parseArgs((line + " " + duration).split(" ")).errors()).isEmpty();
    }
  }

  /** The first word that should be a command or an option, but is none. */
  private static @Nullable String unknownWord(CommandLine toyctl, List<String> words) {
    CommandLine command = toyctl;
    boolean isValue = false;
    for (String word : words) {
      CommandLine next = command.getSubcommands().get(word);
      if (next != null) {
        command = next;
      } else if (word.matches("--?[a-z].*")) {
        if (command.getCommandSpec().findOption(word) == null) {
          return word;
        }
      } else if (word.equals(VALUE) && !isValue && !command.getSubcommands().isEmpty()) {
        return null;
      } else if (!isValue && word.matches("[a-z-]+") && !command.getSubcommands().isEmpty()) {
        return word;
      }
      isValue = word.startsWith("-");
    }
    return null;
  }

  /** The strings of the main sources with their concatenations, except the help in annotations. */
  private static List<String> textsOfTheSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module :
        List.of(
            "src/main",
            "../src/main",
            "../sell/src/main",
            "../backup/src/main",
            "../deploy/src/main",
            "../../services",
            "../../db")) {
      for (Path file :
          FileTrees.paths(Path.of(module)).stream()
              .filter(f -> f.toString().matches(".*/main/.*\\.java"))
              .toList()) {
        if (Files.readString(file).contains("toyctl")) {
          sources.add(file);
        }
      }
    }
    Texts texts = new Texts();
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      JavacTask task = (JavacTask) javac.getTask(null, files, null, null, null, units);
      for (CompilationUnitTree unit : task.parse()) {
        texts.scan(unit, null);
      }
    }
    return texts.found;
  }

  private static final class Texts extends TreeScanner<@Nullable Void, @Nullable Void> {
    final List<String> found = new ArrayList<>();

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
      if (tree instanceof LiteralTree || (tree != null && tree.getKind() == Tree.Kind.PLUS)) {
        found.add(text((ExpressionTree) tree));
        return null;
      }
      return tree instanceof AnnotationTree ? null : super.scan(tree, null);
    }

    private String text(ExpressionTree part) {
      if (part instanceof LiteralTree literal) {
        return String.valueOf(literal.getValue());
      }
      if (part instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
        return text(sum.getLeftOperand()) + text(sum.getRightOperand());
      }
      scan(part, null);
      return PATH.matcher(part.toString()).matches() ? UNQUOTED_PATH : VALUE;
    }
  }
}
