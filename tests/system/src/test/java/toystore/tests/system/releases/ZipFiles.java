package toystore.tests.system.releases;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import toystore.tests.support.files.FileTrees;

/** Packs and unpacks test data. */
public final class ZipFiles {
  private ZipFiles() {}

  /** Adds the files of a directory whose relative paths are wanted. Creates a missing zip file. */
  static void add(Path zip, Path directory, Predicate<String> wanted) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(zip, Map.of("create", "true"))) {
      copy(directory, files.getPath("/"), wanted);
    }
  }

  public static void unpack(Path zip, Path directory) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(zip)) {
      copy(files.getPath("/"), directory, name -> true);
    }
  }

  static boolean has(Path zip, String name) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(zip)) {
      return Files.exists(files.getPath(name));
    }
  }

  private static void copy(Path from, Path to, Predicate<String> wanted) throws IOException {
    for (Path path : FileTrees.paths(from).stream().sorted().toList()) {
      String name = from.relativize(path).toString();
      if (!wanted.test(name)) {
        continue;
      }
      Path target = to.resolve(name);
      if (Files.isDirectory(path)) {
        Files.createDirectories(target);
      } else {
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.copy(path, target);
      }
    }
  }
}
