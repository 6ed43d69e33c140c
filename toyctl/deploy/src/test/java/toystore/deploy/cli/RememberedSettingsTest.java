package toystore.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cluster.ExitCode;

/** Commands without {@code --config} on a store that was started with it. */
@Tag("slow")
class RememberedSettingsTest {
  @TempDir private Path directory = Path.of("");
  private CliHarness cli = new CliHarness(directory, 1);
  private Path file = directory;

  @BeforeEach
  void startWithSettings() throws IOException {
    cli = CliHarness.onFreePorts(directory);
    file = Files.writeString(directory.resolve("my store.yaml"), "catalog: {restock-interval: 1d}");
    cli.succeeds("start", "frontend", "--config", file.toString());
  }

  @AfterEach
  void wipe() {
    cli.succeeds("down", "--wipe");
    assertThat(cli.data).isEmptyDirectory();
  }

  @Test
  @DisplayName("A restart reads the settings file again, and until then the node is named")
  void restartReadsTheFile() throws IOException {
    assertThat(cli.run("config", "show").out()).containsPattern("restock-interval +1d +" + file);
    Files.writeString(file, "catalog: {restock-interval: 24h}");
    assertThat(cli.runWithoutPauses("status", "-o", "json").json().get("warnings")).isEmpty();

    Files.writeString(file, "catalog: {restock-interval: 2h}\nreplication: {engine: ratis}");

    for (String command : List.of("status", "doctor")) {
      assertThat(cli.run(command).out())
          .contains("catalog.restock-interval is '1d' on frontend, but '2h' in the settings");
    }
    assertThat(cli.succeeds("restart", "frontend").err()).contains("only with --config");
    assertThat(cli.runWithoutPauses("status", "-o", "json").json().get("warnings")).isEmpty();
    assertThat(cli.run("config", "show").out()).containsPattern("replication.engine +builtin");
  }

  @Test
  @DisplayName("A store keeps its settings if the file with their path is damaged or missing")
  void survivesTheLossOfThePath() throws IOException {
    Path pointer = cli.data.resolve("settings-file");
    Files.delete(pointer);
    assertThat(cli.run("config", "show").out()).containsPattern("restock-interval +1d");
    for (byte[] damaged : List.of(new byte[0], new byte[] {'/', 'x'}, new byte[] {-1, 0})) {
      Files.write(pointer, damaged);
      assertThat(cli.run("config", "show").out()).containsPattern("restock-interval +1d");
    }
    cli.succeeds("start", "frontend");
    assertThat(pointer).hasContent(file.toString());
  }

  @Test
  @DisplayName("While the settings file is invalid or missing, nodes stop but do not start")
  void unusableFileStartsNothing() throws IOException {
    Files.writeString(file, "cache: {size: 0}");
    assertThat(cli.run("restart", "frontend").err()).contains(file.toString(), "cache.size");
    cli.run("config", "validate").exitedWith(ExitCode.USAGE);
    assertThat(cli.runs().process("frontend")).isPresent();
    Files.delete(file);

    cli.succeeds("stop", "frontend");
    for (String command : List.of("up", "start frontend", "heal catalog")) {
      CliHarness.Result refused = cli.run(command.split(" ", -1));
      assertThat(refused.exitCode()).as(command).isEqualTo(ExitCode.USAGE);
      assertThat(refused.err()).contains(file.toString(), "--config");
    }

    Path empty = Files.createFile(directory.resolve("empty.yaml"));
    cli.succeeds("start", "frontend", "--config", empty.toString());
    assertThat(cli.run("config", "show").out()).containsPattern("restock-interval +10s +default");
  }
}
