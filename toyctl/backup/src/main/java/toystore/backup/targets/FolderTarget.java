package toystore.backup.targets;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import toystore.db.log.files.DurableFiles;

/** Stores backups in a directory, on a local disk or on a network file system. */
public record FolderTarget(Path root) implements BackupTarget {
  @Override
  public String address() {
    return root.toAbsolutePath().normalize().toString();
  }

  @Override
  public List<String> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.map(entry -> String.valueOf(entry.getFileName())).sorted().toList();
    } catch (NoSuchFileException | NotDirectoryException _) {
      return List.of();
    }
  }

  @Override
  public void requireWritable() throws IOException {
    if (!Files.isDirectory(root)) {
      Files.createDirectories(root);
      DurableFiles.syncDirectory(root.resolve(".."));
    }
    if (!Files.isWritable(root)) {
      throw new AccessDeniedException(root.toString());
    }
  }

  @Override
  public boolean add(Path backup, Path file, Content content)
      throws IOException, InterruptedException {
    // Creating the temporary file inside the backup fails, as it should, if the backup was deleted
    // or its disk is not mounted.
    Path draft = Files.createTempFile(backup, ".draft-", "");
    try {
      try (OutputStream out = Files.newOutputStream(draft)) {
        content.writeTo(out);
      }
      DurableFiles.syncAll(draft);
      Path folder = requireNonNull(file.getParent());
      if (!Files.isDirectory(folder)) {
        Files.createDirectories(folder);
        DurableFiles.syncDirectory(folder.resolve(".."));
        DurableFiles.syncDirectory(backup);
      }
      linkOrRename(draft, file);
      DurableFiles.syncDirectory(folder);
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /**
   * Gives the temporary file {@code draft} its final name, and fails if that name is taken. It uses
   * a hard link, because creating a link never replaces an existing file. On a file system without
   * hard links, it renames the file instead. It holds a file lock during the rename, which could
   * otherwise replace a file that another process has just added.
   */
  private static void linkOrRename(Path draft, Path file) throws IOException {
    try {
      Files.createLink(file, draft);
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (FileSystemException | UnsupportedOperationException _) {
      try (FileChannel channel =
              FileChannel.open(
                  draft.resolveSibling(".lock"),
                  StandardOpenOption.CREATE,
                  StandardOpenOption.WRITE);
          FileLock _ = channel.lock()) {
        Files.move(draft, file);
      }
    }
  }
}
