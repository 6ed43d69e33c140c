package toystore.node;

import static toystore.node.Node.LOG;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import toystore.db.log.threads.PeriodicTask;
import toystore.db.log.tls.ProcessCertificate;
import toystore.internal.codec.Json;
import toystore.node.access.ListenerEncryption;
import toystore.node.failure.StartRefusedException;
import toystore.node.http.ListenerAddresses;
import toystore.runtime.call.OwnCertificate;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.ReleaseCheck;
import toystore.settings.ConfigException;
import toystore.settings.RecordedSettings;
import toystore.settings.RememberedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Starts the process of a node: reads the settings, checks them, and assembles the parts. A main
 * method calls {@code NodeStart.run(args, Role.ORDER, node -> { … parts … })}.
 */
public final class NodeStart {
  private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofMinutes(1);

  /**
   * How long a starting node waits for the other nodes to report which release of the store they
   * run. A host that does not answer delays the start by this time.
   */
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

  private NodeStart() {}

  /**
   * Starts a node. The node runs until the process receives a signal to stop. If the node cannot
   * start, the process exits with code 2 (wrong settings, or nodes of an old release), 6 (a port or
   * directory is in use) or 1 (any other reason). The last line on standard error gives the reason.
   */
  public static void run(String[] args, Role role, Node.Assembly assembly) {
    TerminalWatch.start();
    // A few periodic tasks begin before the node exists. Until then, a fatal error in such a task
    // aborts the start.
    PeriodicTask.haltWith((_, e) -> NodeEnding.abortStart(null, ProcessExit.FAILED, e));
    Node node = null;
    try {
      // Initialise Json before the first virtual thread starts. Its initialiser loads hundreds of
      // classes, and virtual threads that waited for it could block all carriers (see
      // CarrierRescue).
      var _ = Json.mapper();
      node = create(NodeArguments.parse(args), role, assembly);
      SharedProcess.stopAtExit(node.ending());
      if (SharedProcess.isFirst(node.name())) {
        CarrierRescue.start();
      }
      node.assemble();
      node.ending().assembled();
      if (SharedProcess.isFirst(node.name())) {
        ProcessMetrics.bindTo(node.metrics());
      }
      ProcessMetrics.bindCertificate(node.metrics(), node.certificate());
      LOG.log(
          Level.INFO,
          "{0} started, pid {1}",
          node.name(),
          Long.toString(ProcessHandle.current().pid()));
    } catch (ConfigException e) {
      NodeEnding.abortStart(node, ProcessExit.USAGE, e);
    } catch (StartRefusedException e) {
      NodeEnding.abortStart(node, ProcessExit.IN_USE, e);
    } catch (Exception | Error e) {
      LOG.log(Level.ERROR, "the node cannot start", e);
      NodeEnding.abortStart(node, ProcessExit.FAILED, e);
    }
  }

  private static Node create(NodeArguments arguments, Role role, Node.Assembly assembly)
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
    Node node = new Node(assembly, arguments, config, certificate, lastChange, null);
    node.open(recorded != null && recorded.changedMembers());
    return node;
  }

  /**
   * Refuses the start if another node runs an older release that could not read the messages of
   * this node. A rolling restart by toyctl makes the same check. But a store that runs as a system
   * service is upgraded without a rolling restart, so each node checks too.
   */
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
}
