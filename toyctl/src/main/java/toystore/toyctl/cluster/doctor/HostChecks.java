package toystore.toyctl.cluster.doctor;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import toystore.internal.text.FailureText;
import toystore.settings.JvmProfile;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.doctor.Finding.Result;
import toystore.toyctl.cluster.process.NodePorts;

/** Checks this host: Java, ports, disk, memory, and limits of the operating system. */
public final class HostChecks {
  private static final int JAVA = 25;

  /**
   * The oldest JDK without two known bugs that can make a virtual thread hang forever. JDK-8369227
   * is fixed in 25.0.3, and JDK-8373120 in 25.0.4.
   */
  private static final Runtime.Version FIRST_FIXED_JDK = Runtime.Version.parse("25.0.4");

  /**
   * The free disk space below which the check warns. With less space, a busy store can fill the
   * disk within hours.
   */
  private static final long MIN_FREE_BYTES = 2L << 30;

  private static final int SYNCS = 20;

  /**
   * The median fsync time above which the check warns. Each purchase waits for an fsync, so on a
   * slower disk the fsync is the main part of a purchase's latency.
   */
  private static final double SLOW_SYNC_MS = 20;

  /**
   * The check warns if a process may open fewer files than this. A front end uses at most half of
   * its limit for connections, and the opening of a sale brings thousands of connections.
   */
  private static final long OPEN_FILES = 16_384;

  private final StoreConfig config;
  private final Path data;

  public HostChecks(StoreConfig config, Path data) {
    this.config = config;
    this.data = data.toAbsolutePath();
  }

  public List<Finding> run() throws InterruptedException {
    List<Node> local = NodePorts.local(config.nodes());
    Finding memory =
        MemoryCheck.of(
            JvmProfile.ofThisMachine(config.jvm()),
            local,
            config.jvm().oneProcess(),
            MemoryCheck.availableBytes());
    return List.of(
        java(Runtime.version()),
        ports(local),
        diskSpace(),
        syncLatency(),
        openFiles(),
        memory,
        ZoneCheck.of(config.zoneId(), ZoneCheck.SYSTEM_DATA, Instant.now()));
  }

  static Finding java(Runtime.Version version) {
    String warning = "";
    if (version.feature() != JAVA) {
      warning = "; the store is tested with version " + JAVA;
    } else if (version.compareTo(FIRST_FIXED_JDK) < 0) {
      warning =
          "; this JDK can lose a virtual thread, so that a request or a node hangs; install %s or later"
              .formatted(FIRST_FIXED_JDK);
    }
    return new Finding(
        "JDK",
        warning.isEmpty() ? Result.OK : Result.WARNING,
        version + " in " + System.getProperty("java.home") + warning);
  }

  private Finding ports(List<Node> local) throws InterruptedException {
    RunFiles runs = new RunFiles(data);
    List<Node> stopped =
        local.stream().filter(node -> runs.process(node.name()).isEmpty()).toList();
    List<String> taken = NodePorts.taken(config, stopped);
    return taken.isEmpty()
        ? new Finding(
            "ports",
            Result.OK,
            stopped.size()
                + " nodes of this host are stopped and their ports are free; "
                + (local.size() - stopped.size())
                + " nodes run")
        : new Finding(
            "ports",
            Result.PROBLEM,
            "other programs use " + String.join(", ", taken) + "; select others with --port-base");
  }

  /** Returns the data directory if it exists, and otherwise its closest ancestor that exists. */
  private Path nearestExistingDirectory() {
    Path directory = data;
    while (!Files.isDirectory(directory) && directory.getParent() != null) {
      directory = directory.getParent();
    }
    return directory;
  }

  private Finding diskSpace() {
    try {
      long free = Files.getFileStore(nearestExistingDirectory()).getUsableSpace();
      return new Finding(
          "disk space",
          free < MIN_FREE_BYTES ? Result.WARNING : Result.OK,
          (free >> 20)
              + " MB free for "
              + data
              + (free < MIN_FREE_BYTES
                  ? "; keep at least " + (MIN_FREE_BYTES >> 20) + " MB free"
                  : ""));
    } catch (IOException e) {
      return new Finding("disk space", Result.PROBLEM, FailureText.reasonWithPath(e));
    }
  }

  /** Measures how long the disk takes to make a small write durable. */
  private Finding syncLatency() {
    double[] ms = new double[SYNCS];
    try {
      Path file = Files.createTempFile(nearestExistingDirectory(), "toyctl-doctor", ".tmp");
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        for (int i = 0; i < SYNCS; i++) {
          long begin = System.nanoTime();
          int _ = channel.write(ByteBuffer.allocate(4_096));
          channel.force(false);
          ms[i] = (System.nanoTime() - begin) / 1e6;
        }
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      return new Finding("fsync", Result.PROBLEM, FailureText.reasonWithPath(e));
    }
    Arrays.sort(ms);
    double median = ms[SYNCS / 2];
    return new Finding(
        "fsync",
        median > SLOW_SYNC_MS ? Result.WARNING : Result.OK,
        "median "
            + Math.round(median * 10) / 10.0
            + " ms, longest "
            + Math.round(ms[SYNCS - 1] * 10) / 10.0
            + " ms"
            + (median > SLOW_SYNC_MS ? "; every purchase waits for this" : ""));
  }

  private static Finding openFiles() {
    long limit =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE;
    return new Finding(
        "open files",
        limit < OPEN_FILES ? Result.WARNING : Result.OK,
        "each process can open "
            + limit
            + " files and connections"
            + (limit < OPEN_FILES ? "; raise the limit with ulimit -n " + OPEN_FILES : ""));
  }
}
