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

/**
 * Operations on the directories of the Raft logs in a data directory, for a change of the engine
 * and for a recovery.
 */
public final class LogFiles {
  private static final long MIB = 1 << 20;

  /**
   * The extra space for the last file of a new Raft log, which an engine preallocates by filling it
   * with zeros.
   */
  private static final long RESERVE_BYTES = 16 * MIB;

  private LogFiles() {}

  private static Path log(Path nodeDirectory) {
    return nodeDirectory.resolve("raft");
  }

  /**
   * Checks that each replica's disk has room for a copy of its Raft log.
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

  /**
   * Deletes the old Raft log that a replica has kept beside its current log. A change of the engine
   * and a recovery both replace the log, and leave the old log behind.
   */
  public static void deletePrevious(Path nodeDirectory) throws IOException {
    Path log = log(nodeDirectory);
    if (Files.exists(log)) {
      // The directory of the Raft log can be a symbolic link. The old log is then beside the
      // directory to which the link points.
      Path real = log.toRealPath();
      DurableFiles.deleteTree(real.resolveSibling(real.getFileName() + ".previous"));
    }
  }
}
