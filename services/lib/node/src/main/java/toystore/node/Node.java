package toystore.node;

import static java.util.Objects.requireNonNull;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.ProcessCertificate;
import toystore.node.access.ListenerEncryption;
import toystore.node.failure.StartRefusedException;
import toystore.node.http.ListenerAddresses;
import toystore.node.http.NodeRoutes;
import toystore.node.http.NodeServer;
import toystore.node.http.PortMonitor;
import toystore.node.http.RealRequests;
import toystore.node.requestlog.RequestLog;
import toystore.protocol.message.NodeStatus;
import toystore.runtime.call.OwnCertificate;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.ReleaseCheck;
import toystore.runtime.heap.HeapGrowthLimit;
import toystore.settings.ConfigException;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.RememberedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Runs the process of a node. Reads the settings, claims the node's directory, and closes the parts
 * of the node when the process receives a signal to stop. A main method calls {@code Node.run(args,
 * Role.ORDER, node -> { … parts … })}.
 */
public final class Node {
  private static final System.Logger LOG = System.getLogger(Node.class.getName());

  /** The maximum time for reporting why the node halts. */
  private static final Duration MAX_REPORT_TIME = Duration.ofSeconds(2);

  private static final Duration EARLIER_FAILURE_TIME = MAX_REPORT_TIME.multipliedBy(2);
  private static final Duration LISTENER_CHECK_INTERVAL = Duration.ofSeconds(5);

  private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofMinutes(1);

  /** A silent host delays the start by this time. */
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

  private final NodeArguments arguments;
  private volatile StoreConfig config;
  private boolean changedMembers;
  private final NodeListMonitor nodeList;
  private final NodeChangesPoller poller;
  private final List<Runnable> nodeListeners = new CopyOnWriteArrayList<>();
  private final Topology.Node self;
  private final Path directory;
  private final @Nullable ProcessCertificate certificate;
  private final PrometheusMeterRegistry metrics;
  private final long startedNanos = System.nanoTime();
  private final ShutdownSequence shutdown = new ShutdownSequence();
  private final CompletableFuture<Boolean> assembled = new CompletableFuture<>();
  private final NodeOutput output = NodeOutput.current();
  private final Assembly assembly;
  private final RequestLog requestLog;
  private @Nullable Understudy understudy;
  private volatile boolean listens;
  private volatile BooleanSupplier skipsClosing = () -> false;

  /** What a copy for a rehearsal does instead of halting; null in the real node. */
  private @Nullable Runnable endCopy;

  /** Creates the parts of a node and connects them. */
  @FunctionalInterface
  public interface Assembly {
    void assemble(Node node) throws Exception;
  }

  private Node(
      Assembly assembly,
      NodeArguments arguments,
      StoreConfig config,
      Topology.Node self,
      Path directory,
      @Nullable ProcessCertificate certificate,
      @Nullable FileTime lastChange) {
    this.assembly = assembly;
    this.arguments = arguments;
    this.config = config;
    this.self = self;
    this.directory = directory;
    this.certificate = certificate;
    this.metrics = ProcessMetrics.registry();
    this.requestLog = config.logs().requests() ? RequestLog.ofNode() : RequestLog.OFF;
    this.nodeList =
        new NodeListMonitor(arguments.data(), lastChange, arguments.config(), config, this::adopt);
    this.poller =
        new NodeChangesPoller(
            self.host(), arguments.data(), this::config, nodeList, this::newCaller);
  }

  /**
   * Starts a node. The node runs until the process receives a signal to stop. If the node cannot
   * start, the process exits with code 2 (wrong settings, or nodes of an old release), 6 (a port or
   * directory is in use) or 1 (any other reason). The last line on standard error gives the reason.
   */
  public static void run(String[] args, Role role, Assembly assembly) {
    TerminalWatch.start();
    Node node = null;
    try {
      node = create(NodeArguments.parse(args), role, assembly);
      SharedProcess.stopAtExit(node);
      if (SharedProcess.isFirst(node.name())) {
        CarrierRescue.start();
      }
      node.assemble();
      node.assembled.complete(true);
      if (SharedProcess.isFirst(node.name())) {
        ProcessMetrics.bindTo(node.metrics);
      }
      ProcessMetrics.bindCertificate(node.metrics, node.certificate);
      LOG.log(
          Level.INFO,
          "{0} started, pid {1}",
          node.name(),
          Long.toString(ProcessHandle.current().pid()));
    } catch (ConfigException e) {
      abortStart(node, ProcessExit.USAGE, e);
    } catch (StartRefusedException e) {
      abortStart(node, ProcessExit.IN_USE, e);
    } catch (Exception | Error e) {
      LOG.log(Level.ERROR, "the node cannot start", e);
      abortStart(node, ProcessExit.FAILED, e);
    }
  }

  /**
   * Prints why the start failed, and halts the process. The parts of the node are not closed,
   * because some of them may be incomplete.
   */
  static void abortStart(@Nullable Node node, int code, Throwable e) {
    ProcessExit.yieldToEarlierFailure(EARLIER_FAILURE_TIME);
    ProcessExit.print(ProcessExit.describe(e));
    if (node == null || node.shutdown.begin()) {
      Runtime.getRuntime().halt(code);
    }
  }

  private static Node create(NodeArguments arguments, Role role, Assembly assembly)
      throws IOException, InterruptedException {
    FileTime lastChange = NodeListMonitor.lastChange(arguments.data());
    RecordedSettings recorded = RecordedSettings.read(arguments.data());
    StoreConfig given = RememberedSettings.load(arguments.data(), arguments.config(), recorded);
    StoreConfig config = recorded == null ? given : recorded.withRecordedReplicas(given);
    Topology.Node self = config.node(arguments.node());
    if (self.role() != role) {
      throw new ConfigException(
          self.name()
              + " has the role "
              + self.role()
              + ", but this program runs "
              + role
              + " nodes");
    }
    InetAddress address = ListenerAddresses.resolve(self.host());
    ListenerAddresses.requireReachable(config, self, address);
    ListenerEncryption.require(config, self, address);
    NodeOutput.current().limit(config.logs());
    config.warnings().forEach(warning -> LOG.log(Level.WARNING, warning));
    Path directory = arguments.data().resolve(self.name());
    ProcessCertificate certificate =
        SharedProcess.isFirst(self.name())
            ? OwnCertificate.use(config, self.name())
            : OwnCertificate.read(config, self.name());
    if (arguments.joinsStore()) {
      refuseOlderNodes(config, self);
    }
    if (certificate != null) {
      certificate.watch(CERTIFICATE_CHECK_INTERVAL);
    }
    Node node = new Node(assembly, arguments, config, self, directory, certificate, lastChange);
    node.changedMembers = recorded != null && recorded.changedMembers();
    node.onStop("request log", node.requestLog);
    node.onStop("node list", node.nodeList);
    node.onStop("node changes", node.poller.start());
    if (role != Role.FRONTEND) {
      var _ = createPrivate(directory);
      // The directory is registered first and therefore released last, when no part uses its files
      // any more.
      node.onStop("directory", NodeDirectory.claim(directory, config.cluster(), self.name()));
    }
    node.understudy = node.onStop("understudy", new Understudy(node));
    return node;
  }

  /** A service is upgraded without a rolling restart, so each node makes the same check. */
  private static void refuseOlderNodes(StoreConfig config, Topology.Node self)
      throws InterruptedException {
    List<Topology.Node> others =
        config.nodes().stream().filter(node -> !node.equals(self)).toList();
    try (var caller = new SocketNodeCaller(RELEASE_TIMEOUT, OwnCertificate.context(self.name()))) {
      String obstacle = new ReleaseCheck(config, caller).obstacle(others, RELEASE_TIMEOUT);
      if (obstacle != null) {
        throw new ConfigException(
            "%s cannot join the store: %s. Its files are unchanged, so the old version can start it again. %s"
                .formatted(self.name(), obstacle, ReleaseCheck.STEPS));
      }
    }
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
    Node copy =
        new Node(
            assembly,
            own,
            settings,
            settings.node(name()),
            data.resolve(name()),
            certificate,
            null);
    copy.endCopy = end;
    copy.onStop("node list", copy.nodeList);
    copy.onStop("node changes", copy.poller.start());
    return copy;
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
      // An orderly stop would still sell to the clients that wait.
      output.adopt();
      ProcessExit.print(NodeChanges.LEFT_BEHIND);
      Runtime.getRuntime().halt(ProcessExit.USAGE);
    }
    config = changed;
    nodeListeners.forEach(Runnable::run);
    if (changed.topology().changes().removes(name())) {
      // The stop waits for requests, and this thread may be serving one.
      Thread.ofPlatform().name("removed").start(this::leave);
    }
  }

  private void leave() {
    String reason = name() + " was removed from the store";
    if (SharedProcess.isActive()) {
      LOG.log(Level.INFO, reason);
      leaveSharedProcess();
    } else {
      ProcessExit.print(reason);
      System.exit(0);
    }
  }

  private void leaveSharedProcess() {
    // The process goes on, so a stop during the start would leave the later parts running.
    var _ = assembled.join();
    SharedProcess.remove(this);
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
    if (endCopy == null && SharedProcess.isFirst(name())) {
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

  /**
   * Starts the listeners of this node. If a listener stops listening later, the node halts.
   *
   * @param status supplies the status of this node for responses to {@code /status} and {@code
   *     /health}
   * @throws StartRefusedException if a port is in use
   */
  public void serve(NodeRoutes routes, Supplier<NodeStatus> status) {
    if (self.role() == Role.FRONTEND) {
      // Hosts that a recovery has left behind must not sell, not even for a moment.
      poller.awaitFirstRound();
    } else if (understudy != null) {
      understudy.addTo(routes);
    }
    if (self.role() == Role.ORDER && endCopy == null) {
      new BackupMonitor(arguments.data()).addTo(routes, metrics);
    }
    // A copy notes its requests too, because the compilers must see the same code.
    routes.noteIn(
        understudy == null
            ? new RealRequests(self.role(), System::nanoTime)
            : understudy.realRequests());
    AtomicReference<Supplier<NodeStatus>> source = new AtomicReference<>(status);
    if (endCopy != null) {
      onStop(
          "routes",
          () -> {
            routes.forgetHandlers();
            source.set(null);
            metrics.clear();
          });
    }
    NodeServer server =
        NodeServer.start(config, self, routes, metrics, () -> requireNonNull(source.get()).get());
    onStop("server", server);
    listens = true;
    onStop(
        "port monitor",
        new PortMonitor(
            ListenerAddresses.of(config, self),
            LISTENER_CHECK_INTERVAL,
            address -> halt("nothing listens at " + address + " any more", null)));
  }

  /** Whether {@link #serve} has opened the ports. */
  public boolean listens() {
    return listens;
  }

  /**
   * Ends the process normally, because it has done its task and serves no requests. Never returns;
   * callers throw the result, so that the compiler knows this.
   */
  public IllegalStateException end() {
    System.exit(0);
    return new IllegalStateException("the process has ended");
  }

  /**
   * Makes the process end like a crash if the condition holds at the signal to stop. Closing files
   * that were replaced would damage those that have their paths now.
   */
  public void skipClosingIf(BooleanSupplier condition) {
    skipsClosing = condition;
  }

  void stopAtExit() {
    if (!skipsClosing.getAsBoolean() || !shutdown.begin()) {
      stop();
    }
  }

  /** Like {@link #halt}, but the other nodes of a shared process go on. */
  public void haltAlone(String reason) {
    if (!SharedProcess.isActive() || endCopy != null) {
      halt(reason, null);
      return;
    }
    ProcessExit.print(reason);
    // The stop interrupts the threads of this node, and so perhaps the caller.
    Thread.ofPlatform().name("halt").start(this::leaveSharedProcess);
  }

  void stop() {
    if (shutdown.begin()) {
      output.adopt();
      LOG.log(Level.INFO, "{0} stops", self.name());
      shutdown.closeAll();
    }
  }

  /**
   * Ends the process at once after a failure, as a crash would, so that the process acknowledges
   * nothing more. A restart after a crash always restores a correct state. A process that continued
   * after a failure could have an incorrect state. This method has no effect once the node has
   * begun to stop.
   *
   * @param what a description of the failure
   */
  public void halt(String what, @Nullable Throwable cause) {
    if (shutdown.hasBegun()) {
      return;
    }
    if (endCopy != null) {
      endCopy.run();
      return;
    }
    ProcessExit.yieldToEarlierFailure(EARLIER_FAILURE_TIME);
    output.adopt();
    // The node must also halt if its disk hangs, and the log of this node may be on the same disk.
    ProcessExit.runWithin(
        MAX_REPORT_TIME,
        () -> {
          LOG.log(Level.ERROR, what + ": the node halts", cause);
          ProcessExit.print(ProcessExit.describe(what, cause));
        });
    Runtime.getRuntime().halt(ProcessExit.FAILED);
  }
}
