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
   * Creates a template. The file is not made until the first call of {@link #at}.
   *
   * @param suffix the file extension that {@code maker} appends to the path that it receives, such
   *     as {@code .mv.db} for an H2 file
   * @param maker creates the original file, at the given path plus the suffix
   */
  public FileTemplate(String suffix, Consumer<Path> maker) {
    this.suffix = suffix;
    this.maker = maker;
  }

  /**
   * Creates a copy of the template at {@code path} plus the suffix, unless that file exists.
   * Returns {@code path}.
   */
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
