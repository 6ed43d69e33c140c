package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses the complete settings file of each release; see {@link ReleaseFiles}. */
class ReleasedSettingsTest {
  private static final String FILES = "settings-*.yaml";

  @BeforeAll
  static void recordIfRequested() throws IOException {
    if (ReleaseFiles.isRecording()) {
      String shipped = Files.readString(SourceTree.HOME.resolve("config/toystore.yaml"));
      Files.writeString(ReleaseFiles.newFile(FILES), shipped.replaceAll("(?m)^ *(#.*)?\n", ""));
    }
  }

  static List<Path> releases() throws IOException {
    return ReleaseFiles.matching(FILES);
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
  @DisplayName("Each environment variable of a release sets its setting, or causes a warning")
  void variablesAreRead(Path file, @TempDir Path data) throws IOException {
    Map<String, String> released = new TreeMap<>();
    new YAMLMapper()
        .readTree(file.toFile())
        .forEachEntry((key, value) -> addSettings(key, value, released));
    Map<String, String> environment = new TreeMap<>();
    released.forEach((key, value) -> environment.put(variable(key), value));

    String warnings =
        new ToyctlProcess(environment, "--data=" + data)
            .run("config", "validate")
            .succeeded()
            .err();
    // This command shows invalid values too, and no default equals the name of a variable.
    environment.replaceAll((name, value) -> name);
    JsonNode shown =
        new ToyctlProcess(environment, "--data=" + data)
            .run("config", "show", "-o", "json")
            .succeeded()
            .json();

    Map<String, String> today = new TreeMap<>();
    shown.forEach(row -> today.put(row.get("key").asText(), row.get("value").asText()));
    assertThat(released.keySet())
        .filteredOn(key -> !warnings.contains("'" + key + "' has no effect"))
        .isNotEmpty()
        .allSatisfy(key -> assertThat(today).containsEntry(key, variable(key)));
  }

  private static void addSettings(String key, JsonNode value, Map<String, String> settings) {
    if (value.isValueNode()) {
      settings.put(key, value.asText());
    }
    value.forEachEntry((name, inner) -> addSettings(key + "." + name, inner, settings));
  }

  private static String variable(String key) {
    return "TOYSTORE_" + key.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
  }
}
