package toystore.deploy.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.backup.recovery.LogFiles;
import toystore.db.log.files.DurableFiles;
import toystore.internal.time.Deadline;
import toystore.settings.EngineChange;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodeOverrides;
import toystore.toyctl.cluster.process.NodeProcess;
import toystore.toyctl.cluster.verify.Verifier;
import toystore.toyctl.cluster.verify.VerifyReport;

/**
 * Converts the Raft logs of all replicas on this host to another engine.
 *
 * <p>Each replica gets a copy of its own Raft log in the new format, with the same votes and
 * entries. So it does not matter in which order the replicas are converted. A replica that is
 * converted later than the others merely lags behind them.
 *
 * <p>No replica starts while the marker file of {@link EngineChange} exists. After an interruption,
 * repeating the call completes the conversion, and a call with the previous engine undoes it.
 */
public final class EngineConverter {
  private static final Duration START_TIME = Duration.ofMinutes(2);
  private static final Duration STOP_TIME = Duration.ofSeconds(30);

  /**
   * The time limit for converting the Raft logs. Copying a Raft log takes seconds, so the limit
   * only serves to end a process that hangs.
   */
  private static final Duration MOVE_TIME = Duration.ofMinutes(10);

  private final StoreConfig config;
  private final Path data;
  private final @Nullable Path configFile;
  private final Distribution distribution;
  private final NodeClient client;
  private final Duration timeout;
  private final Consumer<String> progress;

  /**
   * Creates a converter.
   *
   * @param configFile the settings file of the user, or null if there is none
   * @param timeout the time limit for each step of a verification
   * @param progress receives a sentence about each step
   */
  public EngineConverter(
      StoreConfig config,
      Path data,
      @Nullable Path configFile,
      Distribution distribution,
      NodeClient client,
      Duration timeout,
      Consumer<String> progress) {
    this.config = config;
    this.data = data;
    this.configFile = configFile;
    this.distribution = distribution;
    this.client = client;
    this.timeout = timeout;
    this.progress = progress;
  }

  /**
   * Starts the replicas with this engine, compares them with each other and with the stock, and
   * stops them again. No front end runs, so the store accepts no purchase.
   *
   * @throws ToyctlException if a replica does not start, or if the comparison finds a difference
   */
  public void verify(List<Node> replicas, Engine engine) throws IOException, InterruptedException {
    progress.accept("verifying the replicas on the engine " + EngineChange.name(engine));
    Cluster cluster =
        new Cluster(config.withEngine(engine), data, () -> launcher(engine, engine), client);
    try {
      cluster.startUntilReady(replicas, null, Deadline.in(START_TIME));
      Verifier verifier = new Verifier(config, client, timeout);
      VerifyReport report = verifier.verify();
      if (report.result() != VerifyReport.Result.EQUAL) {
        throw new ToyctlException(
            report.result().exitCode(),
            "the verification on the engine " + EngineChange.name(engine) + " failed",
            String.join("; ", verifier.findings()),
            "toyctl up && toyctl verify");
      }
    } finally {
      List<String> names = replicas.stream().map(Node::name).toList();
      cluster.stop(names, false, Deadline.in(STOP_TIME)).requireGone(false);
    }
  }

  /**
   * Converts the Raft logs, and records the new engine in the data directory. The replicas must be
   * stopped.
   *
   * @throws ToyctlException if a Raft log cannot be converted; then no replica starts until a later
   *     call has succeeded
   */
  public void move(List<Node> replicas, Engine from, Engine to)
      throws IOException, InterruptedException {
    progress.accept("moving the logs to the engine " + EngineChange.name(to));
    // No other process can start a node while this process holds the lock.
    try (Closeable _ = new RunFiles(data).lock(Deadline.in(timeout))) {
      new StoppedStore(config, data, client).require();
      DurableFiles.replaceShared(
          EngineChange.file(data), (EngineChange.name(to) + "\n").getBytes(UTF_8));
      List<String> failures = moveLogs(replicas, to);
      if (!failures.isEmpty()) {
        throw new ToyctlException(
            ExitCode.FAILED,
            "the change to the engine " + EngineChange.name(to) + " is incomplete",
            String.join("; ", failures)
                + "; run the same command again when the cause is gone, or undo the change",
            EngineChange.command(from));
      }
      ClusterFile.claim(data, config.withEngine(to));
      Files.delete(EngineChange.file(data));
    }
  }

  /**
   * Converts the Raft log of each replica in a process of its own. Returns an error message for
   * each conversion that failed.
   */
  private List<String> moveLogs(List<Node> replicas, Engine to)
      throws IOException, InterruptedException {
    // A process that converts a Raft log needs the libraries of both engines, so launch it with the
    // class path for Ratis, which has both.
    NodeLauncher launcher = launcher(Engine.RATIS, to);
    List<NodeProcess> processes = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    try {
      for (Node node : replicas) {
        processes.add(launcher.launchMove(node, to));
      }
      Deadline deadline = Deadline.in(MOVE_TIME);
      for (NodeProcess moving : processes) {
        String failure = moving.awaitTask(deadline);
        if (failure != null) {
          failures.add(failure);
        }
      }
    } finally {
      // Killing an unfinished conversion is safe, because a conversion must survive a crash anyway.
      processes.forEach(moving -> moving.process().destroyForcibly());
    }
    return failures;
  }

  private NodeLauncher launcher(Engine libraries, Engine setting) {
    return new NodeLauncher(
        distribution,
        config.withEngine(libraries),
        NodeOverrides.withEngine(configFile, setting),
        data,
        distribution.aotCaches());
  }

  /** Deletes the Raft logs that the replicas had before the conversion. */
  public void deletePreviousLogs(List<Node> replicas) throws IOException {
    for (Node node : replicas) {
      LogFiles.deletePrevious(data.resolve(node.name()));
    }
  }
}
