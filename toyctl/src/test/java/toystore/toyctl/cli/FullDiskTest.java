package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.support.files.FileTrees;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.datadir.RunFile;

/** Runs commands on a store whose data directory is on a full disk. */
@Tag("slow")
class FullDiskTest {
  @TempDir private Path directory = Path.of("");

  private CliHarness cli = new CliHarness(directory, 1);
  private boolean mounted;

  @BeforeEach
  void mountSmallDisk() throws IOException, InterruptedException {
    cli = CliHarness.onFreePorts(directory);
    Files.createDirectories(cli.data);
    mounted = run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", cli.data.toString());
    assumeTrue(mounted, "only root can mount a file system");
  }

  @AfterEach
  void unmount() throws IOException, InterruptedException {
    if (mounted) {
      for (String node : cli.runs().nodes()) {
        cli.runs().process(node).ifPresent(ProcessHandle::destroyForcibly);
      }
      // The processes might still have their logs open.
      assertThat(run("umount", "--lazy", cli.data.toString())).isTrue();
    }
  }

  /** Runs a program, and returns whether it exists and succeeds. */
  static boolean run(String... command) throws IOException, InterruptedException {
    try {
      return new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException e) {
      // The program is missing.
      return false;
    }
  }

  private void fillDisk() throws IOException {
    byte[] block = new byte[4096];
    try (OutputStream file = Files.newOutputStream(cli.data.resolve("filler"))) {
      while (true) {
        file.write(block);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("No space left");
    }
  }

  @ParameterizedTest
  @DisplayName("On a full disk, nodes can be stopped, and their run files are deleted")
  @ValueSource(strings = {"stop order-3 order-1", "stop --kill order-3 order-1", "down"})
  void nodesCanBeStopped(String command) throws IOException {
    cli.succeeds("start", "order-3", "order-1");
    List<ProcessHandle> processes =
        cli.runs().nodes().stream().map(node -> cli.runs().process(node).orElseThrow()).toList();
    fillDisk();

    assertThat(cli.runWithoutPauses("status", "-o", "json").json().get("nodes")).hasSize(5);
    CliHarness.Result stopped = cli.run(command.split(" ", -1));

    assertThat(stopped.err()).isEmpty();
    assertThat(stopped.exitCode()).isZero();
    assertThat(processes).noneMatch(ProcessLiveness::isAlive);
    assertThat(cli.runs().nodes()).isEmpty();
    assertThat(
            FileTrees.children(cli.data.resolve("run")).stream()
                .map(file -> String.valueOf(file.getFileName())))
        .containsOnly("lock");
  }

  @Test
  @DisplayName("On a full disk, the supervisor does not restart a node whose stop timed out")
  void lateStopIsRecorded() throws IOException {
    Path config =
        Files.writeString(directory.resolve("mine.yaml"), "jvm: {order: -Dfake.stubborn=true}\n");
    cli.succeeds("start", "order-3", "--config", config.toString());
    fillDisk();

    cli.run("stop", "order-3", "--timeout", "0.3").exitedWith(ExitCode.TIMED_OUT);
    assertThat(cli.runs().read("order-3").orElseThrow().desired())
        .as("the supervisor does not restart the node")
        .isEqualTo(RunFile.DesiredState.STOP);
  }

  @Test
  @DisplayName("On a full disk, the data of a store can be deleted")
  void dataCanBeDeleted() throws IOException {
    cli.succeeds("start", "order-3");
    fillDisk();

    cli.succeeds("down", "--wipe");

    assertThat(cli.data).isDirectoryNotContaining("glob:**{order-3,run,logs,cluster.json}");
  }

  @ParameterizedTest
  @DisplayName("On a full disk, no node is started, and the message contains the data directory")
  @ValueSource(strings = {"up", "start order-1"})
  void noNodeIsStarted(String command) throws IOException {
    cli.succeeds("start", "order-3");
    fillDisk();

    assertThat(cli.run(command.split(" ", -1)).exitedWith(ExitCode.FAILED).err())
        .contains("no space left on device")
        .contains(cli.data.toString())
        .doesNotContain("Exception");
    assertThat(cli.runs().process("order-1")).isEmpty();
  }

  @ParameterizedTest
  @DisplayName("status names a disk that is full, has no room for another file, or is read-only")
  @CsvSource({"size=512k, is full", "nr_inodes=2, no space left on device", "ro, read-only"})
  void statusNamesTheDisk(String option, String cause) throws Exception {
    ClusterFile.claim(cli.data, cli.config());
    assertThat(run("mount", "-o", "remount,size=8m", cli.data.toString())).isTrue();
    assertThat(cli.runWithoutPauses("status").out()).doesNotContain("disk");

    assertThat(run("mount", "-o", "remount," + option, cli.data.toString())).isTrue();

    assertThat(cli.runWithoutPauses("status").out()).contains("the disk of " + cli.data, cause);
  }
}
