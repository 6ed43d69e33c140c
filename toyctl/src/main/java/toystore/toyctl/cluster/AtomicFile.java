package toystore.toyctl.cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.stream.Stream;

/** Replaces files atomically. */
public final class AtomicFile {
  private AtomicFile() {}

  /** Waits until a file or the entries of a directory are on disk. */
  @FunctionalInterface
  interface Sync {
    void sync(Path path) throws IOException;
  }

  /**
   * Replaces the content of a file. A program that reads the file during the replacement or after a
   * power loss sees either the old or the new content.
   */
  public static void replace(Path file, byte[] content) throws IOException {
    replace(file, content, AtomicFile::sync);
  }

  static void replace(Path file, byte[] content, Sync disk) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".tmp" + ProcessHandle.current().pid());
    try {
      Files.write(next, content);
      // Without this sync, a power loss after the move could leave an empty file.
      disk.sync(next);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      disk.sync(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    } catch (IOException e) {
      // If the write fails, for example on a full disk, an incomplete temporary file would
      // otherwise remain.
      Files.deleteIfExists(next);
      throw e;
    }
  }

  /** Writes a directory with all files and directories in it to disk. */
  public static void syncAll(Path directory) throws IOException {
    syncAll(directory, AtomicFile::sync);
  }

  static void syncAll(Path directory, Sync disk) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.toList()) {
        disk.sync(path);
      }
    }
  }

  /** Writes a file, or the entries of a directory, to disk. */
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
