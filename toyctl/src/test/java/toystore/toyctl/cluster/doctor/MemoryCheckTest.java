package toystore.toyctl.cluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.settings.JvmProfile;
import toystore.settings.JvmSettings;
import toystore.settings.StoreConfig;

class MemoryCheckTest {
  private static Finding check(String profile, String added, long limitMb) {
    return check(profile, added, false, limitMb);
  }

  private static Finding check(String profile, String added, boolean oneProcess, long limitMb) {
    return MemoryCheck.of(
        JvmProfile.ofThisMachine(new JvmSettings(profile, added, "", "", "", oneProcess)),
        StoreConfig.load(null).nodes(),
        oneProcess,
        limitMb << 20);
  }

  @ParameterizedTest
  @DisplayName("doctor warns if the five nodes with full heaps exceed the memory limit")
  @CsvSource({
    "small,    '',      1844, OK",
    "small,    '',      1843, WARNING",
    "small,    -Xmx64m, 1024, OK",
    "small,    -Xmx1g,  4096, WARNING",
    "standard, '',      4096, OK",
    "standard, '',      2048, WARNING"
  })
  void heapsMustFitTheLimit(String profile, String added, long limitMb, Finding.Result result) {
    assertThat(check(profile, added, limitMb).result()).isEqualTo(result);
  }

  @Test
  @DisplayName("The warning has the limit, the size of the heaps, and the settings that help")
  void warningSaysWhatHelps() {
    assertThat(check("standard", "", 2048).details())
        .contains("has 2048 MB", "3072 MB of heaps", "jvm.profile: small", "-Xmx");
    assertThat(check("small", "", 512).details()).contains("-Xmx").doesNotContain("jvm.profile");
  }

  @Test
  @DisplayName("Nodes in one process need all their heaps, but the memory beside them only once")
  void sharedProcessCountsOnce() {
    assertThat(check("small", "", true, 1444).result()).isEqualTo(Finding.Result.OK);
    assertThat(check("small", "", true, 1443).result()).isEqualTo(Finding.Result.WARNING);
  }
}
