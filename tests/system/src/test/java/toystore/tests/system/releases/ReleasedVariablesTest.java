package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import toystore.tests.system.SourceTree;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;

/** Gives toyctl the settings of each release, as a file and as environment variables. */
class ReleasedVariablesTest {
  static Stream<Path> releases() throws IOException {
    return SourceTree.files(".yaml").stream()
        .filter(file -> String.valueOf(file.getFileName()).startsWith("released-"));
  }

  @ParameterizedTest
  @MethodSource("releases")
  @DisplayName("The settings file of a release is valid")
  void fileIsValid(Path file, @TempDir Path data) {
    new ToyctlInTest(List.of("--data=" + data))
        .run("config", "validate", file.toString())
        .succeeded();
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Tag("slow")
  @DisplayName("Each environment variable of a release sets its setting, or causes a warning")
  void variablesAreRead(Path file, @TempDir Path data) throws IOException {
    Map<String, String> released = new TreeMap<>();
    new YAMLMapper()
        .readTree(file.toFile())
        .forEachEntry((key, value) -> addSettings(key, value, released));
    Map<String, String> environment = new TreeMap<>();
    released.forEach((key, value) -> environment.put(variable(key), value));
    // An empty zone gives a new store the zone of its host, which is UTC in the tests.
    released.replace("zone", "", "UTC");

    String warnings =
        new ToyctlProcess(environment, "--data=" + data)
            .run("config", "validate")
            .succeeded()
            .err();
    JsonNode shown =
        new ToyctlProcess(environment, "--data=" + data)
            .run("config", "show", "-o", "json")
            .succeeded()
            .json();

    Map<String, String> today = new TreeMap<>();
    shown.forEach(row -> today.put(row.get("key").asString(), row.get("value").asString("")));
    assertThat(released.keySet())
        .filteredOn(key -> !warnings.contains("'" + key + "' has no effect"))
        .isNotEmpty()
        .allSatisfy(key -> assertThat(today).containsEntry(key, released.get(key)));
  }

  private static void addSettings(String key, JsonNode value, Map<String, String> settings) {
    if (value.isValueNode()) {
      settings.put(key, value.asString());
    }
    value.forEachEntry((name, inner) -> addSettings(key + "." + name, inner, settings));
  }

  private static String variable(String key) {
    return "TOYSTORE_" + key.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
  }
}
