package toystore.toyctl.cluster.logs;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.datadir.NodeLog;

/** The lines in the log files of several nodes, sorted by time. */
public final class MergedLog {
  private final Map<String, LineReader> readers = new LinkedHashMap<>();
  private final Function<String, LineReader> opener;

  /**
   * The readers that have reached the end of their log file. The merge does not poll them again
   * until all other readers have reached the end too. This saves work, because each poll of a
   * reader at its end has to access the log files.
   */
  private final Set<LineReader> ended = new HashSet<>();

  /**
   * The reader that supplied the previous line. It wins a tie between equal times, so that the
   * lines of one node with the same time, such as a stack trace, stay together.
   */
  private @Nullable LineReader last;

  /**
   * Opens the log files of these nodes.
   *
   * @param follow whether the caller waits for further lines
   * @param begin the caller needs no lines before this time. Most earlier lines are skipped, but
   *     not all
   */
  public MergedLog(Path data, List<String> nodes, boolean follow, Instant begin) {
    this.opener = node -> new LineReader(node, NodeLog.path(data, node), follow, begin);
    include(nodes);
  }

  /** Adds the log files of these nodes to the merge. */
  public void include(List<String> nodes) {
    nodes.forEach(node -> readers.computeIfAbsent(node, opener));
  }

  /**
   * Returns a reader of one node's log file, which begins at this offset and includes the lines
   * that the node writes later.
   */
  public static MergedLog following(Path data, String node, long offset) {
    MergedLog log = new MergedLog(data, List.of(node), true, Instant.MIN);
    log.readers.values().forEach(reader -> reader.skipTo(offset));
    return log;
  }

  /**
   * Returns the next line, or null if the log files contain no further line yet. Lines that several
   * nodes are writing at the same time can be returned slightly out of time order.
   */
  public @Nullable LogLine next() throws IOException {
    LogLine line = takeEarliest();
    if (line != null) {
      return line;
    }
    ended.clear();
    return takeEarliest();
  }

  private @Nullable LogLine takeEarliest() throws IOException {
    LineReader first = null;
    LogLine earliest = null;
    for (LineReader reader : readers.values()) {
      LogLine line = ended.contains(reader) ? null : reader.peek();
      if (line == null) {
        ended.add(reader);
      } else if (earliest == null
          || line.time().isBefore(earliest.time())
          || (reader == last && line.time().equals(earliest.time()))) {
        first = reader;
        earliest = line;
      }
    }
    if (first != null) {
      first.next();
      last = first;
    }
    return earliest;
  }
}
