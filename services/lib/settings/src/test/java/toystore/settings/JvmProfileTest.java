package toystore.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmProfileTest {
  @ParameterizedTest
  @CsvSource({"1, small", "3, small", "4, standard", "64, standard"})
  @DisplayName("The number of cores selects the profile")
  void coresSelectTheProfile(int cores, String name) {
    assertThat(JvmProfile.of(settings(Map.of()), cores).name()).isEqualTo(name);
  }

  @Test
  @DisplayName("The setting jvm.profile overrides the number of cores")
  void settingSelectsTheProfile() {
    assertThat(JvmProfile.of(settings(Map.of("TOYSTORE_JVM_PROFILE", "standard")), 1).name())
        .isEqualTo("standard");
  }

  @Test
  @DisplayName("An unknown profile is rejected, and the error names the existing profiles")
  void unknownProfileIsRefused() {
    assertThatThrownBy(() -> settings(Map.of("TOYSTORE_JVM_PROFILE", "huge")))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("jvm.profile")
        .hasMessageContaining("auto, small, standard");
  }

  @Test
  @DisplayName("Options in the settings follow options in the profile, and so override them")
  void settingsWin() {
    JvmProfile profile =
        JvmProfile.of(
            settings(
                Map.of("TOYSTORE_JVM_COMMON", "-Xss1m", "TOYSTORE_JVM_ORDER", "-Xmx100m -Da=b")),
            2);

    assertThat(profile.options(Role.ORDER))
        .containsSubsequence("-Xss512k", "-Xss1m")
        .containsSubsequence("-Xmx160m", "-Xmx100m", "-Da=b")
        .doesNotContain("-Xmx544m");
    assertThat(profile.options(Role.FRONTEND)).contains("-Xmx544m").doesNotContain("-Da=b");
  }

  @Test
  @DisplayName("A shared process has the heaps and the added options of all its nodes")
  void sharedProcessHasAllHeaps() {
    JvmProfile profile =
        JvmProfile.of(
            settings(Map.of("TOYSTORE_JVM_FRONTEND", "-Xmx3g", "TOYSTORE_JVM_ORDER", "-Da=b")), 2);

    assertThat(profile.sharedOptions(List.of(Role.FRONTEND, Role.ORDER, Role.ORDER)))
        .containsOnlyOnce("-Da=b")
        .doesNotContain("-Xmn24m")
        .endsWith(
            "-Xmx" + ((3_072L + 2 * 160) << 20),
            "-D" + JvmProfile.FRONT_END_HEAP + "=" + (3L << 30));
  }

  @Test
  @DisplayName("The standard profile contains no compiler options")
  void standardProfileTunesNoCompiler() {
    assertThat(JvmProfile.of(settings(Map.of()), 8).options(Role.ORDER))
        .containsExactly("-XX:+UseG1GC", "-Xmx512m");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 160",
    "-Xmx2G, 2048",
    "-Xmx1g -Xmx65536k, 64",
    "-Xmx104857600 -Xms1g, 100",
    "-XX:MaxHeapSize=300m, 300"
  })
  @DisplayName("The last option for the size of the heap counts, in any unit")
  void lastHeapSizeCounts(String added, long megabytes) {
    JvmProfile profile = JvmProfile.of(settings(Map.of("TOYSTORE_JVM_ORDER", added)), 2);

    assertThat(profile.maxHeapBytes(Role.ORDER)).isEqualTo(megabytes << 20);
  }

  private static JvmSettings settings(Map<String, String> environment) {
    return StoreConfig.load(null, new Properties(), environment).jvm();
  }
}
