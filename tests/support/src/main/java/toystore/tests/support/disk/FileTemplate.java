package toystore.tests.support.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file that is costly to make, such as an H2 file with all its tables. Tests get copies of it.
 */
public final class FileTemplate {
  private final String suffix;
  private final Consumer<Path> maker;
  private byte @Nullable [] content;

  /**
   * Makes nothing yet.
   *
   * @param suffix what the maker appends to the path that it gets
   */
  public FileTemplate(String suffix, Consumer<Path> maker) {
    this.suffix = suffix;
    this.maker = maker;
  }

  /** Creates the file for this path unless it exists, and returns the path. */
  public synchronized Path at(Path path) {
    Path file = Path.of(path + suffix);
    try {
      if (Files.exists(file)) {
        return path;
      }

      if (content == null) {
        maker.accept(path);
        content = Files.readAllBytes(file);
      } else {
        Files.write(file, content);
      }

      return path;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
