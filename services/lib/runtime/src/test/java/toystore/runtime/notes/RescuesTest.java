package toystore.runtime.notes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.codec.Json;
import toystore.settings.StoreConfig;

class RescuesTest {
  @TempDir private Path directory = Path.of("");
  private final StoreConfig config = StoreConfig.load(null);

  @Test
  @DisplayName("A heal begins with the start of the other members")
  void healStartsTheOthers() {
    assertThat(new Rescues(config, directory).heal(config.node("order-2")))
        .isEqualTo("toyctl start order-1 order-3 && toyctl heal order-2");
  }

  @Test
  @DisplayName("A restore moves nothing before the last backup has passed a check")
  void restoreNeedsABackupFirst() throws IOException {
    Rescues rescues = new Rescues(config, directory.resolve("data"));
    assertThat(rescues.restore(config.node("catalog")))
        .startsWith("toyctl backup check --dir BACKUP_DIRECTORY && ");

    Files.createDirectories(directory.resolve("data-backups/20261201-100000-000"));
    Files.write(
        BackupState.createFile(Files.createDirectories(directory.resolve("data"))),
        Json.toJson(new BackupState.Job("/mnt/b/20261224-100000-000", 1L, null, null, List.of())));
    assertThat(rescues.restore(config.node("catalog")))
        .startsWith("toyctl backup check --dir /mnt/b && toyctl stop catalog && ")
        .endsWith("restore --catalog --dir /mnt/b");
  }

  @Test
  @DisplayName("A catalog whose files are not enough is sent to a restore, and not to a heal")
  void catalogIsRestored() {
    assertThat(new Rescues(config, directory).backupAdvice(config.node("catalog")))
        .startsWith("Restore a backup: 'toyctl backup check");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @DisplayName("A mount point cannot be renamed, so its content is moved")
  void movesTheContentOfAMountPoint() {
    assertThat(Rescues.moveAside(Path.of("/proc")))
        .isEqualTo("mkdir /proc.old && mv /proc/* /proc.old");
  }

  @Test
  @DisplayName("A shell moves a file with any name aside, and keeps an earlier one")
  void movesAnyNameAside() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("Ann's $shop & co"), "new");
    Path earlier = Files.writeString(Path.of(file + ".old"), "earlier");

    assertThat(new ProcessBuilder("sh", "-c", Rescues.moveAside(file)).start().waitFor()).isZero();

    assertThat(earlier).hasContent("earlier");
    assertThat(Path.of(file + ".old2")).hasContent("new");
  }
}
