package toystore.toyctl.cluster.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.client.cluster.ProbeResult;
import toystore.config.RememberedSettings;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.db.log.files.DurableFiles;
import toystore.protocol.backup.BackupFiles;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.RestoreDirectory;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodePorts;
import toystore.toyctl.cluster.process.NodeProcess;

/**
 * Creates the data directory of a stopped store from a backup. Each replica of this host reads the
 * backup in a process of its own, and checks the running hash of each order.
 */
public final class BackupRestorer {
  /** The time limit only ends a process that hangs. */
  private static final Duration RESTORE_TIME = Duration.ofHours(6);

  private final StoreConfig config;
  private final @Nullable Path configFile;
  private final Distribution distribution;

  /**
   * @param config the settings of the new store
   * @param configFile the settings file of the user, or null if there is none
   */
  public BackupRestorer(StoreConfig config, @Nullable Path configFile, Distribution distribution) {
    this.config = config;
    this.configFile = configFile;
    this.distribution = distribution;
  }

  /**
   * Restores a backup. The data directory appears only when it is complete.
   *
   * @param data the data directory of the new store, which must be empty or not exist
   * @return the names of the restored replicas
   * @throws ToyctlException if the directory is not empty, or if the backup cannot be restored
   */
  public List<String> restore(BackupFiles backup, Path data)
      throws IOException, InterruptedException {
    Path target = removed(data);
    List<Node> replicas =
        NodePorts.local(config.nodes()).stream()
            .filter(node -> node.role() != Role.FRONTEND)
            .toList();
    restore(backup, target, replicas, complete -> DurableFiles.rename(complete, target));
    return replicas.stream().map(Node::name).toList();
  }

  /**
   * Restores only the catalog of a store that has lost it. Before the catalog sells again, it
   * requests the orders that are newer than the backup, and corrects its stock.
   *
   * @param data the data directory of the store
   * @param client sends requests to the order replicas, of which at least one must run
   * @param timeout the time limit for a request
   * @return the names of the restored catalog replicas, which are those of this host
   * @throws ToyctlException if a catalog replica still has files or runs, or if the backup belongs
   *     to another store
   */
  public List<String> restoreCatalog(
      BackupFiles backup, Path data, NodeClient client, Duration timeout)
      throws IOException, InterruptedException {
    List<Node> catalogs = NodePorts.local(config.nodes(Role.CATALOG));
    if (catalogs.isEmpty()) {
      throw new ToyctlException(
          ExitCode.USAGE, "--catalog", "no catalog replica belongs to this host", "toyctl status");
    }
    requireSameStore(backup, client, timeout);
    requireNoSurvivor(catalogs.getFirst(), client, timeout);
    catalogs.forEach(catalog -> requireLost(catalog, data));
    restore(
        backup,
        data.resolve(catalogs.getFirst().name()),
        catalogs,
        complete -> {
          try (Closeable _ = new RunFiles(data).lock(Deadline.in(timeout))) {
            catalogs.forEach(catalog -> requireLost(catalog, data));
            for (Node catalog : catalogs) {
              DurableFiles.rename(complete.resolve(catalog.name()), data.resolve(catalog.name()));
            }
          }
        });
    return catalogs.stream().map(Node::name).toList();
  }

  /** A restored replica has a new log, so it must not join a group that has the old one. */
  private void requireNoSurvivor(Node lost, NodeClient client, Duration timeout)
      throws InterruptedException {
    List<Node> group = config.nodes(Role.CATALOG);
    for (Node catalog : group) {
      if (group.size() > 1 && client.probe(catalog, timeout) instanceof ProbeResult.Answered) {
        throw new ToyctlException(
            ExitCode.IN_USE,
            "--catalog",
            catalog.name()
                + " runs. Catalog replicas copy lost data from each other; restore them only if"
                + " all of them have lost their files",
            "toyctl heal " + lost.name());
      }
    }
  }

  /**
   * Requires that the catalog has no files and no process. A process whose files were deleted
   * continues to run without them.
   */
  private static void requireLost(Node catalog, Path data) {
    Path directory = data.resolve(catalog.name());
    if (Files.exists(directory)) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "catalog",
          directory
              + " exists. A restore never replaces a catalog; stop the node, and rename the"
              + " directory",
          "toyctl stop " + catalog.name() + " && mv " + directory + " " + directory + "-lost");
    }
    if (new RunFiles(data).process(catalog.name()).isPresent()) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          catalog.name(),
          "the node still runs, and does not use restored files",
          "toyctl stop " + catalog.name());
    }
  }

  private void requireSameStore(BackupFiles backup, NodeClient client, Duration timeout)
      throws InterruptedException {
    StoreHistory history = new StoreHistory(client, timeout);
    for (Node replica : config.nodes(Role.ORDER)) {
      try {
        long archived = client.archived(replica, timeout).count();
        if (backup.manifest().orders().count() < archived) {
          throw new ToyctlException(
              ExitCode.USAGE,
              "backup " + BackupDirectory.name(backup),
              "this backup lacks archived orders, so the catalog could not correct its stock",
              "toyctl backup restore --catalog --dir ARCHIVE_DIRECTORY");
        }
        if (!history.beginsWith(backup.manifest().orders(), replica)
            || !history.journalBeginsWith(backup.manifest().journal(), replica)) {
          throw new ToyctlException(
              ExitCode.USAGE,
              "backup " + BackupDirectory.name(backup),
              "the orders in this backup are not the first orders of " + replica.name(),
              "toyctl backup list");
        }
        return;
      } catch (IOException _) {
        // Another replica may answer.
      }
    }
    throw new ToyctlException(
        ExitCode.NOT_RUNNING,
        "--catalog",
        "no order replica answers, so the backup cannot be compared with the orders",
        "toyctl start "
            + String.join(" ", config.nodes(Role.ORDER).stream().map(Node::name).toList()));
  }

  /** Moves restored files to their final place. */
  @FunctionalInterface
  private interface Completion {
    void accept(Path complete) throws IOException, InterruptedException;
  }

  /** Restores replicas to a temporary directory beside the target, so that it can be renamed. */
  private void restore(BackupFiles backup, Path target, List<Node> replicas, Completion completion)
      throws IOException, InterruptedException {
    Files.createDirectories(parent(target));
    RestoreDirectory.deleteAbandoned(target);
    Path work = RestoreDirectory.of(target);
    try {
      Files.createDirectory(work);
      ClusterFile.claim(work, config);
      if (configFile != null) {
        RememberedSettings.remember(work, configFile);
      }
      restoreReplicas(backup, work, replicas);
      DurableFiles.syncAll(work);
      completion.accept(work);
    } finally {
      DurableFiles.deleteTree(work);
    }
  }

  private static Path parent(Path path) {
    return Objects.requireNonNull(path.toAbsolutePath().getParent());
  }

  /**
   * A directory whose store was deleted with {@code toyctl down --wipe} still contains the empty
   * file that locks the directory. A symbolic link counts as content, because its target can
   * contain a store.
   *
   * @param data the path of the directory, without symbolic links
   */
  private static void requireEmpty(Path data) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      Path present =
          files
              .filter(
                  file ->
                      Files.isSymbolicLink(file)
                          || (!Files.isDirectory(file) && file.toFile().length() > 0))
              .findFirst()
              .orElse(null);
      if (present != null) {
        throw new ToyctlException(
            ExitCode.IN_USE,
            "data directory " + data,
            "the directory is not empty: it contains "
                + data.relativize(present)
                + ". A restore never replaces a store",
            "toyctl --data OTHER_DIRECTORY backup restore");
      }
    }
  }

  /**
   * Removes the empty data directory, because the restored directory gets its name at the end. A
   * mount point cannot be removed, and the user should learn this before a long restore.
   *
   * @return the path of the directory, without symbolic links
   * @throws ToyctlException if the directory is not empty
   */
  private static Path removed(Path data) throws IOException {
    if (!Files.exists(data)) {
      return data.toAbsolutePath();
    }
    Path target = data.toRealPath();
    requireEmpty(target);
    try {
      DurableFiles.deleteTree(target);
    } catch (FileSystemException e) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "data directory " + data,
          "the restored directory cannot take its place: "
              + ErrorText.reason(e)
              + ". If it is a mount point, restore to a new directory in it",
          "toyctl --data " + data.resolve("store") + " backup restore",
          e);
    }
    return target;
  }

  private void restoreReplicas(BackupFiles backup, Path data, List<Node> replicas)
      throws IOException, InterruptedException {
    NodeLauncher launcher = new NodeLauncher(distribution, config, configFile, data);
    List<NodeProcess> processes = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    try {
      for (Node replica : replicas) {
        processes.add(launcher.launchRestore(replica, backup.directory()));
      }
      Deadline deadline = Deadline.in(RESTORE_TIME);
      for (NodeProcess process : processes) {
        String failure = process.awaitTask(deadline);
        if (failure != null) {
          failures.add(failure);
        }
      }
    } finally {
      processes.forEach(process -> process.process().destroyForcibly());
    }
    if (!failures.isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "backup " + BackupDirectory.name(backup),
          "the backup was not restored: " + String.join("; ", failures),
          "toyctl backup list");
    }
  }
}
