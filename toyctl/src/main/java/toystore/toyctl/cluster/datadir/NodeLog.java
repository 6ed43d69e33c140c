package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import toystore.runtime.logs.RotatedLog;

/**
 * The log files with the text output of nodes and of the supervisor. The files are in the directory
 * {@code logs/} of the data directory.
 */
public final class NodeLog {
  private static final int RESERVED = 4_096;

  private NodeLog() {}

  public static Path directory(Path data) {
    return data.resolve("logs");
  }

  /** The file that receives the output of a node or of the supervisor. */
  public static Path path(Path data, String node) {
    return directory(data).resolve(node + ".log");
  }

  /**
   * Returns the path of the reserve file that belongs to a log file. When a node ends itself, it
   * writes the reason to both files. The reserve file is allocated at its full length before the
   * node starts, so that the node can write the reason even if the disk is full.
   */
  public static Path reservePath(Path log) {
    return log.resolveSibling(log.getFileName() + ".end");
  }

  /**
   * Creates or clears the file at {@link #reservePath}. The method overwrites an existing file
   * without shortening it, which also works on a full disk.
   */
  public static void reserve(Path log) throws IOException {
    byte[] blanks = new byte[RESERVED];
    Arrays.fill(blanks, (byte) ' ');
    Files.write(reservePath(log), blanks, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** The file to which the JVM of a node writes an error report if the JVM crashes. */
  public static Path crashPath(Path data, String node) {
    return path(data, node + "-jvm");
  }

  /** Returns the names of those log files in a directory that contain the given text. */
  public static List<String> containing(Path directory, String text) throws IOException {
    List<String> names = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> logs = Files.list(directory)) {
        for (Path log : logs.filter(Files::isRegularFile).toList()) {
          if (Files.readString(log, StandardCharsets.ISO_8859_1).contains(text)) {
            names.add(String.valueOf(log.getFileName()));
          }
        }
      }
    }
    return names;
  }

  /**
   * Reads the end of a process's output, which may span several rotated log files.
   *
   * @param from the earliest offset to read. Offsets count from the beginning of the whole output;
   *     see {@link RotatedLog}
   * @param limit the largest number of bytes to read
   */
  public static String tail(Path log, long from, int limit) throws IOException {
    RotatedLog output = new RotatedLog(log);
    long begin = Math.max(from, output.end() - limit);
    return new String(output.read(begin, limit).bytes(), StandardCharsets.UTF_8);
  }
}
