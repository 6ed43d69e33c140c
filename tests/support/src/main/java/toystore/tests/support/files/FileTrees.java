package toystore.tests.support.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Lists, copies and deletes directory trees. The root of the tree must exist. */
public final class FileTrees {
  private FileTrees() {}

  /** Returns the root and all paths below it. Each directory comes before its content. */
  public static List<Path> paths(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.toList();
    }
  }

  /** Returns the files and directories that are directly in a directory. */
  public static List<Path> children(Path directory) throws IOException {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.toList();
    }
  }

  /** Copies a directory tree, and preserves permissions, timestamps and symbolic links. */
  public static void copy(Path from, Path to) throws IOException {
    for (Path path : paths(from)) {
      Path target = to.resolve(from.relativize(path));
      Files.copy(path, target, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
    }
  }

  public static void delete(Path root) throws IOException {
    for (Path path : paths(root).reversed()) {
      Files.delete(path);
    }
  }
}
