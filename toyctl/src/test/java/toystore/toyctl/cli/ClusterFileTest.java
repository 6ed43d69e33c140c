package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.ReplicationSettings;
import toystore.tests.support.ports.TestPorts;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.ClusterFile;

class ClusterFileTest {
  @TempDir private Path directory = Path.of("");

  private CliHarness cli = new CliHarness(directory, 1);

  @BeforeEach
  void claimedDirectory() throws IOException {
    cli = CliHarness.onFreePorts(directory);
    Files.createDirectories(cli.data);
    ClusterFile.claim(cli.data, cli.config());
  }

  @ParameterizedTest
  @DisplayName("A data directory whose store uses another port base is rejected")
  @ValueSource(strings = {"up", "down", "status", "start order-1", "stop order-1"})
  void dataOfAnotherPortBaseIsRejected(String line) {
    CliHarness other = new CliHarness(cli.data, TestPorts.storeBase() + 1);

    assertThat(other.run(line.split(" ", -1)).exitedWith(ExitCode.IN_USE).err())
        .contains("port base " + cli.portBase)
        .contains("\n  try: ");
    assertThat(cli.data.resolve("run")).doesNotExist();
  }

  @Test
  @DisplayName("A data directory of another cluster is rejected")
  void dataOfAnotherClusterIsRejected() throws IOException {
    Path config = Files.writeString(directory.resolve("mine.yaml"), "cluster: other\n");

    assertThat(cli.run("up", "--config", config.toString()).exitedWith(ExitCode.IN_USE).err())
        .contains("'toy-store'")
        .contains("'other'");
  }

  @Test
  @DisplayName("Without --port-base the recorded port base is used")
  void recordedPortBaseIsTheDefault() {
    CliHarness.Result result =
        CliHarness.plain("status", "-o", "json", "--data", cli.data.toString());

    assertThat(result.json().at("/nodes/0/url").asString())
        .isEqualTo("http://127.0.0.1:" + (cli.portBase + 1));
  }

  @Test
  @DisplayName(
      "If the cluster file has no node counts, the store has one front end and one catalog node")
  void fileWithoutNodeCountsCanBeRead() throws IOException {
    Files.writeString(
        RecordedSettings.file(cli.data),
        "{\"cluster\":\"toy-store\",\"port_base\":" + cli.portBase + "}");

    assertThat(cli.run("status", "-o", "json").json().get("nodes")).hasSize(5);
    assertThat(ClusterFile.read(cli.data))
        .isEqualTo(
            new RecordedSettings(
                "toy-store",
                cli.portBase,
                1,
                1,
                ReplicationSettings.Engine.BUILTIN,
                "",
                List.of(),
                false,
                NodeChanges.NONE));
  }

  @Test
  @DisplayName("A cluster file that cannot be read is not overwritten")
  void unreadableFileIsNotOverwritten() throws IOException {
    Files.writeString(RecordedSettings.file(cli.data), "{}");

    cli.run("up").exitedWith(ExitCode.IN_USE);
    assertThat(RecordedSettings.file(cli.data)).hasContent("{}");
  }
}
