package toystore.node;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeDetails;

/**
 * Measures the disk space that the files of a replica use. The measurement runs on a separate
 * thread, because a node must be able to report its status even if its disk hangs.
 */
public final class DiskUsage {
  private static final System.Logger LOG = System.getLogger(DiskUsage.class.getName());
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  private final Path directory;
  private final Path logDirectory;
  private final AtomicBoolean measuring = new AtomicBoolean();
  private volatile long measuredNanos = System.nanoTime() - MAX_AGE.toNanos();
  private volatile NodeDetails.@Nullable Storage last;

  /**
   * Creates an object that has not measured anything yet.
   *
   * @param directory the directory of the node, which contains the H2 file
   * @param logDirectory the directory of the Raft log
   */
  public DiskUsage(Path directory, Path logDirectory) {
    this.directory = directory;
    this.logDirectory = logDirectory;
  }

  /**
   * Returns the last measurement, or null before the first one. Starts another measurement if the
   * last one is older than five seconds. Does not block.
   */
  public NodeDetails.@Nullable Storage latest() {
    if (System.nanoTime() - measuredNanos >= MAX_AGE.toNanos()
        && measuring.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("disk-usage").start(this::measure);
    }
    return last;
  }

  private void measure() {
    try {
      last =
          new NodeDetails.Storage(
              bytesIn(directory, 1),
              bytesIn(logDirectory, Integer.MAX_VALUE),
              Files.getFileStore(directory).getUsableSpace());
    } catch (IOException | UncheckedIOException e) {
      // A file was deleted during the measurement. The next measurement will succeed.
      LOG.log(Level.DEBUG, "the disk usage could not be measured", e);
    } finally {
      measuredNanos = System.nanoTime();
      measuring.set(false);
    }
  }

  private static long bytesIn(Path directory, int depth) throws IOException {
    try (Stream<Path> files = Files.walk(directory, depth)) {
      return files.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
    }
  }
}
