package toystore.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.backup.cli.FakeBackupSource;
import toystore.tests.support.s3.S3Server;
import toystore.toyctl.cluster.datadir.ClusterFile;

/** The backups that {@code service install} sets up. */
@Tag("slow")
class ServiceBackupsTest extends FakeBackupSource {
  @Test
  @DisplayName("status awaits a backup as soon as the service is told to make them")
  void serviceExpectsBackups() throws IOException {
    ClusterFile.claim(Files.createDirectories(cli.data), cli.config());
    cli.succeeds(
        "service",
        "install",
        "--directory=" + directory,
        "--user=root",
        "--backups=" + Files.createDirectory(backups()));

    assertThat(cli.run("status").out()).contains("no good backup is known");
  }

  @Test
  @DisplayName("The service gets a bucket with its credentials, and a new installation keeps both")
  void bucketIsKept(@TempDir Path files) throws IOException {
    try (S3Server server = new S3Server(files)) {
      String address = S3Server.BUCKET + "/shop";
      String units = "--directory=" + directory;
      assertThat(cli.run("service", "install", units, "--user=root", "--backups=" + address).err())
          .contains("--credentials");

      cli.succeeds(
          "service",
          "install",
          units,
          "--user=root",
          "--backups=" + address,
          "--credentials=" + server.credentials());
      cli.succeeds("service", "install", units, "--user=root");

      for (String job : List.of("follow", "backup", "check")) {
        assertThat(directory.resolve("toystore-" + job + ".service"))
            .content()
            .contains("--dir " + address + " --credentials " + server.credentials())
            .doesNotContain("the-secret");
      }
    }
  }
}
