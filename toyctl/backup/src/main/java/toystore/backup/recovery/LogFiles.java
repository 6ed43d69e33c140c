package toystore.backup.recovery;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import toystore.db.log.files.DurableFiles;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/** The files of the replicated logs in a data directory. */
public final class LogFiles {
  private static final long MIB = 1 << 20;

  /** Space for the last file of a new log, which an engine fills with zeros. */
  private static final long RESERVE_BYTES = 16 * MIB;

  private LogFiles() {}

  private static Path log(Path nodeDirectory) {
    return nodeDirectory.resolve("raft");
  }

  /**
   * Checks that a copy of each log fits beside the log.
   *
   * @throws ToyctlException if a disk has too little free space
   */
  public static void requireSpace(Path data, List<Node> replicas) throws IOException {
    Map<FileStore, Long> needed = new HashMap<>();
    for (Node node : replicas) {
      Path log = log(data.resolve(node.name()));
      if (Files.exists(log)) {
        var _ = needed.merge(Files.getFileStore(log), size(log) + RESERVE_BYTES, Long::sum);
      }
    }
    for (Map.Entry<FileStore, Long> disk : needed.entrySet()) {
      long free = disk.getKey().getUsableSpace();
      if (free < disk.getValue()) {
        throw new ToyctlException(
            ExitCode.FAILED,
            "too little disk space",
            "the copies of the logs need "
                + disk.getValue() / MIB
                + " MiB on "
                + disk.getKey()
                + ", where "
                + free / MIB
                + " MiB are free",
            "df -h " + ShellWord.quoted(data));
      }
    }
  }

  private static long size(Path directory) throws IOException {
    long size = 0;
    try (Stream<Path> files = Files.walk(directory.toRealPath())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        size += Files.size(file);
      }
    }
    return size;
  }

  /** Deletes the log that a node had before its last change of the engine. */
  public static void deletePrevious(Path nodeDirectory) throws IOException {
    Path log = log(nodeDirectory);
    if (Files.exists(log)) {
      // The directory can be a symbolic link. The previous log is beside its target.
      Path real = log.toRealPath();
      DurableFiles.deleteTree(real.resolveSibling(real.getFileName() + ".previous"));
    }
  }
}
