package toystore.toyctl.cluster.logs;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.runtime.logs.RotatedLog;

/** Reads the log file of one node line by line, even while the node writes to it. */
final class LineReader {
  private static final int CHUNK = 1 << 16;
  private static final int COMPARED = 256;
  private static final long UNKNOWN = -1;

  private final String node;
  private final RotatedLog log;
  private final boolean follow;
  private final Instant begin;
  private final Deque<LogLine> lines = new ArrayDeque<>();
  private long offset = UNKNOWN;
  private Instant time = Instant.MIN;

  /**
   * The last bytes that were read before {@link #offset}. If the log file later has different bytes
   * at that position, somebody has replaced the file.
   */
  private byte[] lastBytesRead = {};

  /**
   * Creates a reader for the log file of a node.
   *
   * @param follow whether the node may still complete its last line; if false, an incomplete last
   *     line is returned as a line
   * @param begin the reader may skip lines that were logged before this time
   */
  LineReader(String node, Path file, boolean follow, Instant begin) {
    this.node = node;
    this.log = new RotatedLog(file);
    this.follow = follow;
    this.begin = begin;
  }

  /** Begins to read at this offset. */
  void skipTo(long start) {
    offset = start;
  }

  /**
   * Returns an offset that lies before the first line logged at or after {@code time}. Uses a
   * binary search, so that a large log file is not read from its start.
   */
  private long offsetOf(Instant time) throws IOException {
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

  /**
   * Returns whether the first timestamp in the section is before {@code time}. Returns false if the
   * section contains no timestamp.
   */
  private boolean isBefore(Instant time, RotatedLog.Section section) {
    return new String(section.bytes(), StandardCharsets.UTF_8)
        .lines()
        .skip(1)
        .map(LogLine::ownTime)
        .filter(Objects::nonNull)
        .findFirst()
        .filter(first -> first.toInstant().isBefore(time))
        .isPresent();
  }

  /**
   * Returns the next line without consuming it, or null if the log file has no further line yet.
   */
  @Nullable LogLine peek() throws IOException {
    if (offset == UNKNOWN) {
      offset = begin.equals(Instant.MIN) ? 0 : offsetOf(begin);
    }
    for (int size = CHUNK; lines.isEmpty(); size *= 2) {
      RotatedLog.Section section = readNext(size);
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
        lastBytesRead = Arrays.copyOfRange(bytes, Math.max(0, end - COMPARED), end);
        new String(bytes, 0, end, StandardCharsets.UTF_8).lines().forEach(this::add);
      } else if (bytes.length < size) {
        return null;
      }
    }
    return lines.peek();
  }

  /**
   * Reads up to {@code size} bytes from the current offset. If the log file was emptied, moved or
   * deleted since the last read, reads from the start of the new file instead.
   */
  private RotatedLog.Section readNext(int size) throws IOException {
    try {
      long from = offset - lastBytesRead.length;
      RotatedLog.Section before = log.read(from, lastBytesRead.length);
      if (before.start() == from && !Arrays.equals(before.bytes(), lastBytesRead)) {
        offset = log.newestStart();
        lastBytesRead = new byte[0];
      }
      return log.read(offset, size);
    } catch (EOFException | NoSuchFileException _) {
      // The log file is being emptied, moved or deleted during this read. Return no bytes; the next
      // call tries again.
      return new RotatedLog.Section(offset, new byte[0]);
    }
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
