package toystore.node;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.PeriodicTask;
import toystore.db.log.tls.ProcessCertificate;
import toystore.node.requestlog.RequestLog;
import toystore.runtime.call.OwnCertificate;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.heap.HeapGrowthLimit;
import toystore.settings.ConfigException;
import toystore.settings.NodeChanges;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * A running node. This object holds the things that all parts of the node use: its settings, its
 * directory and its metrics.
 *
 * <p>A node is either the real node or a throwaway copy for a rehearsal. A rehearsal is a simulated
 * sale that warms up the JVM before buyers come (see {@link RehearsalCopy}).
 */
public final class Node {
  /**
   * The logger for the start and the stop of a node. {@code toyctl} uses the name of this logger to
   * find the messages about starts and stops in the node's log file.
   */
  static final System.Logger LOG = System.getLogger(Node.class.getName());

  private final NodeArguments arguments;
  private volatile StoreConfig config;
  private boolean changedMembers;
  private final NodeListMonitor nodeList;
  private final NodeChangesPoller poller;
  private final List<Runnable> nodeListeners = new CopyOnWriteArrayList<>();
  private final Topology.Node self;
  private final Path directory;
  private final @Nullable ProcessCertificate certificate;
  private final PrometheusMeterRegistry metrics =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final long startedNanos = System.nanoTime();
  private final ShutdownSequence shutdown = new ShutdownSequence();
  private final NodeEnding ending;
  private final NodeServing serving;
  private final boolean copy;
  private final Assembly assembly;
  private final RequestLog requestLog;
  private @Nullable RehearsalCopy rehearsalCopy;

  /** Creates the parts of a node and connects them. */
  @FunctionalInterface
  public interface Assembly {
    void assemble(Node node) throws Exception;
  }

  /**
   * Creates the real node, or a copy for a rehearsal.
   *
   * @param endCopy ends the copy after a failure for which the real node would halt the process;
   *     null for the real node
   */
  Node(
      Assembly assembly,
      NodeArguments arguments,
      StoreConfig config,
      @Nullable ProcessCertificate certificate,
      @Nullable FileTime lastChange,
      @Nullable Runnable endCopy) {
    this.assembly = assembly;
    this.arguments = arguments;
    this.config = config;
    this.self = config.node(arguments.node());
    this.directory = arguments.data().resolve(self.name());
    this.copy = endCopy != null;
    this.ending = new NodeEnding(self, shutdown, endCopy);
    PeriodicTask.haltWith(ending::halt);
    this.certificate = certificate;
    this.requestLog = config.logs().requests() ? RequestLog.ofNode() : RequestLog.OFF;
    this.nodeList =
        new NodeListMonitor(arguments.data(), lastChange, arguments.config(), config, this::adopt);
    this.poller =
        new NodeChangesPoller(
            self.host(), arguments.data(), this::config, nodeList, this::newCaller);
    this.serving = new NodeServing(this, poller, arguments.data());
  }

  /**
   * Locks the directory of a replica, and adds the parts that every real node has. A copy for a
   * rehearsal does not call this method.
   */
  void open(boolean changedMembers) throws IOException {
    this.changedMembers = changedMembers;
    onStop("request log", requestLog);
    watchNodeList();
    if (self.role() != Role.FRONTEND) {
      var _ = createPrivate(directory);
      // Register the lock on the directory before the parts that use its files. A stop closes the
      // parts in reverse order, so it releases the lock only after these parts have been closed.
      onStop("directory", NodeDirectory.claim(directory, config.cluster(), self.name()));
    }
    rehearsalCopy = onStop("understudy", new RehearsalCopy(this));
  }

  private void watchNodeList() {
    onStop("node list", nodeList);
    onStop("node changes", poller.start());
  }

  /**
   * Creates a directory that only its owner can access, because other users of this computer must
   * not read the orders.
   */
  static Path createPrivate(Path directory) throws IOException {
    return Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /**
   * Creates the copy of this node that {@link RehearsalCopy} runs for a rehearsal. The caller then
   * adds the parts of the copy with {@link #assemble}.
   */
  Node copy(StoreConfig settings, Path data, Runnable end) {
    NodeArguments own =
        NodeArguments.parse(new String[] {"--node", name(), "--data", data.toString()});
    Node second = new Node(assembly, own, settings, certificate, null, end);
    second.watchNodeList();
    return second;
  }

  void assemble() throws Exception {
    assembly.assemble(this);
  }

  /**
   * Returns the object that runs a copy of this node for a rehearsal, or null if this node is
   * itself the copy.
   */
  public @Nullable RehearsalCopy rehearsalCopy() {
    return rehearsalCopy;
  }

  /**
   * Returns the settings of this node. When {@code toyctl member} adds or removes a node, this
   * method returns a new object with the new list of nodes. All other settings stay the same.
   */
  public StoreConfig config() {
    return config;
  }

  private void adopt(StoreConfig changed) {
    if (changed.topology().changes().lost().contains(name())) {
      ending.haltExcludedByRecovery();
    }
    config = changed;
    nodeListeners.forEach(Runnable::run);
    if (changed.topology().changes().removes(name())) {
      // Stop on another thread. The stop waits until all requests have ended, and the current
      // thread may be serving a request.
      Thread.ofPlatform().name("removed").start(ending::leave);
    }
  }

  /** Runs a task now, and again after each change of the list of nodes in {@link #config}. */
  public void withEachNodeList(Runnable task) {
    nodeListeners.add(task);
    task.run();
  }

  /**
   * Records on disk that nodes were added to the store or removed from it, and updates the
   * settings. If the changes remove this node, the node stops.
   *
   * @throws ConfigException if the changes contradict the known list of nodes; then nothing changes
   */
  public void learn(NodeChanges changes) throws IOException {
    nodeList.learn(changes);
  }

  /** Whether {@code toyctl member} has changed this node's group since the store's first start. */
  public boolean hasChangedMembers() {
    return (changedMembers && self.role() == Role.ORDER)
        || config.topology().changes().concern(self.role());
  }

  boolean isCopy() {
    return copy;
  }

  public NodeEnding ending() {
    return ending;
  }

  public NodeServing serving() {
    return serving;
  }

  public Topology.Node self() {
    return self;
  }

  public String name() {
    return self.name();
  }

  /** Creates a caller that presents the certificate of this node. */
  public SocketNodeCaller newCaller(Duration connectTimeout) {
    return new SocketNodeCaller(connectTimeout, OwnCertificate.context(name()));
  }

  /**
   * Starts the given limit on the growth of the heap. A process needs only one limit, so this
   * method does nothing in a copy for a rehearsal, or if this node is not the first node of its
   * process.
   */
  public void limitHeap(Supplier<HeapGrowthLimit> limit) {
    if (!copy && SharedProcess.isFirst(name())) {
      onStop("heap limit", limit.get());
    }
  }

  /** The directory for the files of this node. */
  public Path directory() {
    return directory;
  }

  /**
   * The value of a command line argument such as {@code --catalog}, or null if it was not given.
   */
  public @Nullable String argument(String name) {
    return arguments.value(name);
  }

  /** The certificate of this node, or null if the store does not encrypt its connections. */
  public @Nullable ProcessCertificate certificate() {
    return certificate;
  }

  /**
   * The directory of the backup from which this process restores the files of its node, or null if
   * the process was started without {@code --restore}.
   */
  public @Nullable Path backup() {
    String directory = arguments.value("--restore");
    return directory == null ? null : Path.of(directory);
  }

  public PrometheusMeterRegistry metrics() {
    return metrics;
  }

  public RequestLog requestLog() {
    return requestLog;
  }

  public double uptimeSeconds() {
    return (System.nanoTime() - startedNanos) / 1e9;
  }

  /**
   * Registers a part of the node. When the node stops, it closes the parts in the reverse order of
   * their registration.
   */
  public <T extends AutoCloseable> T onStop(String name, T part) {
    shutdown.add(name, part);
    return part;
  }
}
