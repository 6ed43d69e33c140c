package toystore.toyctl.cluster.datadir;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Asks the operating system which data directory a node's process uses. The files in a directory
 * cannot answer this question, because a copy of the directory contains the same files.
 */
public final class ServedDirectory {
  private ServedDirectory() {}

  /**
   * Returns the data directory that a process uses, if it differs from {@code data}. Returns empty
   * if it is the same directory, or if it cannot be determined.
   */
  public static Optional<Path> otherThan(Path data, long pid) {
    return ofOutput(pid).or(() -> ofArguments(pid)).filter(served -> !isSame(served, data));
  }

  /** The path of a process's data directory when the process started, and its current path. */
  public record Move(Path from, Path to) {}

  /**
   * Returns the old and the new path if the data directory of the process has been moved since the
   * process started. Returns empty if it was not moved, or if this cannot be determined.
   */
  public static Optional<Move> move(long pid) {
    return ofArguments(pid)
        .flatMap(from -> ofOutput(pid).map(to -> new Move(from, to)))
        .filter(move -> !isSame(move.from, move.to));
  }

  /**
   * Returns whether the process was started with this directory as its {@code --data} argument.
   * Equal paths are not enough, because in a container the same path can refer to a different
   * directory. So this method also resolves the path below {@code /proc/PID/root}, as that process
   * sees it, and requires it to lead to the same directory.
   */
  static boolean wasStartedWith(Path data, long pid) {
    Path root = proc(pid).resolve("root");
    return ofArguments(pid)
        .filter(named -> isSame(named, data))
        .map(ServedDirectory::existingPart)
        .filter(part ->
            Files.notExists(Path.of("/proc/self"))
                || isSameFile(Path.of(root + part.toString()), part))
        .isPresent();
  }

  /**
   * Derives the data directory from the log file that the process has open as its standard output.
   * Linux reports the current path of this file even after the directory was renamed, but only to
   * the owner of the process and to root.
   */
  private static Optional<Path> ofOutput(long pid) {
    try {
      Path log = Files.readSymbolicLink(proc(pid).resolve("fd/1"));
      return Optional.ofNullable(log.getParent())
          .map(Path::getParent)
          .filter(data -> log.startsWith(NodeLog.directory(data)))
          .filter(data -> Files.exists(new RunFiles(data).lockPath()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Optional<Path> ofArguments(long pid) {
    List<String> arguments = arguments(pid);
    int option = arguments.indexOf("--data");
    return option < 0 || option + 1 == arguments.size()
        ? Optional.empty()
        : Optional.of(Path.of(arguments.get(option + 1))).filter(Path::isAbsolute);
  }

  static List<String> arguments(long pid) {
    try {
      // Prefer /proc, because on Linux ProcessHandle returns the arguments only for command lines
      // of up to 4 KiB.
      byte[] line = Files.readAllBytes(proc(pid).resolve("cmdline"));
      return List.of(new String(line, UTF_8).split("\0", -1));
    } catch (IOException _) {
      return ProcessHandle.of(pid)
          .flatMap(process -> process.info().arguments())
          .map(words -> List.of(words))
          .orElse(List.of());
    }
  }

  static Path proc(long pid) {
    return Path.of("/proc", Long.toString(pid));
  }

  /**
   * Returns whether two paths refer to the same directory, even if that directory has been deleted.
   * Compares the nearest existing ancestors as files, and the rest of the paths by name.
   */
  private static boolean isSame(Path one, Path other) {
    Path first = existingPart(one);
    Path second = existingPart(other.toAbsolutePath());
    return isSameFile(first, second)
        && first.relativize(one).equals(second.relativize(other.toAbsolutePath()));
  }

  private static Path existingPart(Path absolute) {
    Path parent = absolute.getParent();
    return parent == null || !Files.notExists(absolute) ? absolute : existingPart(parent);
  }

  private static boolean isSameFile(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException _) {
      return false;
    }
  }
}
