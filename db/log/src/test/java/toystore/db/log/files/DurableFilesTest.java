package toystore.db.log.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName(
      "New content is synced before it replaces the file, and then the directory is synced")
  void contentIsSyncedBeforeTheMove() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    List<String> synced = new ArrayList<>();

    DurableFiles.replace(
        file,
        "new".getBytes(UTF_8),
        directory.resolve("file.tmp"),
        (path, _) ->
            synced.add(
                (Files.isDirectory(path) ? "directory" : Files.readString(path))
                    + " while the file is "
                    + Files.readString(file)));

    assertThat(synced)
        .containsExactly("new while the file is old", "directory while the file is new");
    DurableFiles.replaceShared(file, "newer".getBytes(UTF_8));
    assertThat(file).hasContent("newer");
    assertThat(directory).isDirectoryNotContaining("glob:**.tmp*");
  }

  @Test
  @DisplayName("A directory is synced with all files and directories in it")
  void everythingInADirectoryIsSynced() throws IOException {
    Path inner = Files.createDirectory(directory.resolve("inner"));
    Path file = Files.writeString(inner.resolve("file"), "new");
    List<Path> synced = new ArrayList<>();

    DurableFiles.syncAll(directory, (path, _) -> synced.add(path));

    assertThat(synced).containsExactlyInAnyOrder(directory, inner, file);
    DurableFiles.syncAll(directory);
  }

  @Test
  @DisplayName("A failed replacement leaves the old content and no temporary file")
  void failureLeavesTheOldContent() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    Path temporary = directory.resolve("file.tmp");
    DurableFiles.Sync failing =
        (_, _) -> {
          throw new IOException("the disk is full");
        };

    assertThatThrownBy(() -> DurableFiles.replace(file, new byte[1], temporary, failing))
        .hasMessage("the disk is full");

    assertThat(file).hasContent("old");
    assertThat(temporary).doesNotExist();
  }
}
