package toystore.toyctl.cluster.logs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.config.logs.RotatedLog;

/** Reads the log of one node line by line, also while the node writes it. */
final class LineReader {
  private static final int CHUNK = 1 << 16;
  private static final long UNKNOWN = -1;

  private final String node;
  private final RotatedLog log;
  private final boolean follow;
  private final LocalDateTime begin;
  private final Deque<LogLine> lines = new ArrayDeque<>();
  private long offset = UNKNOWN;
  private LocalDateTime time = LocalDateTime.MIN;

  /**
   * @param follow whether the node may still complete its last line; if false, an incomplete last
   *     line counts as a line
   * @param begin the reader may leave out lines before this time
   */
  LineReader(String node, RotatedLog log, boolean follow, LocalDateTime begin) {
    this.node = node;
    this.log = log;
    this.follow = follow;
    this.begin = begin;
  }

  /**
   * Returns an offset before the first line that was logged at a time or later. Finds it by a
   * binary search, so that a large log is not read from its start.
   */
  private static long offsetOf(LocalDateTime time, RotatedLog log) throws IOException {
    long before = log.start();
    long after = log.end();
    while (after - before > CHUNK) {
      long middle = (before + after) / 2;
      if (isBefore(time, log.read(middle, CHUNK))) {
        before = middle;
      } else {
        after = middle;
      }
    }
    return before;
  }

  /** Whether the first time in a section is before this time. False if it contains no time. */
  private static boolean isBefore(LocalDateTime time, RotatedLog.Section section) {
    return new String(section.bytes(), StandardCharsets.UTF_8)
        .lines()
        .skip(1)
        .map(LogLine::ownTime)
        .filter(Objects::nonNull)
        .findFirst()
        .filter(first -> first.isBefore(time))
        .isPresent();
  }

  /** The next line, or null if the log has no further line yet. */
  @Nullable LogLine peek() throws IOException {
    if (offset == UNKNOWN) {
      offset = begin.equals(LocalDateTime.MIN) ? 0 : offsetOf(begin, log);
    }
    for (int size = CHUNK; lines.isEmpty(); size *= 2) {
      RotatedLog.Section section = log.read(offset, size);
      byte[] bytes = section.bytes();
      int end = bytes.length;
      while (end > 0 && bytes[end - 1] != '\n') {
        end--;
      }
      if (end == 0 && !follow && bytes.length < size) {
        end = bytes.length;
      }
      if (end > 0) {
        offset = section.start() + end;
        new String(bytes, 0, end, StandardCharsets.UTF_8).lines().forEach(this::add);
      } else if (bytes.length < size) {
        return null;
      }
    }
    return lines.peek();
  }

  private void add(String text) {
    LogLine line = LogLine.of(node, text, time);
    time = line.time();
    lines.add(line);
  }

  void next() {
    lines.remove();
  }
}
