package toystore.lab.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import toystore.lab.faults.DiskFaultShim;
import toystore.lab.faults.LoopDisk;

/**
 * Provides the means to inject disk faults into the nodes that store data. Each such node can get
 * its own file system on a loop device ({@link LoopDisk}). It can also get a fault library ({@link
 * DiskFaultShim}), which is preloaded into the node's process and intercepts its writes and syncs.
 */
final class FaultyDisks {
  private static final int DISK_MEGABYTES = 2048;

  private final Path directory;
  private final Path data;
  private final Map<String, LoopDisk> loopDisks = new LinkedHashMap<>();
  private final Map<String, DiskFaultShim> libraries = new HashMap<>();

  /**
   * Creates an instance that has no loop disks and no fault libraries yet.
   *
   * @param directory the directory for disk images and libraries
   * @param data the data directory of the store, which contains a directory for each node
   */
  FaultyDisks(Path directory, Path data) {
    this.directory = directory;
    this.data = data;
  }

  /** Mounts a small file system for each of the nodes, if this machine allows mounting. */
  void mountLoopDisks(List<String> nodes) throws IOException, InterruptedException {
    if (LoopDisk.isSupported(directory)) {
      for (String node : nodes) {
        Path image = directory.resolve(node + ".img");
        loopDisks.put(node, LoopDisk.mount(image, data.resolve(node), DISK_MEGABYTES));
      }
    }
  }

  /** Prepares a fault library for each of the nodes, if this machine can compile the library. */
  void compileLibraries(List<String> nodes) throws IOException, InterruptedException {
    if (DiskFaultShim.isSupported()) {
      Path library = DiskFaultShim.compile(directory);
      for (String node : nodes) {
        Path control = directory.resolve(node + ".disk");
        libraries.put(node, DiskFaultShim.forProcess(library, control, data.resolve(node)));
      }
    }
  }

  Map<String, LoopDisk> loopDisks() {
    return new LinkedHashMap<>(loopDisks);
  }

  Map<String, DiskFaultShim> libraries() {
    return Map.copyOf(libraries);
  }

  /** Returns the environment variables that load the fault library into the process of a node. */
  Map<String, String> environment(String node) {
    DiskFaultShim library = libraries.get(node);
    return library == null ? Map.of() : library.environment();
  }

  void unmount() throws IOException, InterruptedException {
    for (LoopDisk disk : loopDisks.values()) {
      disk.unmount();
    }
  }
}
