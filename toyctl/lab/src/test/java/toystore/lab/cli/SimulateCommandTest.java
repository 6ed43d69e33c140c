package toystore.lab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.toyctl.cli.CliHarness;

class SimulateCommandTest {
  @TempDir private Path directory;

  private String page(String seed) throws IOException {
    Path file = directory.resolve("page.html");
    CliHarness.Result result =
        CliHarness.plain("simulate", "--seed", seed, "--report", file.toString()).succeeded();
    assertThat(result.out()).contains("seed " + seed).contains(file.toString());
    return Files.readString(file, UTF_8);
  }

  @Test
  @DisplayName("The same seed gives the same page, and another seed gives another page")
  void sameSeedGivesTheSamePage() throws IOException {
    String page = page("42");

    assertThat(page("42")).isEqualTo(page);
    assertThat(page("43")).isNotEqualTo(page);
  }

  @Test
  @DisplayName("The page contains its seed, and loads nothing from another place")
  void pageIsSelfContained() throws IOException {
    assertThat(page("42"))
        .contains("toyctl simulate --seed 42")
        .contains("default-src 'none'")
        .doesNotContain("http://", "https://", "src=", "@import", "url(");
  }
}
