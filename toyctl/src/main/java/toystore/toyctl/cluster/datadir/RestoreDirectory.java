package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import toystore.db.log.files.DurableFiles;
import toystore.runtime.notes.Rescues;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The temporary directories in which processes restore backups. They are in the data directory,
 * which can be a mount point. Each name ends with the id of the process.
 *
 * <p>A restore builds the files there, and then moves them up. No node starts while such a
 * directory exists, because missing replicas would begin as new ones.
 */
public final class RestoreDirectory {
  private static final String INFIX = ".restoring-";

  private RestoreDirectory() {}

  /** The target that stands for all files of a data directory. */
  public static Path wholeStore(Path data) {
    return data.resolve("all");
  }

  /** The directory in which this process restores the target. */
  public static Path of(Path target) {
    return parent(target).resolve(prefix(target) + ProcessHandle.current().pid());
  }

  /** Deletes the directories of processes that were killed while they restored the target. */
  public static void deleteAbandoned(Path target) throws IOException {
    for (Path directory : all(target)) {
      long pid = Long.parseLong(name(directory).substring(prefix(target).length()));
      // In a container, each run of toyctl has the same id.
      if (pid == ProcessHandle.current().pid() || ProcessHandle.of(pid).isEmpty()) {
        DurableFiles.deleteTree(directory);
      }
    }
  }

  /** Refuses a data directory that a restore has not completed, because replicas may be missing. */
  public static void requireNone(Path data) {
    try {
      if (!all(wholeStore(data)).isEmpty()) {
        throw new ToyctlException(
            ExitCode.IN_USE,
            "data directory " + data,
            "a restore is running or was interrupted; wait for it, or move the directory away and"
                + " restore again",
            Rescues.moveAside(data));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> all(Path target) throws IOException {
    return entries(parent(target)).stream().filter(entry -> isFor(target, entry)).toList();
  }

  private static boolean isFor(Path target, Path entry) {
    return name(entry).startsWith(prefix(target))
        && name(entry).substring(prefix(target).length()).matches("[0-9]{1,18}");
  }

  /**
   * Finds a file that a restore could replace, also behind symbolic links. Empty files do not
   * count, such as the lock that a wipe leaves, nor does what belongs to a file system.
   *
   * @param kept accepts the files and directories that may stay
   */
  public static Optional<Path> content(Path directory, Predicate<Path> kept) throws IOException {
    for (Path entry : entries(directory)) {
      if (name(entry).equals("lost+found")
          || isFor(wholeStore(directory), entry)
          || kept.test(entry)) {
        continue;
      }
      Optional<Path> found =
          Files.isDirectory(entry)
              ? content(entry, kept)
              : Optional.of(entry)
                  .filter(file -> !Files.exists(file) || file.toFile().length() > 0);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Moves the entries of a directory durably into another one, which keeps its other entries. */
  public static void moveEntries(Path from, Path to) throws IOException {
    for (Path entry : entries(from)) {
      move(entry, to.resolve(name(entry)));
    }
    DurableFiles.syncDirectory(to);
  }

  /** Moves a synced file or directory. The target can be on another disk. */
  public static void move(Path from, Path to) throws IOException {
    if (!Files.isDirectory(to)) {
      try {
        DurableFiles.rename(from, to);
        return;
      } catch (AtomicMoveNotSupportedException _) {
        Files.copy(
            from, to, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
        DurableFiles.syncAll(to);
      }
    }
    if (Files.isDirectory(from)) {
      moveEntries(from, to);
    }
  }

  private static List<Path> entries(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  private static Path parent(Path target) {
    return Objects.requireNonNull(target.toAbsolutePath().getParent());
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static String prefix(Path target) {
    return name(target) + INFIX;
  }
}
