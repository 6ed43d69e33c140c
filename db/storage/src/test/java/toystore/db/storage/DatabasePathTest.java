package toystore.db.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.support.disk.FileNameLocale;

class DatabasePathTest {
  @TempDir private Path temp = Path.of("");

  private static Database open(Path file) {
    return Database.open(
        file,
        TestSchemas.ENTRIES,
        TestSchemas.SMALL,
        failure -> {
          throw new AssertionError(failure);
        });
  }

  @ParameterizedTest
  @DisplayName("H2 uses the file at the given path, whatever characters the path contains")
  @ValueSource(
      strings = {
        "a;b",
        ";MODE=MySQL",
        "a:b",
        "async:x",
        "a%3Bb",
        "a#b",
        "a b ",
        "a?b&c",
        "~",
        "\u00e4\u732b",
        "a'b"
      })
  void fileIsAtItsPath(String name) throws IOException {
    FileNameLocale.assumeCanEncode(name);
    Path directory = Files.createDirectory(temp.resolve(name));
    Path file = directory.resolve("data");
    for (int opened = 1; opened <= 2; opened++) {
      try (Database database = open(file)) {
        assertThat(database.file()).isEqualTo(file);
      }
    }
    assertThat(directory).isDirectoryContaining(found -> found.endsWith("data.mv.db"));
    assertThat(temp).isDirectoryNotContaining(found -> !found.equals(directory));
  }

  @Test
  @DisplayName("A path with a backslash is refused, because H2 would use another directory")
  void backslashIsRefused() throws IOException {
    Path directory = Files.createDirectory(temp.resolve("a\\b"));

    assertThatThrownBy(() -> open(directory.resolve("data")).close())
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("backslash");
    assertThat(directory).isEmptyDirectory();
  }
}
