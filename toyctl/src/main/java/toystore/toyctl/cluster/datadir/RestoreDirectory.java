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
 * The temporary directories in which processes restore backups. They are inside the data directory
 * and not beside it, because the data directory can be a mount point. The <em>destination</em> is
 * the path that is being restored, such as the directory of a node. A temporary directory is named
 * {@code DESTINATION.restoring-PID}.
 *
 * <p>A restore builds the files in the temporary directory, and then moves them up into the data
 * directory. When a whole store is restored, no node may start until the temporary directory is
 * gone. Otherwise, replicas whose files are still missing would start as new, empty replicas.
 */
public final class RestoreDirectory {
  private static final String INFIX = ".restoring-";

  private RestoreDirectory() {}

  /**
   * Returns the path to use as the destination when the whole data directory is restored. This path
   * is never created. It only determines the name and location of the temporary directory.
   */
  public static Path wholeStore(Path data) {
    return data.resolve("all");
  }

  /** Returns the temporary directory in which this process builds the files for the destination. */
  public static Path of(Path destination) {
    return parent(destination).resolve(prefix(destination) + ProcessHandle.current().pid());
  }

  /**
   * Deletes the temporary directories of processes that were killed while they restored this
   * destination.
   */
  public static void deleteAbandoned(Path destination) throws IOException {
    for (Path directory : all(destination)) {
      long pid = Long.parseLong(name(directory).substring(prefix(destination).length()));
      // If a directory has the pid of this process in its name, it is abandoned too. It was left by
      // an earlier run in a container, where every run of toyctl has the same pid.
      if (pid == ProcessHandle.current().pid() || ProcessHandle.of(pid).isEmpty()) {
        DurableFiles.deleteTree(directory);
      }
    }
  }

  /**
   * Throws an exception if the data directory contains an unfinished restore, because the files of
   * some replicas may be missing.
   */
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

  private static List<Path> all(Path destination) throws IOException {
    return entries(parent(destination)).stream()
        .filter(entry -> isFor(destination, entry))
        .toList();
  }

  private static boolean isFor(Path destination, Path entry) {
    return name(entry).startsWith(prefix(destination))
        && name(entry).substring(prefix(destination).length()).matches("[0-9]{1,18}");
  }

  /**
   * Returns a file below the directory that a restore might overwrite, or empty if there is none.
   * The search follows symbolic links. It ignores empty files, such as the lock file that can
   * remain after a store's data are wiped. It also ignores the file system's {@code lost+found},
   * and the temporary directories of a restore of the whole store.
   *
   * @param kept selects further files and directories to ignore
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

  /**
   * Moves all entries of the directory {@code from} into the directory {@code to}, and fsyncs
   * {@code to}. The other entries of {@code to} remain.
   */
  public static void moveEntries(Path from, Path to) throws IOException {
    for (Path entry : entries(from)) {
      move(entry, to.resolve(name(entry)));
    }
    DurableFiles.syncDirectory(to);
  }

  /**
   * Moves a file or directory whose content has already been fsynced. If the destination is on
   * another disk, the content is copied and fsynced there.
   */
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

  private static Path parent(Path destination) {
    return Objects.requireNonNull(destination.toAbsolutePath().getParent());
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static String prefix(Path destination) {
    return name(destination) + INFIX;
  }
}
