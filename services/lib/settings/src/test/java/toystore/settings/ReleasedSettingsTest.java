package toystore.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads settings that users have copied from earlier releases. */
class ReleasedSettingsTest {
  @TempDir private Path directory = Path.of("");

  private static StoreConfig released(String commit) {
    return StoreConfig.loadOnly(
        Path.of("src/test/resources/toystore/settings/released-" + commit + ".yaml"));
  }

  @ParameterizedTest
  @CsvSource({
    "cff5f384, 1, 5000",
    "c94a95a4, 0, 3000",
    "ad13d045, 0, 3000",
    "1.1.0, 0, 3000",
    "1.2.0, 1, 3000",
    "1.3.0, 1, 3000",
    "1.4.0, 1, 3000",
    "1.5.0, 1, 3000",
    "2.0.0, 0, 3000"
  })
  @DisplayName("The whole settings file of a release is accepted, and its values apply")
  void releasedFileIsAccepted(String commit, int warnings, int flushRows) {
    assertThat(released(commit).warnings()).hasSize(warnings);
    assertThat(released(commit).storage().flushRows()).isEqualTo(flushRows);
  }

  @Test
  @DisplayName(
      "The garbage collector in a released file replaces that of a large machine's profile")
  void collectorOfTheSettingsWins() {
    assertThat(JvmProfile.of(released("cff5f384").jvm(), 8).options(Role.ORDER))
        .contains("-XX:+UseSerialGC")
        .doesNotContain("-XX:+UseG1GC");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mine.yaml", "environment variable", "system property"})
  @DisplayName("In each source, an obsolete setting gets a warning and a mistyped one is refused")
  void obsoleteIsAcceptedAndMistypedIsRefused(String source) throws IOException {
    StoreConfig config = withJvmSetting(source, "linux");

    assertThat(config.warnings())
        .singleElement()
        .asString()
        .contains(source, "'jvm.linux' has no effect");
    assertThat(JvmProfile.of(config.jvm(), 2).options(Role.ORDER)).doesNotContain("-Xint");
    assertThatThrownBy(() -> withJvmSetting(source, "linus"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(source);
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  @DisplayName("A backup's removed setting gets a warning, also if its whole section is gone")
  void removedSectionIsRestored(String value) throws IOException {
    Path saved =
        Files.writeString(directory.resolve("saved.yaml"), "office: {amounts: " + value + "}");
    Path given = Files.writeString(directory.resolve("given.yaml"), "office:\n");
    Path data = Files.createDirectory(directory.resolve("data"));
    RememberedSettings.rememberCopy(data, saved);
    StoreConfig restored = RememberedSettings.load(data, null, null);

    assertThat(restored.warnings())
        .singleElement()
        .asString()
        .contains("restored-settings.yaml", "'office.amounts' has no effect", "pay_back");
    assertThat(SavedSettings.omittedBy(given, saved)).isEmpty();
    assertThat(SavedSettings.text(restored, Map.of("office.amounts", value)))
        .doesNotContain("office");
    Files.writeString(given, "office: {amount: " + value + "}");
    assertThatThrownBy(() -> StoreConfig.loadOnly(given))
        .hasMessageContaining("unknown key 'office.amount'");
  }

  private StoreConfig withJvmSetting(String source, String key) throws IOException {
    Properties properties = new Properties();
    return switch (source) {
      case "environment variable" ->
          StoreConfig.load(
              null, properties, Map.of("TOYSTORE_JVM_" + key.toUpperCase(Locale.ROOT), "-Xint"));
      case "system property" -> {
        properties.setProperty("toystore.jvm." + key, "-Xint");
        yield StoreConfig.load(null, properties, Map.of());
      }
      default ->
          StoreConfig.loadOnly(
              Files.writeString(directory.resolve(source), "jvm: {" + key + ": -Xint}"));
    };
  }
}
