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

/** What the parts of a running node share: its settings, its directory and its metrics. */
public final class Node {
  /** toyctl recognises a node's start and stop by the name of this logger. */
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
  private @Nullable Understudy understudy;

  /** Creates the parts of a node and connects them. */
  @FunctionalInterface
  public interface Assembly {
    void assemble(Node node) throws Exception;
  }

  /**
   * @param endCopy what a copy for a rehearsal does instead of halting; null in the real node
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

  /** Claims the directory of the real node, and adds the parts that every such node has. */
  void open(boolean changedMembers) throws IOException {
    this.changedMembers = changedMembers;
    onStop("request log", requestLog);
    watchNodeList();
    if (self.role() != Role.FRONTEND) {
      var _ = createPrivate(directory);
      // The directory is registered first and therefore released last, when no part uses its files
      // any more.
      onStop("directory", NodeDirectory.claim(directory, config.cluster(), self.name()));
    }
    understudy = onStop("understudy", new Understudy(this));
  }

  private void watchNodeList() {
    onStop("node list", nodeList);
    onStop("node changes", poller.start());
  }

  /** Other users of this computer must not read the orders. */
  static Path createPrivate(Path directory) throws IOException {
    return Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /** A node for the {@link Understudy}, without its parts. */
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

  /** Runs this node a second time for a rehearsal. It is null in that copy. */
  public @Nullable Understudy understudy() {
    return understudy;
  }

  /**
   * The settings of this node. The nodes in them change when {@code toyctl member} adds or removes
   * one; then this method returns a new object. Everything else stays the same.
   */
  public StoreConfig config() {
    return config;
  }

  private void adopt(StoreConfig changed) {
    if (changed.topology().changes().lost().contains(name())) {
      ending.haltLeftBehind();
    }
    config = changed;
    nodeListeners.forEach(Runnable::run);
    if (changed.topology().changes().removes(name())) {
      // The stop waits for requests, and this thread may be serving one.
      Thread.ofPlatform().name("removed").start(ending::leave);
    }
  }

  /** Runs a task now, and after each change of the nodes in {@link #config}. */
  public void withEachNodeList(Runnable task) {
    nodeListeners.add(task);
    task.run();
  }

  /**
   * Records and adopts changes of the nodes. If they remove this node, it stops.
   *
   * @throws ConfigException if they contradict the known nodes; then nothing changes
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

  /** Keeps the heap small, if this is the first node of the process and no copy for a rehearsal. */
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

  /** The backup from which this process creates the files of its node, or null. */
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
