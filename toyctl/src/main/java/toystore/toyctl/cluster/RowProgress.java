package toystore.toyctl.cluster;

import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Counts the orders and journal records that a long command has read, to show its progress.
 * Thread-safe.
 */
public final class RowProgress {
  private final AtomicLong done = new AtomicLong();
  private volatile long all;

  public void begin(long rows) {
    done.set(0);
    all = rows;
  }

  public void add(long rows) {
    done.addAndGet(rows);
  }

  /**
   * Returns a progress text with the total size of the H2 files below this directory. Commands such
   * as a restore show this size instead of a count of rows. Their rows are written by the processes
   * of the replicas, so toyctl cannot count them.
   */
  public static String written(Path directory) {
    return (bytes(directory.toFile(), 3) >> 20) + " MiB of data so far";
  }

  /**
   * Returns the total size of the H2 files at this path, down to the given depth. Uses {@link
   * File}, whose methods ignore a file that has just been moved away, whereas {@link
   * java.nio.file.Files} would throw.
   */
  private static long bytes(File file, int depth) {
    File[] entries = depth == 0 ? null : file.listFiles();
    if (entries == null) {
      return file.getName().endsWith(".mv.db") ? file.length() : 0;
    }
    return Stream.of(entries).mapToLong(entry -> bytes(entry, depth - 1)).sum();
  }

  /** Returns the text for the progress line, such as "40 % done". */
  public String text() {
    return Math.min(100, 100 * done.get() / Math.max(1, all)) + " % done";
  }
}
