package toystore.toyctl.cluster.datadir;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;
import toystore.internal.time.Deadline;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The run files of a data directory. Each {@link RunFile} describes the process of a node that a
 * user has started and not stopped.
 *
 * <p>A run file is ignored if its process uses a different data directory. This happens when the
 * directory of a running store is copied.
 */
public final class RunFiles {
  /** The name of the supervisor, from which the names of its run file and log file are derived. */
  public static final String SUPERVISOR = "supervisor";

  private static final String SUFFIX = ".json";

  /** The suffix of the run file while a user is stopping the node. */
  private static final String STOPPING_SUFFIX = ".stopping";

  private static final Duration POLL = Duration.ofMillis(20);

  private final Path data;
  private final Path directory;

  public RunFiles(Path data) {
    this.data = data;
    this.directory = data.resolve("run");
  }

  Path directory() {
    return directory;
  }

  Path path(String node) {
    return directory.resolve(node + SUFFIX);
  }

  /**
   * Returns whether this replica runs on this host and is still joining its group, which means that
   * it has yet to copy the group's data.
   */
  public boolean isJoining(String node) {
    return MembershipMarkers.isJoining(data, node) && process(node).isPresent();
  }

  /**
   * Returns when the node was started, as the modification time of its run file, in milliseconds
   * since 1970. Because it is a file time, a caller can compare it with the times of other files,
   * such as those of the latest build.
   */
  public long writtenAt(String node) throws IOException {
    return Files.getLastModifiedTime(path(node)).toMillis();
  }

  /**
   * Throws an exception if the node has a run file but its process has ended. This keeps a command
   * from waiting for the dead node until the command's deadline. Does nothing if the node has no
   * run file, because such a node may be running on another host.
   */
  public void requireRunning(String node) {
    if (read(node).isPresent() && process(node).isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED,
          node,
          "the process of this node has ended (log: "
              + NodeLog.path(data, node).toAbsolutePath()
              + ")",
          // Suggest "up" instead of starting only this node. When a start fails, toyctl also stops
          // the other nodes that it has just started. So if only this node were started again, it
          // might wait in vain for a majority.
          "toyctl up");
    }
  }

  /**
   * Returns a message which says that the node's process is suspended and how to resume it. Returns
   * empty if the process is not suspended.
   */
  public Optional<String> suspension(String node) {
    return process(node)
        .filter(ProcessLiveness::isSuspended)
        .map(process ->
            "suspended, as by Ctrl-Z; continue it with fg in its terminal, or with kill -CONT "
                + process.pid());
  }

  private Path stoppingPath(String node) {
    return directory.resolve(node + STOPPING_SUFFIX);
  }

  /**
   * The path of the supervisor's run file. The file has no suffix, so {@link #nodes} does not list
   * it.
   */
  public Path supervisorPath() {
    return directory.resolve(SUPERVISOR);
  }

  /**
   * Returns the path of the run file of a monitoring program (Prometheus or Grafana). The file has
   * no suffix, so {@link #nodes} does not list it.
   */
  private Path monitoringProgramPath(String program) {
    return directory.resolve(program);
  }

  /**
   * Returns the run file of a monitoring program (Prometheus or Grafana), or empty if the program
   * was never started or a user has stopped it.
   */
  public Optional<RunFile> monitoringProgram(String program) {
    return readFile(monitoringProgramPath(program));
  }

  public void writeMonitoringProgram(RunFile run) throws IOException {
    Files.createDirectories(directory);
    DurableFiles.replaceShared(monitoringProgramPath(run.node()), Json.toJson(run));
  }

  public void deleteMonitoringProgram(String program) throws IOException {
    Files.deleteIfExists(monitoringProgramPath(program));
  }

  Path firstProductsPath() {
    return directory.resolve("first-products.csv");
  }

  /** Writes the product file that the catalog of a new store reads, and returns its path. */
  public Path writeFirstProducts(String csv) throws IOException {
    Files.createDirectories(directory);
    DurableFiles.replaceShared(firstProductsPath(), csv.getBytes(StandardCharsets.UTF_8));
    return firstProductsPath();
  }

  Path lockPath() {
    return directory.resolve("lock");
  }

  public void write(RunFile run) throws IOException {
    Files.createDirectories(directory);
    DurableFiles.replaceShared(path(run.node()), Json.toJson(run));
    Files.deleteIfExists(stoppingPath(run.node()));
  }

  /**
   * Records that a user is stopping a node. This method renames the run file instead of rewriting
   * it, because a rename works even if the disk is full.
   */
  public void markAsStopping(String node) throws IOException {
    try {
      Files.move(path(node), stoppingPath(node), StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException _) {
      // An earlier command has already renamed the file.
    }
  }

  /**
   * Deletes the run file of a node that a user has stopped. If another user has started the node
   * since then, the run file of the new process remains.
   */
  public void deleteStopped(String node) throws IOException {
    Files.deleteIfExists(stoppingPath(node));
  }

  public void writeSupervisor(RunFile run) throws IOException {
    Files.createDirectories(directory);
    DurableFiles.replaceShared(supervisorPath(), Json.toJson(run));
  }

  /**
   * The run file of the supervisor. The file remains after a crash of the supervisor, until a user
   * stops the store.
   */
  public Optional<RunFile> supervisor() {
    return readFile(supervisorPath());
  }

  /**
   * The run file of a node, or empty if a user never started the node or has stopped it, or if a
   * power loss has emptied the file.
   */
  public Optional<RunFile> read(String node) {
    return readFile(path(node))
        .or(() ->
            readFile(stoppingPath(node)).map(run -> run.withDesired(RunFile.DesiredState.STOP)));
  }

  private Optional<RunFile> readFile(Path file) {
    try {
      byte[] json = BoundedInput.NOTE.bytes(file);
      // After a power loss, a run file that an early version wrote can be empty or full of zero
      // bytes. Treat it as missing, because its process cannot have survived the power loss.
      return new String(json, StandardCharsets.ISO_8859_1).trim().isEmpty()
          ? Optional.empty()
          : Optional.of(RunFile.read(json)).filter(run -> !isCopied(run));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.STATE_UNKNOWN,
          "run file " + file,
          ErrorText.reason(e) + "; delete the file if the node is not running",
          "rm " + ShellWord.quoted(file),
          e);
    }
  }

  /**
   * Returns whether a run file was copied from another data directory. This is the case if its
   * process is alive and uses another directory that still exists. If the process's directory does
   * not exist, this method assumes that the directory was renamed to {@code data}, so the run file
   * is no copy.
   */
  private boolean isCopied(RunFile run) {
    return ServedDirectory.otherThan(data, run.pid()).filter(Files::isDirectory).isPresent()
        && run.process().isPresent();
  }

  /** The process of a node, or empty if no such process is alive. */
  public Optional<ProcessHandle> process(String node) {
    return read(node).flatMap(RunFile::process);
  }

  /**
   * Returns the reason why the process of a run file ended, or null if no reason was logged. If
   * several nodes share the process, only the node that ended the process logs a reason. So this
   * method also searches the log files of the other nodes of the process.
   */
  public @Nullable String exitReason(RunFile ended) {
    String own = loggedReason(ended);
    if (own != null) {
      return own;
    }
    try {
      for (String node : nodes()) {
        Optional<String> reason = read(node).filter(ended::sameProcess).map(this::loggedReason);
        if (reason.isPresent()) {
          return node + " has ended the shared process: " + reason.get();
        }
      }
    } catch (IOException | ToyctlException _) {
      // Ignore the failure. A damaged run file of another node must not prevent the restart of this
      // node.
    }
    return null;
  }

  /**
   * Returns the exit reason in this node's own log file, or null if there is none. A reason can
   * exist while the process is still alive, because a node that shares its process with other nodes
   * can end before the process does.
   */
  public @Nullable String loggedReason(RunFile run) {
    return ExitReason.of(log(run.node()), run.logStart());
  }

  Path log(String node) {
    return NodeLog.path(data, node);
  }

  /**
   * The names of all nodes with a run file, including nodes that the settings no longer contain.
   */
  public List<String> nodes() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(SUFFIX) || name.endsWith(STOPPING_SUFFIX))
          .map(name -> name.substring(0, name.lastIndexOf('.')))
          .distinct()
          .sorted()
          .toList();
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      // Another thread of this process holds the lock.
      return false;
    }
  }

  public void delete(String node) throws IOException {
    Files.deleteIfExists(stoppingPath(node));
    Files.deleteIfExists(path(node));
  }

  /**
   * Takes the lock of the data directory. While a process holds the lock, no other process can
   * start nodes of this directory. A process takes the lock before it checks which nodes run, and
   * releases the lock after it has written the last run file. No process holds the lock while it
   * waits until a node is ready.
   */
  public Closeable lock(Deadline deadline) throws IOException, InterruptedException {
    while (true) {
      Files.createDirectories(directory);
      Object present = lockFileKey();
      FileChannel channel =
          FileChannel.open(lockPath(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      try {
        awaitLock(channel, deadline);
        // Check that the locked file is still the one at the lock path, and try again if it is not.
        // A lock on a file that has been deleted meanwhile excludes nobody, because another process
        // can create and lock a new file at the same path.
        if (Objects.equals(present, lockFileKey())) {
          return channel;
        }
      } catch (IOException | InterruptedException | RuntimeException e) {
        channel.close();
        throw e;
      }
      channel.close();
    }
  }

  /**
   * Returns the identity of the lock file in the file system (its device and inode), or null if the
   * file does not exist. A new file at the same path has a different identity.
   */
  private @Nullable Object lockFileKey() throws IOException {
    try {
      return Files.readAttributes(lockPath(), BasicFileAttributes.class).fileKey();
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  private void awaitLock(FileChannel channel, Deadline deadline)
      throws IOException, InterruptedException {
    while (!tryLock(channel)) {
      if (deadline.passed()) {
        throw new ToyctlException(
            ExitCode.IN_USE,
            "data directory " + directory.getParent(),
            "another toyctl process is starting nodes in this directory, or is deleting its data",
            "toyctl status");
      }
      deadline.pause(POLL);
    }
  }
}
