package toystore.tests.system.conventions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import com.sun.source.tree.CompilationUnitTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.SourceTree;

/** Checks the layout, names and format of the source files. */
@Order(2)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("conventions")
class SourceConventionsTest {
  /** The visible entries of the repository's top-level directory. */
  private static final Set<String> TOP_LEVEL =
      Set.of(
          "CONTRIBUTING.md",
          "LICENSE",
          "README.md",
          "bin",
          "clients",
          "config",
          "db",
          "docs",
          "grafana",
          "pom.xml",
          "services",
          "tests",
          "toyctl");

  private final List<CompilationUnitTree> units = SourceTree.parse();

  SourceConventionsTest() throws IOException {}

  @Test
  @DisplayName("Each long test is in a suite that runs every night")
  void longTestsAreInSuites() throws IOException {
    for (Path file : SourceTree.files()) {
      assertThat(Files.readString(file, UTF_8).contains("@Tag(\"long\")"))
          .as("%s has the tag long instead of a LongSuite", SourceTree.relative(file))
          .isEqualTo(file.endsWith("LongSuite.java"));
    }
    List<String> suites =
        Stream.of(LongSuite.class.getClasses())
            .map(suite -> suite.getSimpleName().toLowerCase(Locale.ROOT))
            .sorted()
            .toList();

    assertThat(SourceTree.HOME.resolve(".ci/run"))
        .content(UTF_8)
        .contains("suites=(" + String.join(" ", suites) + ")");
    assertThat(SourceTree.HOME.resolve(".github/workflows/nightly.yml"))
        .content(UTF_8)
        .contains("suite: " + suites);
    assertThat(SourceTree.HOME.resolve("CONTRIBUTING.md"))
        .content(UTF_8)
        .contains(suites.stream().map(suite -> "| `" + suite + "` |").toList());
  }

  @Test
  @DisplayName("Each package begins with the name of its module, and lies in no other module")
  void packagesMatchModules() {
    Map<String, String> modules = new TreeMap<>();
    for (CompilationUnitTree unit : units) {
      String file = SourceTree.relative(Path.of(unit.getSourceFile().toUri())).toString();
      String module = file.substring(0, file.indexOf("/src/"));
      // The folders below clients, services and toyctl only group modules.
      String prefix =
          module.replaceFirst("^(clients|services|toyctl)/(.*/)?", "").replace('/', '.');
      String name = String.valueOf(unit.getPackageName());

      assertThat(name + ".").as(file).startsWith("toystore." + prefix + ".");
      assertThat(modules.computeIfAbsent(name, _ -> module)).as(file).isEqualTo(module);
    }
  }

  @Test
  @DisplayName("No two top-level classes share a simple name")
  void topLevelClassNamesAreUnique() {
    Set<String> seen = new TreeSet<>();
    Set<String> repeated = new TreeSet<>();
    for (String name : SourceTree.topLevelClasses(units)) {
      if (!seen.add(name)) {
        repeated.add(name);
      }
    }
    assertThat(repeated).as("people refer to a class by its simple name").isEmpty();
  }

  @Test
  @DisplayName("Every test method has a @DisplayName")
  void testMethodsHaveDisplayNames() {
    List<SourceTree.TestMethod> methods = SourceTree.testMethods(units);

    assertThat(methods).isNotEmpty();
    assertThat(methods.stream().filter(method -> !method.displayed()))
        .as("a test report consists of sentences")
        .isEmpty();
  }

  @Test
  @DisplayName("The top-level directory contains exactly the documented entries")
  void topLevelDirectoryIsAsDocumented() throws IOException, InterruptedException {
    assumeThat(SourceTree.HOME.resolve(".git")).as("needs a Git repository").exists();
    Process git =
        new ProcessBuilder("git", "ls-files", "--cached", "--others", "--exclude-standard")
            .directory(SourceTree.HOME.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    Set<String> entries;
    try (var lines = git.inputReader(UTF_8).lines()) {
      entries =
          lines
              .filter(file -> Files.exists(SourceTree.HOME.resolve(file)))
              .map(file -> file.split("/", 2)[0])
              .filter(entry -> !entry.startsWith("."))
              .collect(Collectors.toSet());
    }
    assumeThat(git.waitFor()).as("git can list the files").isZero();

    assertThat(entries)
        .as("the entries of the top-level directory")
        .containsExactlyInAnyOrderElementsOf(TOP_LEVEL);
  }

  /**
   * With {@code -Dformat.fix}, this test formats the files instead of failing. A formatter plugin
   * would run on the JDK of Maven, which might be too old to parse this code. Tests always run on a
   * JDK that can parse this code.
   */
  @Test
  @DisplayName("Every source file is formatted with google-java-format")
  void everySourceFileIsFormatted() throws Exception {
    boolean fix = System.getProperty("format.fix") != null;
    Formatter formatter = new Formatter(JavaFormatterOptions.defaultOptions());
    List<Path> different = new ArrayList<>();
    for (Path file : SourceTree.files()) {
      String text = Files.readString(file, UTF_8);
      String formatted =
          formatter.formatSource(
              ImportOrderer.reorderImports(
                  RemoveUnusedImports.removeUnusedImports(text),
                  JavaFormatterOptions.Style.GOOGLE));
      if (!formatted.equals(text)) {
        different.add(SourceTree.relative(file));
        if (fix) {
          Files.writeString(file, formatted, UTF_8);
        }
      }
    }
    if (!fix) {
      assertThat(different).as("to format: mvn verify -Pconventions -Dformat.fix").isEmpty();
    }
  }

  @Test
  @DisplayName("Tests that run toyctl in this JVM on a store with certificates take turns")
  void certificatesTakeTurns() throws IOException {
    Pattern inThisJvm = Pattern.compile("new ToyctlInTest\\(|\\.toyctl\\(\\)");
    for (Path file : SourceTree.files()) {
      String text = Files.readString(file, UTF_8);
      if (file.toString().endsWith("Test.java")
          && text.contains("certificates")
          && inThisJvm.matcher(text).find()) {
        assertThat(text.lines().map(String::strip).filter(line -> line.startsWith("@")))
            .as(SourceTree.relative(file).toString())
            .anyMatch(line -> line.startsWith("@Isolated") || line.contains("CERTIFICATE"));
      }
    }
  }
}
