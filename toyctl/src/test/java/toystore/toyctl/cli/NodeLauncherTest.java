package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.settings.JvmProfile;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.TestDistribution;

class NodeLauncherTest {
  @TempDir private Path home = Path.of("");

  private final StoreConfig config = new CliHarness(Path.of("unused"), 14_500).config();

  @Test
  @DisplayName("The command line of a node contains its name, the data directory and the port base")
  void nodeGetsItsNameDataAndPortBase() {
    List<String> command = launcher().command(config.node("order-2"), null);

    assertThat(command)
        .containsSubsequence("-Dtoystore.port-base=14500", "-cp", orderJar(), "order.Main")
        .containsSubsequence("--node", "order-2", "--data", Path.of("data").toAbsolutePath() + "")
        .contains("-XX:+ExitOnOutOfMemoryError")
        .doesNotContain("--catalog", "--config");
  }

  @Test
  @DisplayName("A node gets the JVM options that the machine's profile contains for its role")
  void nodeGetsTheJvmOptionsOfItsRole() {
    JvmProfile profile = JvmProfile.ofThisMachine(config.jvm());
    List<String> order = profile.options(Role.ORDER);
    List<String> frontend = profile.options(Role.FRONTEND);
    assertThat(order).isNotEqualTo(frontend);

    assertThat(launcher().command(config.node("order-2"), null))
        .containsSequence(order)
        .doesNotContainAnyElementsOf(without(frontend, order));
    assertThat(launcher().command(config.node("frontend"), null))
        .containsSequence(frontend)
        .doesNotContainAnyElementsOf(without(order, frontend));
  }

  private static List<String> without(List<String> options, List<String> others) {
    return options.stream().filter(option -> !others.contains(option)).toList();
  }

  // A process can use an AOT cache only if it has the JVM options of the training run.
  @Test
  @DisplayName("bin/toyctl uses the same JVM options as the training run for its AOT cache")
  void scriptHasTheJvmOptionsOfTheTraining() throws IOException {
    String script = Files.readString(Path.of("..", "bin", "toyctl"));
    int begin = script.indexOf("options=(\n") + "options=(\n".length();
    List<String> options =
        script
            .substring(begin, script.indexOf("\n)\n", begin))
            .lines()
            .map(String::strip)
            .filter(line -> !line.startsWith("#"))
            .flatMap(line -> Stream.of(line.split(" ")))
            .filter(option -> !option.startsWith("-Xlog:") && !option.startsWith("-Dtoyctl."))
            .toList();

    assertThat(options).isEqualTo(Distribution.JVM);
  }

  @Test
  @DisplayName("The logging configuration is used if the file exists")
  void loggingFileIsUsedIfItExists() throws IOException {
    assertThat(launcher().command(config.node("order-2"), null))
        .noneMatch(word -> word.startsWith("-Djava.util.logging"));

    Path logging = Files.createDirectories(home.resolve("config")).resolve("logging.properties");
    Files.writeString(logging, "");

    assertThat(launcher().command(config.node("order-2"), null))
        .contains("-Djava.util.logging.config.file=" + logging);
  }

  @Test
  @DisplayName("The AOT cache of a role is used if it exists")
  void aotCacheIsUsedIfItExists() throws IOException {
    assertThat(launcher().command(config.node("order-2"), null))
        .noneMatch(word -> word.startsWith("-XX:AOT"));

    TestDistribution.create(home);
    Path caches = home.resolve("toyctl/target/dist/aot");

    assertThat(launcher().command(config.node("order-2"), null))
        .contains("-XX:AOTCache=" + caches.resolve("order.aot"))
        .containsSequence("-cp", orderJar());
    assertThat(launcher().command(config.node("catalog"), null))
        .noneMatch(word -> word.startsWith("-XX:AOT"));
  }

  @Test
  @DisplayName("Only the catalog gets a product file, by default the shipped file")
  void onlyTheCatalogGetsProducts() throws IOException {
    Path shipped = Files.createDirectories(home.resolve("config")).resolve("catalog.csv");
    Files.writeString(shipped, "name,price,quantity\n");
    Path mine = home.resolve("mine.csv");

    assertThat(launcher().command(config.node("catalog"), null))
        .containsSubsequence("--catalog", shipped.toString());
    assertThat(launcher().command(config.node("catalog"), mine))
        .containsSubsequence("--catalog", mine.toString());
    assertThat(launcher().command(config.node("frontend"), mine)).doesNotContain("--catalog");
  }

  @BeforeEach
  void createServices() throws IOException {
    TestDistribution.createServices(home);
  }

  private String orderJar() {
    return jars().replace("*", "toystore-order-1.jar");
  }

  private String jars() {
    return home.resolve("toyctl/target/dist/lib") + "/*";
  }

  private NodeLauncher launcher() {
    Distribution distribution =
        new Distribution(
            home,
            jars(),
            java.util.Map.of(
                toystore.settings.Role.CATALOG, "catalog.Main",
                toystore.settings.Role.ORDER, "order.Main",
                toystore.settings.Role.FRONTEND, "frontend.Main"));
    return new NodeLauncher(distribution, config, null, Path.of("data"));
  }
}
