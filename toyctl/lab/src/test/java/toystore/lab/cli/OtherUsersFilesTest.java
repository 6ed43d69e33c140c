package toystore.lab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.UnprivilegedToyctl;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.RunFile;

/** Runs commands on files and processes that the user has no permission to use. */
@Tag("slow")
class OtherUsersFilesTest {
  private static @org.jspecify.annotations.Nullable UnprivilegedToyctl toyctl;

  @TempDir private Path directory = Path.of("");

  private CliHarness cli = new CliHarness(directory, 1);
  private @org.jspecify.annotations.Nullable Path locked;

  @BeforeAll
  static void startToyctl() throws IOException {
    toyctl = UnprivilegedToyctl.start();
  }

  @AfterAll
  static void endToyctl() {
    if (toyctl != null) {
      toyctl.close();
    }
  }

  @BeforeEach
  void prepareStore() throws IOException {
    cli = CliHarness.onFreePorts(directory);
    Files.createDirectories(cli.data.resolve("run"));
    ClusterFile.claim(cli.data, cli.config());
    Files.writeString(directory.resolve("mine.yaml"), "", UTF_8);
    Files.writeString(directory.resolve("toys.csv"), "name,price,quantity\nTux,1,1\n", UTF_8);
    cli.runs().write(RunFile.of("order-1", ProcessHandle.current(), "http://127.0.0.1:1", 0));
    Files.createDirectories(directory.resolve("reports"));
  }

  @AfterEach
  void unlock() throws IOException {
    if (locked != null) {
      Files.setPosixFilePermissions(locked, PosixFilePermissions.fromString("rwx------"));
    }
  }

  /** Runs a command as the owner of the files, but without the special rights of root. */
  private CliHarness.Result runWithoutRootRights(String line) throws Exception {
    return Objects.requireNonNull(toyctl)
        .run(line + " --data " + cli.data + " --port-base " + cli.portBase);
  }

  @ParameterizedTest
  @DisplayName(
      "If access to a file or directory is denied, the message says so and contains the path")
  @CsvSource({
    "data,              r-xr-xr-x, up",
    "data,              r-xr-xr-x, start order-2",
    "data,              ---------, up",
    "data,              ---------, status",
    "data,              ---------, down",
    "data,              ---------, stop order-1",
    "data,              ---------, product list",
    "data/cluster.json, ---------, status",
    "data/cluster.json, ---------, buy Tux 1",
    "data/run,          ---------, status",
    "data/run,          r-xr-xr-x, start order-2",
    "data/run,          r-xr-xr-x, down",
    "data/run/order-1.json, ---------, status",
    "data/run/order-1.json, ---------, stop order-1",
    "mine.yaml,         ---------, status --config FILE",
    "mine.yaml,         ---------, up --config FILE",
    "toys.csv,          ---------, up --catalog FILE",
    "reports,           r-xr-xr-x, demo crash --report FILE/page.html",
    "reports,           r-xr-xr-x, chaos --report FILE/page.html"
  })
  void messageNamesThePath(String file, String permissions, String line) throws Exception {
    Path path = directory.resolve(file);
    locked = path;
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));

    CliHarness.Result result = runWithoutRootRights(line.replace("FILE", path.toString()));

    assertThat(result.exitCode()).isNotZero();
    assertThat(result.err())
        .contains("permission denied")
        .contains(path.toString())
        .doesNotContain("Exception");
  }

  @Test
  @DisplayName("If a node belongs to another user, stop says so and prints the pid")
  void processOfAnotherUserIsNamed() throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can change the user");
    Process other =
        new ProcessBuilder("setpriv", "--reuid", "65534", "--clear-groups", "sleep", "600").start();
    try {
      cli.runs().write(RunFile.of("order-1", other.toHandle(), "http://127.0.0.1:1", 0));

      for (String command : List.of("stop order-1", "stop --kill order-1", "down")) {
        CliHarness.Result result = runWithoutRootRights(command);

        assertThat(result.exitCode()).as(command).isNotZero();
        assertThat(result.err())
            .as(command)
            .contains("permission denied")
            .contains("process " + other.pid());
      }
      assertThat(other.isAlive()).isTrue();
      assertThat(cli.runs().process("order-1")).isPresent();
    } finally {
      other.destroyForcibly();
    }
  }
}
