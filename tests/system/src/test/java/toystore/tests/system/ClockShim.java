package toystore.tests.system;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import toystore.lab.faults.PreloadedLibrary;

/**
 * A shared library ({@code clock.c}) that sets the wall clock of each node of a store forward or
 * back while the node runs. It intercepts the calls that read the wall clock, so the clock of the
 * machine stays as it is. It needs a C compiler, but no privileges.
 */
public final class ClockShim {
  private final Path library;
  private final Path directory;
  private final Map<String, MappedByteBuffer> offsets;

  private ClockShim(Path library, Path directory, Map<String, MappedByteBuffer> offsets) {
    this.library = library;
    this.directory = directory;
    this.offsets = offsets;
  }

  /**
   * Compiles the library and prepares it for the nodes of one store. All processes of the store
   * must be started with {@link #environment}.
   *
   * @param directory an empty directory for the library and its files
   */
  public static ClockShim forNodes(Path directory, List<String> nodes)
      throws IOException, InterruptedException {
    Path library = PreloadedLibrary.compile("clock", directory);
    Map<String, MappedByteBuffer> offsets = new HashMap<>();
    Path files = Files.createDirectories(directory.resolve("clocks"));
    for (String node : nodes) {
      try (FileChannel file =
          FileChannel.open(
              files.resolve(node),
              StandardOpenOption.CREATE,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE)) {
        MappedByteBuffer offset = file.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        offset.order(ByteOrder.nativeOrder());
        offsets.put(node, offset);
      }
    }
    return new ClockShim(library, files, offsets);
  }

  /** The environment variables that a process needs to load the library. */
  public Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", library.toAbsolutePath().toString(),
        "TOYCLOCK_DIRECTORY", directory.toAbsolutePath().toString());
  }

  /**
   * Sets how far the wall clock of a node is ahead of the clock of the machine. A negative duration
   * sets the clock of the node back.
   *
   * @throws IllegalArgumentException if the library was not prepared for this node
   */
  public void set(String node, Duration ahead) {
    MappedByteBuffer offset = offsets.get(node);
    if (offset == null) {
      throw new IllegalArgumentException("no clock for " + node);
    }
    offset.putLong(0, ahead.toNanos());
  }
}
