package toystore.backup.recovery;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import toystore.client.internal.ApiHttpClient;
import toystore.db.log.files.DurableFiles;
import toystore.internal.time.Deadline;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.RecoveryFiles;
import toystore.settings.RememberedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.RestoreDirectory;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodeOverrides;
import toystore.toyctl.cluster.process.NodePorts;

/**
 * A temporary store that runs on copies of stopped replicas, on free ports of the loopback
 * interface. The original replicas are only read, so they can still rejoin their groups later.
 */
public final class ReplicaCopies {
  private static final Duration START_TIME = Duration.ofMinutes(10);
  private static final Duration STOP_TIME = Duration.ofSeconds(30);
  private static final String HOST = "127.0.0.1";

  /**
   * Turns automatic restocking off. Otherwise the copied catalog would report stock that the
   * original never had.
   */
  private static final NodeOverrides NO_RESTOCK =
      new NodeOverrides.SameForAll(
          null, true, Map.of(StoreConfig.ENVIRONMENT_PREFIX + "CATALOG_RESTOCK_TO", "0"));

  /** Reads from the temporary store. */
  @FunctionalInterface
  public interface Use<T> {
    /**
     * Works with the running copies.
     *
     * @param committedIndex the last index of the order replicas' Raft log that the originals are
     *     known to have committed. It is {@link Long#MAX_VALUE} if their group has only one member
     */
    T apply(StoreConfig copies, long committedIndex) throws IOException, InterruptedException;
  }

  private final StoreConfig config;
  private final Path data;
  private final Distribution distribution;
  private final Consumer<String> progress;
  private final Consumer<String> warnings;

  /**
   * @param data the data directory with the original replicas
   */
  public ReplicaCopies(
      StoreConfig config,
      Path data,
      Distribution distribution,
      Consumer<String> progress,
      Consumer<String> warnings) {
    this.config = config;
    this.data = data;
    this.distribution = distribution;
    this.progress = progress;
    this.warnings = warnings;
  }

  /**
   * Copies the replicas, starts the temporary store, calls {@code use}, and deletes the store.
   *
   * @param parent the directory in which the copies are made
   * @param timeout how long to wait for the lock of the data directory
   */
  public <T> T use(Path parent, Duration timeout, Use<T> use)
      throws IOException, InterruptedException {
    new StartObstacles(data).requireOneHistory(config);
    List<Node> replicas =
        LastHost.withFiles(
            LastHost.hasOnlyLostReplicas(config, data)
                ? config.topology().changes().lostNodes()
                : config.nodes(),
            data);
    LastHost.requireBothGroups(replicas, data);
    Path name = parent.resolve(".replicas");
    Files.createDirectories(parent);
    RestoreDirectory.deleteAbandoned(name);
    Path work = RestoreDirectory.of(name);
    // Other users of this computer must not read the orders.
    Files.createDirectory(
        work, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    try (ApiHttpClient http = new ApiHttpClient()) {
      copy(replicas, work, timeout);
      StoreConfig all = settings(replicas, work);
      NodeLauncher launcher =
          new NodeLauncher(distribution, all, NO_RESTOCK, work, distribution.aotCaches());
      LastHost host = new LastHost(all, work);
      long committedIndex = committedIndex(host, all.nodes(Role.ORDER), launcher);
      LastHost.Result result = host.recover(launcher, RecoveryFiles.Task.COPY, progress);
      result.warnings().forEach(warnings);
      StoreConfig copies = result.config();
      Cluster cluster = new Cluster(copies, work, () -> launcher, new NodeClient(http, copies));
      List<Node> kept = copies.replicas();
      try {
        var _ = cluster.start(kept, Deadline.in(START_TIME));
        return use.apply(copies, committedIndex);
      } finally {
        cluster
            .stop(kept.stream().map(Node::name).toList(), true, Deadline.in(STOP_TIME))
            .requireGone(false);
      }
    } finally {
      DurableFiles.deleteTree(work);
    }
  }

  private long committedIndex(LastHost host, List<Node> orders, NodeLauncher launcher)
      throws IOException, InterruptedException {
    int members = config.nodes(Role.ORDER).size();
    boolean hasAll = orders.size() == members && !LastHost.hasOnlyLostReplicas(config, data);
    if (hasAll && members == 1) {
      return Long.MAX_VALUE;
    }
    Collection<RecoveryFiles.End> ends = host.ends(orders, launcher).values();
    return RecoveryFiles.End.committedIndex(ends, hasAll && ends.size() == members);
  }

  private void copy(List<Node> replicas, Path work, Duration timeout)
      throws IOException, InterruptedException {
    RunFiles runs = new RunFiles(data);
    // Until the lock is released, no other process can start a replica.
    try (Closeable _ = runs.lock(Deadline.in(timeout))) {
      List<String> running =
          replicas.stream().map(Node::name).filter(node -> runs.process(node).isPresent()).toList();
      if (!running.isEmpty()) {
        throw new ToyctlException(
            ExitCode.IN_USE,
            "--stopped",
            "these replicas run: " + String.join(", ", running),
            "toyctl stop " + String.join(" ", running));
      }
      for (Node replica : replicas) {
        progress.accept("copying the files of " + replica.name());
        try (Stream<Path> paths =
            Files.walk(data.resolve(replica.name()), FileVisitOption.FOLLOW_LINKS)) {
          for (Path path : paths.toList()) {
            Path relative = data.relativize(path);
            if (!relative.toString().matches(".*[.](quarantine-|previous|trial).*")) {
              Files.copy(path, work.resolve(relative));
            }
          }
        }
      }
    }
  }

  /**
   * Returns the settings of the temporary store, and records them in its data directory. They have
   * loopback addresses, free ports and no certificates. All other settings are those of the
   * original store.
   */
  private StoreConfig settings(List<Node> replicas, Path work) throws IOException {
    List<Node> nodes = new ArrayList<>();
    for (Node node :
        Stream.concat(replicas.stream(), Stream.of(config.nodes(Role.FRONTEND).getFirst()))
            .toList()) {
      nodes.add(new Node(node.name(), node.role(), node.id(), HOST, nodes.size()));
    }
    Path file = RememberedSettings.file(data);
    if (file != null && Files.exists(file)) {
      RememberedSettings.remember(work, file);
    }
    RecordedSettings recorded =
        new RecordedSettings(
            config.cluster(),
            config.portBase(),
            1,
            1,
            config.replication().engine(),
            "",
            nodes,
            false,
            NodeChanges.NONE);
    StoreConfig copies =
        NodePorts.withFreePorts(RememberedSettings.load(work, null, recorded).withFrontends(1));
    ClusterFile.claim(work, copies);
    return copies;
  }
}
