package toystore.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.PeriodicTask;
import toystore.settings.ConfigException;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Notices when {@code toyctl member} has added nodes to the store or removed some, so that this
 * node can reach the new nodes without a restart. That command records its changes in {@code
 * cluster.json} or in the file of the {@link NodeChanges}, and this class watches both files. Only
 * the list of nodes is updated. All other settings, and the addresses of nodes that are already in
 * the list, stay the same until the next start.
 */
final class NodeListMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(NodeListMonitor.class.getName());
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final Path data;
  private final @Nullable Path settings;
  private final Consumer<StoreConfig> onChange;
  private final PeriodicTask timer = PeriodicTask.interruptible("node-list");
  private StoreConfig config;
  private @Nullable FileTime seen;

  /**
   * Starts a thread that reads {@code cluster.json} whenever this file has changed.
   *
   * @param data the directory that contains the file
   * @param seen the result of {@link #lastChange} from just before this node read its settings
   * @param settings the settings file of this node, or null
   * @param config the present settings of this node
   * @param onChange receives the settings with the new list of nodes
   */
  NodeListMonitor(
      Path data,
      @Nullable FileTime seen,
      @Nullable Path settings,
      StoreConfig config,
      Consumer<StoreConfig> onChange) {
    this.data = data;
    this.seen = seen;
    this.settings = settings;
    this.config = config;
    this.onChange = onChange;
    // Use a platform thread, because each sleep of a virtual thread would wake several other
    // threads.
    timer.start(Thread.ofPlatform(), INTERVAL, this::check);
  }

  /**
   * Returns the modification time of {@code cluster.json}. Returns null if the file does not exist
   * because toyctl did not start the node.
   */
  static @Nullable FileTime lastChange(Path data) throws IOException {
    try {
      return Files.getLastModifiedTime(RecordedSettings.file(data));
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /**
   * Records added and removed nodes in the data directory, where the other nodes of this host find
   * them. Also applies these changes to the settings of this node.
   *
   * @throws ConfigException if the changes contradict the known list of nodes; then nothing changes
   */
  synchronized void learn(NodeChanges changes) throws IOException {
    NodeChanges all = NodeChanges.read(data).and(changes);
    if (config.topology().changes().includes(all)) {
      config.topology().changes().recordIn(data);
    } else {
      StoreConfig changed = config.withChanges(all);
      changed.topology().changes().recordIn(data);
      use(changed);
    }
  }

  private synchronized void check() throws IOException {
    if (Files.exists(NodeChanges.file(data))) {
      learn(NodeChanges.NONE);
    }
    FileTime changed = lastChange(data);
    if (changed == null || changed.equals(seen)) {
      return;
    }
    RecordedSettings recorded = RecordedSettings.read(data);
    if (recorded != null) {
      adopt(recorded.withRecordedReplicas(StoreConfig.load(settings, recorded)).nodes());
    }
    seen = changed;
  }

  private void adopt(List<Topology.Node> recorded) {
    List<Topology.Node> nodes = new ArrayList<>();
    for (Topology.Node node : recorded) {
      nodes.add(
          config.nodes().stream()
              .filter(known -> known.name().equals(node.name()))
              .findFirst()
              .orElse(node));
    }
    if (!nodes.equals(config.nodes())) {
      use(config.withNodes(nodes));
    }
  }

  private void use(StoreConfig changed) {
    config = changed;
    LOG.log(
        Level.INFO,
        "the nodes of the store are now {0}",
        String.join(", ", config.nodes().stream().map(Topology.Node::name).toList()));
    onChange.accept(config);
  }

  @Override
  public void close() {
    timer.close();
  }
}
