package toystore.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  @DisplayName("A restore moves nothing before a backup is known to exist")
  void restoreNeedsABackupFirst() throws IOException {
    Rescues rescues = new Rescues(config, directory.resolve("data"));
    assertThat(rescues.restore(config.node("catalog")))
        .startsWith("toyctl backup check --dir BACKUP_DIRECTORY && ");

    Files.createDirectories(directory.resolve("data-backups/20261224-100000-000"));
    assertThat(rescues.restore(config.node("catalog")))
        .startsWith("toyctl stop catalog && ")
        .doesNotContain("--dir");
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
