package toystore.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.backup.cli.FakeBackupSource;
import toystore.db.log.files.DurableFiles;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cluster.ExitCode;

/** Paths that are meant for another host, or that a shell should have expanded. */
@Tag("slow")
class MistakenPlaceTest extends FakeBackupSource {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "backup@nas.invalid:/srv",
        "sftp:nas.invalid:/srv",
        "b2:shop/store",
        "git+ssh://nas.invalid/srv",
        "[::1]:srv",
        "\\\\nas.invalid\\share",
        "//nas.invalid/share",
        "~/backups",
        "~ada",
        "$HOME/backups"
      })
  @DisplayName("Each option refuses an address that only looks like a path of this host")
  void refused(String place) {
    for (String command :
        List.of(
            "backup list --dir=",
            "backup create --dir=",
            "backup follow --dir=",
            "backup restore --dir=",
            "backup create --archive=",
            "backup check --temp-dir=",
            "archive create --keep=1 --archive=",
            "config pack --directory=",
            "service install --user=root --directory=. --backups=")) {
      CliHarness.Result result = cli.run((command + place).split(" ", -1));

      assertThat(result.err()).as(command).contains(place, "./").doesNotContain("mkdir");
      assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    }
    assertThat(Path.of(place)).doesNotExist();
  }

  @Test
  @DisplayName("A folder with such a name stays usable, and a time in a name is no host")
  void localFolders() throws Exception {
    Path existing = Files.createTempDirectory(Path.of(""), "nas:");
    try {
      assertThat(cli.succeeds("backup", "create", "--dir=" + existing).err())
          .contains("on this host", existing.toAbsolutePath().toString());
    } finally {
      DurableFiles.deleteTree(existing);
    }
    for (String place : List.of("./nas:srv", "copy-2030-01-31T04:30:00", "a/b:c", "a~")) {
      cli.succeeds("backup", "list", "--dir=" + place);
    }
  }
}
