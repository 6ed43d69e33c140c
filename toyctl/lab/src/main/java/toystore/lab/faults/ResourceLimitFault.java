package toystore.lab.faults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import toystore.internal.time.Deadline;
import toystore.toyctl.cluster.datadir.ProcessLiveness;

/**
 * Limits the file descriptors or the memory of a running process to little more than its current
 * usage. The fault changes only the soft limit, because a soft limit can be raised again.
 */
public final class ResourceLimitFault implements Fault {
  private enum Resource {
    FILES("nofile"),
    MEMORY("as");

    private final String option;

    Resource(String option) {
      this.option = option;
    }
  }

  private final StoreProcesses processes;
  private final String node;
  private final Resource resource;
  private final long additional;
  private final String description;
  private long pid;
  private String softLimitBefore = "";

  private ResourceLimitFault(
      StoreProcesses processes,
      String node,
      Resource resource,
      long additional,
      String description) {
    this.processes = processes;
    this.node = node;
    this.resource = resource;
    this.additional = additional;
    this.description = description;
  }

  /** Creates a fault that lets the node open only this many additional files and connections. */
  public static ResourceLimitFault ofFiles(StoreProcesses processes, String node, int additional) {
    return new ResourceLimitFault(
        processes,
        node,
        Resource.FILES,
        additional,
        node + " can open only " + additional + " more files and connections");
  }

  /**
   * Creates a fault that lets the address space of the node grow by only this many MiB. Even the
   * start of a thread can fail under this limit.
   */
  public static ResourceLimitFault ofMemory(
      StoreProcesses processes, String node, int additionalMib) {
    return new ResourceLimitFault(
        processes,
        node,
        Resource.MEMORY,
        additionalMib * 1024L * 1024,
        node + " can allocate only " + additionalMib + " MiB more memory");
  }

  /** Returns whether this machine can change the limits of a running process. */
  public static boolean isSupported() {
    return ExternalProgram.exists("prlimit") && Files.isDirectory(Path.of("/proc/self/fd"));
  }

  @Override
  public void inject() throws IOException, InterruptedException {
    pid = processes.process(node).pid();
    softLimitBefore =
        ExternalProgram.run(
                "prlimit",
                "--pid",
                Long.toString(pid),
                "--" + resource.option,
                "-o",
                "SOFT",
                "--noheadings")
            .strip();
    setSoftLimit(Long.toString(used() + additional));
  }

  private long used() throws IOException {
    return switch (resource) {
      case FILES -> highestDescriptor() + 1;
      case MEMORY -> addressSpace();
    };
  }

  /**
   * Returns the largest file descriptor that the process has open. The kernel limits the numeric
   * value of descriptors, not their count.
   */
  private long highestDescriptor() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
      return files
          .mapToLong(file -> Long.parseLong(String.valueOf(file.getFileName())))
          .max()
          .orElse(0);
    }
  }

  private long addressSpace() throws IOException {
    Path status = Path.of("/proc", Long.toString(pid), "status");
    try (Stream<String> lines = Files.lines(status, StandardCharsets.US_ASCII)) {
      return lines
          .filter(line -> line.startsWith("VmSize:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
          .findFirst()
          .orElseThrow(() -> new IOException(status + " does not contain VmSize"));
    }
  }

  private void setSoftLimit(String limit) throws IOException, InterruptedException {
    ExternalProgram.run(
        "prlimit", "--pid", Long.toString(pid), "--" + resource.option + "=" + limit + ":");
  }

  @Override
  public void heal() throws IOException, InterruptedException {
    // Restore the old limit only if the limited process is still running. If it has ended because
    // of the limit, its replacement starts with the usual limits.
    if (!softLimitBefore.isEmpty() && limitedProcessRuns()) {
      try {
        setSoftLimit(softLimitBefore);
      } catch (IOException e) {
        // Ignore the failure if the process ended while prlimit was starting.
        if (limitedProcessRuns()) {
          throw e;
        }
      }
    }
    switch (resource) {
      case MEMORY -> processes.recover(node);
      // Do not restart a process that is still running. The node should recover by itself after
      // running out of file descriptors, and a restart would hide a failure to do so.
      case FILES -> {
        awaitHaltIfListenerIsLost();
        processes.start(List.of(node));
      }
    }
  }

  /**
   * Waits for the node to halt if one of its HTTP listeners is closed. Helidon, the node's HTTP
   * server, closes a listener that fails to accept a connection, and the node then halts within
   * seconds. Until then, the node answers on its open connections as if it were healthy.
   */
  private void awaitHaltIfListenerIsLost() throws IOException, InterruptedException {
    if (processes.listens(node)) {
      return;
    }
    Deadline deadline = Deadline.in(Duration.ofSeconds(30));
    while (processes.isRunning(node)) {
      if (deadline.passed()) {
        throw new IOException(node + " has lost a listener, but does not halt");
      }
      deadline.pause(Duration.ofMillis(50));
    }
  }

  private boolean limitedProcessRuns() {
    return ProcessHandle.of(pid).map(ProcessLiveness::isAlive).orElse(false);
  }

  @Override
  public String description() {
    return description;
  }
}
