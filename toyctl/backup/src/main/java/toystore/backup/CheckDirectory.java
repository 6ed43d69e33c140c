package toystore.backup;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import toystore.db.log.files.DurableFiles;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;

/**
 * The temporary directory of a {@link BackupCheck}. A check runs unattended beside the live store,
 * so it must leave neither files nor processes behind, and must never fill a disk.
 *
 * @param nodes the nodes that can run in the directory
 * @param spareBytes returns how many more bytes the check may write
 */
record CheckDirectory(Path parent, List<Node> nodes, LongSupplier spareBytes) {

  private static final Pattern NAME = Pattern.compile("[a-z-]+([0-9]{1,18})-[0-9]+");
  private static final long RESERVE_BYTES = 1L << 30;
  private static final long POLL_MS = 50;
  private static final long KILL_SECONDS = 20;

  interface Use<T> {
    T apply(Path directory) throws IOException, InterruptedException;
  }

  /**
   * Returns a {@code CheckDirectory} below {@code parent} with the usual limit on disk space: the
   * check must leave 1 GiB of the disk free, or a tenth of the disk if that is less.
   */
  static CheckDirectory in(Path parent, List<Node> nodes) {
    File disk = parent.toFile();
    return new CheckDirectory(
        parent,
        nodes,
        () -> disk.getUsableSpace() - Math.min(RESERVE_BYTES, disk.getTotalSpace() / 10));
  }

  /** Returns the data directory of the restored store. */
  static Path data(Path directory) {
    return directory.resolve("data");
  }

  /**
   * Creates a temporary directory for plain files, which the caller must delete. If the caller's
   * process is killed first, a later call of this method deletes the directory.
   */
  static Path scratch(Path parent) throws IOException {
    return in(parent, List.of()).create().toAbsolutePath().normalize();
  }

  /**
   * Returns the prefix of the directory's name. Creating a directory also deletes the abandoned
   * directories with the same prefix. The directories of {@link #scratch} have their own prefix, so
   * that {@code scratch} never deletes the abandoned directory of a check. Nodes may still run in
   * that directory, and only a check has the list of the nodes to kill.
   */
  private String prefix() {
    return nodes.isEmpty() ? "toystore-backup-files-" : "toystore-backup-check-";
  }

  private Path create() throws IOException {
    Path directory =
        Files.createTempDirectory(parent, prefix() + ProcessHandle.current().pid() + "-");
    deleteAbandoned(directory);
    return directory;
  }

  <T> T use(Use<T> use) throws IOException, InterruptedException {
    Path directory = create();
    try {
      requireSpace();
      return watch(() -> use.apply(directory));
    } finally {
      delete(directory);
    }
  }

  /**
   * Runs the work in another thread, and interrupts it if the disk gets too full. Returns or throws
   * only after the work has ended.
   */
  private <T> T watch(Callable<T> work) throws IOException, InterruptedException {
    try (ExecutorService worker = Executors.newSingleThreadExecutor()) {
      Future<T> result = worker.submit(work);
      try {
        while (true) {
          try {
            return result.get(POLL_MS, TimeUnit.MILLISECONDS);
          } catch (TimeoutException _) {
            requireSpace();
          }
        }
      } finally {
        result.cancel(true);
      }
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case null, default -> throw new IllegalStateException(e);
      }
    }
  }

  private void requireSpace() {
    if (spareBytes.getAsLong() < 0) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "too little disk space",
          "the backup was not checked, because its store would fill the disk of " + parent,
          "toyctl backup check --temp-dir OTHER_DIRECTORY");
    }
  }

  /** Deletes the directories that killed processes of the same user have left behind. */
  private void deleteAbandoned(Path own) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, prefix() + "*")) {
      for (Path entry : entries) {
        Matcher name = NAME.matcher(String.valueOf(entry.getFileName()));
        try {
          if (name.matches()
              && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()
              && Files.getOwner(entry, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
            delete(entry);
          }
        } catch (NoSuchFileException _) {
          // Another process has already deleted this directory.
        }
      }
    }
  }

  private void delete(Path directory) throws IOException {
    RunFiles runs = new RunFiles(data(directory));
    nodes.forEach(node -> runs.process(node.name()).ifPresent(CheckDirectory::kill));
    DurableFiles.deleteTree(directory);
  }

  /** Kills a process and waits for its end, also in an interrupted thread. */
  static void kill(ProcessHandle process) {
    process.destroyForcibly();
    process.onExit().completeOnTimeout(process, KILL_SECONDS, TimeUnit.SECONDS).join();
  }
}
