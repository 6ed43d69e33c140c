package toystore.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.tls.CertificateFiles;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.RememberedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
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
 * Creates the data directory of a stopped store from a backup. Each replica of this host is
 * restored by a process of its own. The first replica of each group reads the backup, and checks
 * the running hash of each order and journal record. The other replicas of the group then copy its
 * H2 file.
 *
 * <p>Each host restores its own replicas, and all replicas of a group must end up with the same
 * data. So a restore never reads the clock. Two values do depend on the time, and they are set
 * later, when the restored store first runs. One is the time of the restore, which the order leader
 * writes into its first journal record. The other is the new version number of the products. The
 * catalog derives it from the timestamp of its first Raft log entry, so that no product gets a
 * version number that was already used before the restore.
 *
 * <p>A restore also expires the checkouts that were reserved. It adds a journal record that closes
 * all earlier checkouts for good, so that a late confirm cannot revive an expired checkout.
 */
public final class BackupRestorer {
  /**
   * The time limit for restoring the replicas. It is generous, because its only purpose is to end a
   * process that hangs.
   */
  private static final Duration RESTORE_TIME = Duration.ofHours(6);

  private static final Duration LOCK_TIME = Duration.ofMinutes(1);

  private final StoreConfig config;
  private final @Nullable Path configFile;
  private final Distribution distribution;

  /**
   * @param config the settings of the new store
   * @param configFile the settings file of the user or of the backup, or null if there is none
   */
  public BackupRestorer(StoreConfig config, @Nullable Path configFile, Distribution distribution) {
    this.config = config;
    this.configFile = configFile;
    this.distribution = distribution;
  }

  /**
   * Restores a backup. No node can start in the data directory before the restore is complete.
   *
   * @param data the data directory of the new store, which must be empty or not exist
   * @param meanwhile work that runs while the replicas read the backup. If it fails, nothing is
   *     restored
   * @return the names of the restored replicas
   * @throws ToyctlException if the directory is not empty, or if the backup cannot be restored
   */
  public List<String> restore(BackupFiles backup, Path data, Step meanwhile)
      throws IOException, InterruptedException {
    requireEmpty(data, backup);
    List<Node> replicas = NodePorts.local(config.replicas());
    if (replicas.isEmpty()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "no replica belongs to this host",
          "the settings name the hosts "
              + String.join(", ", config.nodes().stream().map(Node::host).distinct().toList())
              + "; restore there, or pass a copy of the settings with other nodes with --config",
          "less " + ShellWord.quoted(String.valueOf(configFile)));
    }
    requireKeys(replicas);
    boolean isNew = Files.notExists(data);
    try {
      Path work = prepare(backup, RestoreDirectory.wholeStore(data), replicas, meanwhile);
      moveIn(
          work,
          data,
          _ -> requireEmpty(data, backup),
          _ -> RestoreDirectory.moveEntries(work, data));
      DurableFiles.syncDirectory(data.resolve(".."));
    } finally {
      if (isNew) {
        // Remove the directory that a failed restore has created. After a successful restore, the
        // directory is not empty, so this call does nothing.
        var _ = data.toFile().delete();
      }
    }
    return replicas.stream().map(Node::name).toList();
  }

  /**
   * Fails if the store uses TLS, and the authority's certificate or the private key of a replica is
   * missing. The process of each replica loads its private key before it reads the backup.
   */
  private void requireKeys(List<Node> replicas) {
    if (!config.security().encrypted()) {
      return;
    }
    CertificateFiles keys = new CertificateFiles(config.security().certificateDirectory());
    List<String> missing =
        Stream.concat(Stream.of(keys.authority()), replicas.stream().map(n -> keys.of(n.name())))
            .filter(Files::notExists)
            .map(file -> String.valueOf(file.getFileName()))
            .toList();
    if (!missing.isEmpty()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "the keys of the store",
          keys.directory()
              + " lacks "
              + String.join(", ", missing)
              + ". A backup has no keys: put your copy there, or create new ones",
          "toyctl"
              + (configFile == null ? "" : " --config " + ShellWord.quoted(configFile.toString()))
              + (Files.exists(keys.authority())
                  ? " certs issue operator "
                      + String.join(" ", config.nodes().stream().map(Node::name).toList())
                  : " certs init"));
    }
  }

  /**
   * Returns a filter that keeps the restore points whose orders and journal records the running
   * store has. If no restore point matches, the filter keeps all of them.
   */
  public RestorePointChoice.Candidates ownBackups(NodeClient client, Duration timeout) {
    return all -> new StoreHistory(client, timeout).own(all, config.nodes(Role.ORDER));
  }

  /**
   * Restores only the catalog of a store that has lost it. Before the catalog sells again, it
   * requests the orders that are newer than the backup, and corrects its stock.
   *
   * @param data the data directory of the store
   * @param client sends requests to the order replicas, of which at least one must run
   * @param timeout the time limit for a request
   * @return the names of the restored catalog replicas, which are those of this host
   * @throws ToyctlException if a catalog replica still has files or is running, or if the backup
   *     belongs to another store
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
    requireLost(catalogs, data);
    Path work = prepare(backup, data.resolve(catalogs.getFirst().name()), catalogs, _ -> {});
    moveIn(
        work,
        data,
        _ -> requireLost(catalogs, data),
        _ -> {
          for (Node catalog : catalogs) {
            RestoreDirectory.move(work.resolve(catalog.name()), data.resolve(catalog.name()));
          }
        });
    return catalogs.stream().map(Node::name).toList();
  }

  /**
   * Fails if the catalog has several replicas and one of them is running. A restored replica begins
   * a new Raft log, so it must not join a group that still has the old log.
   */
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

  private static void requireLost(List<Node> catalogs, Path data) throws IOException {
    for (Node catalog : catalogs) {
      requireLost(catalog, data);
    }
  }

  /**
   * Fails if the catalog replica still has files or a running process. Both are checked, because a
   * process keeps running after its files were deleted.
   */
  private static void requireLost(Node catalog, Path data) throws IOException {
    Path directory = data.resolve(catalog.name());
    if (RestoreDirectory.content(directory, _ -> false).isPresent()) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "catalog",
          directory
              + " exists. A restore never replaces a catalog; stop the node, and rename the"
              + " directory",
          "toyctl stop "
              + catalog.name()
              + " && mv "
              + ShellWord.quoted(directory)
              + " "
              + ShellWord.quoted(directory + "-lost"));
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
    for (Node replica : history.ofStore(config.nodes(Role.ORDER))) {
      try {
        long archived = client.archived(replica, timeout).count();
        if (backup.manifest().orders().count() < archived) {
          throw new ToyctlException(
              ExitCode.USAGE,
              "backup " + BackupDirectory.name(backup),
              "this backup lacks archived orders, so the catalog could not correct its stock",
              "toyctl backup restore --catalog --dir ARCHIVE_DIRECTORY");
        }
        if (!history.continues(backup.manifest().head(), replica)) {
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

  /**
   * Restores replicas to a temporary directory beside their final directory, and returns the
   * temporary directory.
   */
  private Path prepare(BackupFiles backup, Path target, List<Node> replicas, Step meanwhile)
      throws IOException, InterruptedException {
    RestoreDirectory.deleteAbandoned(target);
    Path work = RestoreDirectory.of(target);
    boolean complete = false;
    try {
      Files.createDirectories(work);
      ClusterFile.claim(work, config);
      if (configFile != null && BackupSettings.isIn(backup, configFile)) {
        RememberedSettings.rememberCopy(work, configFile);
      } else if (configFile != null) {
        RememberedSettings.remember(work, configFile);
      }
      Map<Role, Node> first = new EnumMap<>(Role.class);
      replicas.forEach(replica -> first.putIfAbsent(replica.role(), replica));
      List<Node> others = replicas.stream().filter(node -> !first.containsValue(node)).toList();
      restoreReplicas(backup, work, first.values(), Map.of(), meanwhile);
      restoreReplicas(backup, work, others, first, _ -> {});
      DurableFiles.syncAll(work);
      complete = true;
      return work;
    } catch (IOException e) {
      throw new IOException(
          "nothing was restored to " + work.getParent() + ": " + FailureText.reasonWithPath(e), e);
    } finally {
      if (!complete) {
        DurableFiles.deleteTree(work);
      }
    }
  }

  /** A part of a restore. */
  @FunctionalInterface
  public interface Step {
    /**
     * Runs this part of the restore.
     *
     * @param work the temporary directory whose files the restore finally moves to the data
     *     directory
     */
    void run(Path work) throws IOException;
  }

  /**
   * Moves the restored files from {@code work} into the data directory, while holding the lock of
   * that directory. It first runs {@code check}, which fails if another command has put files there
   * in the meantime. If the move itself fails, {@code work} is left in place as a sign that the
   * data directory is incomplete.
   */
  private static void moveIn(Path work, Path data, Step check, Step move)
      throws IOException, InterruptedException {
    boolean partlyMoved = false;
    try (Closeable _ = new RunFiles(data).lock(Deadline.in(LOCK_TIME))) {
      check.run(work);
      partlyMoved = true;
      move.run(work);
      partlyMoved = false;
    } finally {
      if (!partlyMoved) {
        DurableFiles.deleteTree(work);
        DurableFiles.syncDirectory(data);
      }
    }
  }

  /**
   * Fails unless the data directory is empty or missing. The settings file and the directory of
   * certificates are allowed in it, because a container may keep them on the same volume.
   */
  private void requireEmpty(Path data, BackupFiles backup) throws IOException {
    var _ = ClusterFile.read(data);
    List<Path> kept =
        Stream.of(configFile == null ? "" : configFile.toString(), config.security().certificates())
            .filter(name -> !name.isEmpty())
            .map(name -> Path.of(name).toAbsolutePath().normalize())
            .toList();
    Optional<Path> present =
        RestoreDirectory.content(data, path -> kept.contains(path.toAbsolutePath().normalize()));
    if (present.isPresent()) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "data directory " + data,
          "the directory is not empty: it contains "
              + data.relativize(present.get())
              + ". A restore never replaces a store, so stop it and move the directory aside",
          "toyctl --data OTHER_DIRECTORY backup restore "
              + ShellWord.quoted(BackupDirectory.name(backup))
              + " --dir "
              + ShellWord.quoted(backup.directory().toAbsolutePath().resolveSibling("")));
    }
  }

  private void restoreReplicas(
      BackupFiles backup,
      Path data,
      Collection<Node> replicas,
      Map<Role, Node> restored,
      Step meanwhile)
      throws IOException, InterruptedException {
    NodeLauncher launcher = new NodeLauncher(distribution, config, configFile, data);
    List<NodeProcess> processes = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    try {
      for (Node replica : replicas) {
        processes.add(
            launcher.launchRestore(replica, backup.directory(), restored.get(replica.role())));
      }
      meanwhile.run(data);
      Deadline deadline = Deadline.in(RESTORE_TIME);
      for (NodeProcess process : processes) {
        String failure = process.awaitTask(deadline);
        if (failure != null) {
          failures.add(failure);
        }
      }
    } finally {
      // Kill the processes that are still running. After a failure, they would otherwise create
      // files while the caller deletes the directory.
      processes.forEach(process -> CheckDirectory.kill(process.process().toHandle()));
    }
    if (!failures.isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "backup " + BackupDirectory.name(backup),
          "the backup was not restored to " + data.getParent() + ": " + String.join("; ", failures),
          "toyctl backup list");
    }
  }
}
