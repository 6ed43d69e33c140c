package toystore.db.log.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Makes small files, and changes to directories, survive a power loss. */
public final class DurableFiles {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT);

  private static final Sync DISK = (_, opened) -> opened.force(true);

  private DurableFiles() {}

  /** Waits until a file or the entries of a directory are on disk. */
  @FunctionalInterface
  interface Sync {
    void sync(Path path, UninterruptibleFile opened) throws IOException;
  }

  /**
   * Atomically creates or replaces a file. After a crash, the file has either the old or the new
   * content.
   *
   * <p>If the process relies on a file being durable, call this method at each start, even if the
   * file already has the right content. The previous process may have written that content and then
   * failed to sync it. After a failed sync, the kernel still returns the content from its cache,
   * but neither writes it to the disk nor reports the failure again.
   */
  public static void replace(Path file, byte[] content) throws IOException {
    replace(file, content, file.resolveSibling(file.getFileName() + ".new"));
  }

  /**
   * Replaces a file like {@link #replace(Path, byte[])}, but uses the given temporary file, which
   * must be in the same directory. If the temporary file already exists, the new file takes over
   * its owner and its permissions.
   */
  public static void replace(Path file, byte[] content, Path temporary) throws IOException {
    replace(file, content, temporary, DISK);
  }

  static void replace(Path file, byte[] content, Path temporary, Sync disk) throws IOException {
    try {
      try (UninterruptibleFile opened =
          UninterruptibleFile.open(
              temporary,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.WRITE,
              LinkOption.NOFOLLOW_LINKS)) {
        opened.write(ByteBuffer.wrap(content), 0);
        // Without this sync, a power loss after the renaming could leave an empty file.
        disk.sync(temporary, opened);
      }
      rename(temporary, file, disk);
    } catch (IOException e) {
      try {
        Files.deleteIfExists(temporary);
      } catch (IOException second) {
        e.addSuppressed(second);
      }
      throw e;
    }
  }

  /**
   * Replaces a file like {@link #replace(Path, byte[])}, but is safe if several processes or
   * threads replace the file at the same time.
   */
  public static void replaceShared(Path file, byte[] content) throws IOException {
    synchronized (DurableFiles.class) {
      replace(
          file,
          content,
          file.resolveSibling(file.getFileName() + ".tmp" + ProcessHandle.current().pid()));
    }
  }

  /**
   * Renames a file or directory atomically, and makes the new name durable. A file that already has
   * the new name is replaced. The caller must sync the content first.
   */
  public static void rename(Path from, Path to) throws IOException {
    rename(from, to, DISK);
  }

  private static void rename(Path from, Path to, Sync disk) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    sync(Objects.requireNonNull(to.toAbsolutePath().getParent()), disk);
  }

  /**
   * Syncs a directory, so that the creation, renaming and deletion of its files survive a power
   * loss.
   *
   * @throws IOException if the directory cannot be opened or synced
   */
  public static void syncDirectory(Path directory) throws IOException {
    sync(directory, DISK);
  }

  /** Syncs a file, or a directory with all files and directories in it. */
  public static void syncAll(Path root) throws IOException {
    syncAll(root, DISK);
  }

  static void syncAll(Path root, Sync disk) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        sync(path, disk);
      }
    }
  }

  private static void sync(Path path, Sync disk) throws IOException {
    try (UninterruptibleFile opened = UninterruptibleFile.open(path, StandardOpenOption.READ)) {
      disk.sync(path, opened);
    }
  }

  /**
   * Copies a file so that the copy shares no disk blocks with the original. Does not sync the copy.
   * With {@link Files#copy}, XFS and Btrfs would let both files share their blocks, so one bad
   * block would damage both.
   */
  public static void copyBlocks(Path from, Path to) throws IOException {
    try (InputStream in = Files.newInputStream(from);
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(to))) {
      in.transferTo(out);
    }
  }

  /** Deletes a directory and its content, if it exists. Does not follow symbolic links. */
  public static void deleteTree(Path root) throws IOException {
    if (Files.notExists(root, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    List<Path> paths;
    try (Stream<Path> all = Files.walk(root)) {
      paths = all.sorted(Comparator.reverseOrder()).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    for (Path path : paths) {
      Files.delete(path);
    }
  }

  /**
   * Renames a file or directory to {@code NAME.quarantine-TIME} in the same directory, so that it
   * is not used any more. TIME is the current time in UTC.
   *
   * @return the new path
   */
  public static Path setAside(Path path) throws IOException {
    Path renamed = aside(path);
    rename(path, renamed);
    return renamed;
  }

  /**
   * Preserves a file under the same quarantine name as {@link #setAside}, by means of a hard link
   * or else a copy. The file also stays available under its original name, until the caller
   * replaces it.
   */
  public static void keepAside(Path file) throws IOException {
    Path kept = aside(file);
    try {
      Files.createLink(kept, file);
    } catch (FileSystemException | UnsupportedOperationException noLinks) {
      syncAll(Files.copy(file, kept));
    }
    syncDirectory(Objects.requireNonNull(kept.toAbsolutePath().getParent()));
  }

  private static Path aside(Path path) {
    String time = LocalDateTime.now(ZoneOffset.UTC).format(TIME);
    return path.resolveSibling(path.getFileName() + ".quarantine-" + time);
  }
}
