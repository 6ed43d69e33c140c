package toystore.toyctl.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName(
      "New content is synced before it replaces the file, and then the directory is synced")
  void contentIsSyncedBeforeTheMove() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    List<String> synced = new ArrayList<>();

    AtomicFile.replace(
        file,
        "new".getBytes(UTF_8),
        path ->
            synced.add(
                (Files.isDirectory(path) ? "directory" : Files.readString(path))
                    + " while the file is "
                    + Files.readString(file)));

    assertThat(synced)
        .containsExactly("new while the file is old", "directory while the file is new");
    AtomicFile.replace(file, "newer".getBytes(UTF_8));
    assertThat(file).hasContent("newer");
    assertThat(directory).isDirectoryNotContaining("glob:**.tmp*");
  }

  @Test
  @DisplayName("A directory is synced with all files and directories in it")
  void everythingInADirectoryIsSynced() throws IOException {
    Path inner = Files.createDirectory(directory.resolve("inner"));
    Path file = Files.writeString(inner.resolve("file"), "new");
    List<Path> synced = new ArrayList<>();

    AtomicFile.syncAll(directory, synced::add);

    assertThat(synced).containsExactlyInAnyOrder(directory, inner, file);
    AtomicFile.syncAll(directory);
  }
}
