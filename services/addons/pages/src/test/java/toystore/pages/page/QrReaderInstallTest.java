package toystore.pages.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.tests.support.programs.Programs;

class QrReaderInstallTest {
  @ParameterizedTest
  @DisplayName("If npm fails or gets no answer, the build goes on with a warning")
  @CsvSource({"exit 1, 30", "exec sleep 600, 0"})
  void buildGoesOnWithoutTheReader(String commands, String seconds, @TempDir Path temp)
      throws Exception {
    Path npm = Files.writeString(temp.resolve("npm"), "#!/bin/sh\n" + commands);
    assertThat(npm.toFile().setExecutable(true)).isTrue();
    ProcessBuilder builder =
        new ProcessBuilder("sh", "src/main/npm/install.sh", temp + "/target", seconds);
    builder.environment().put("PATH", temp + ":" + System.getenv("PATH"));

    assertThat(Programs.run(builder, Duration.ofMinutes(1)))
        .contains("[WARNING] npm ", "no camera");
  }
}
