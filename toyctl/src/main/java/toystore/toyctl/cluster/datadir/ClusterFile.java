package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;
import toystore.runtime.notes.Rescues;
import toystore.settings.ConfigException;
import toystore.settings.EngineChange;
import toystore.settings.RecordedSettings;
import toystore.settings.RecordedZone;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The file {@code cluster.json} in a data directory. The file records the cluster (the name of the
 * store) to which the directory belongs, and the settings that cannot change after the first start
 * of the store.
 */
public final class ClusterFile {
  private ClusterFile() {}

  /**
   * Reads {@code cluster.json}, or returns null if the data directory does not contain this file.
   */
  public static @Nullable RecordedSettings read(Path data) {
    if (Files.exists(data) && !Files.isDirectory(data)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "data directory " + data,
          "the path is not a directory",
          "toyctl --data OTHER_DIRECTORY up");
    }
    try {
      return RecordedSettings.read(data);
    } catch (ConfigException | IOException e) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "data directory " + data,
          RecordedSettings.file(data)
              + " cannot be read: "
              + ErrorText.reason(e)
              + (e instanceof ConfigException
                  ? ". If it is damaged, move it aside; the next start writes it from the settings"
                  : ""),
          e instanceof ConfigException
              ? Rescues.moveAside(RecordedSettings.file(data))
              : "ls -l " + ShellWord.quoted(data),
          e);
    }
  }

  /**
   * Throws an exception if the data directory belongs to another cluster. Without this check, nodes
   * would open Raft logs of another cluster, and commands would stop processes of another store.
   */
  public static void check(Path data, StoreConfig config) {
    RecordedSettings found = read(data);
    if (found == null) {
      return;
    }
    if (!found.cluster().equals(config.cluster())) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "data directory " + data,
          "the directory belongs to the cluster '"
              + found.cluster()
              + "', not to '"
              + config.cluster()
              + "'",
          "toyctl --data OTHER_DIRECTORY up");
    }
    if (found.portBase() != config.portBase()) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "data directory " + data,
          "the store in this directory uses port base "
              + found.portBase()
              + ", not "
              + config.portBase(),
          "toyctl --data "
              + ShellWord.quoted(data)
              + " --port-base "
              + found.portBase()
              + " status");
    }
  }

  /**
   * Throws an exception if the settings list other replicas than those recorded in the data
   * directory. A group that started with other members could lose orders that the recorded members
   * have acknowledged.
   *
   * @param hasSettingsFile whether the user gave a settings file
   */
  public static void checkReplicas(Path data, StoreConfig config, boolean hasSettingsFile) {
    RecordedSettings found = read(data);
    if (found == null || found.nodes().isEmpty()) {
      checkMarkers(data, config, hasSettingsFile);
    }
    if (found == null) {
      return;
    }
    checkEngine(data, found.engine(), config.replication().engine());
    // Compare the number of catalog replicas. The recorded field catalogReplicas normally holds the
    // setting catalog.replicas. But an early version of toyctl, whose file has no list of nodes,
    // recorded the number of catalog nodes in that field. The two numbers can differ, because the
    // settings can list more catalog nodes than catalog.replicas requires. So for an early file,
    // count the catalog nodes in the settings too.
    boolean early = found.nodes().isEmpty();
    int present = early ? found.catalogReplicas() : count(found.nodes(), Role.CATALOG);
    int given = early ? count(config.nodes(), Role.CATALOG) : config.catalog().replicas();
    if (given != present && given != found.catalogReplicas()) {
      throw otherReplicas(
          data, "the catalog has " + replicas(present), replicas(given), "catalog.replicas");
    }
    if (!found.nodes().isEmpty()) {
      checkMembers(data, found, config);
    }
  }

  private static void checkMembers(Path data, RecordedSettings found, StoreConfig config) {
    for (Role role : List.of(Role.ORDER, Role.CATALOG)) {
      String recorded = members(found.nodes(), role);
      String wanted = members(config.nodes(), role);
      if (!recorded.equals(wanted)) {
        throw otherReplicas(data, "the store has the replicas " + recorded, wanted, "nodes");
      }
    }
  }

  /**
   * Throws an exception if {@code toyctl engine convert} was interrupted. In that state, some Raft
   * logs have been converted to the new engine and others have not.
   */
  public static void requireNoEngineChange(Path data) {
    Engine unfinished;
    try {
      unfinished = EngineChange.read(data);
    } catch (ConfigException | IOException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "data directory " + data,
          EngineChange.file(data) + " cannot be read: " + ErrorText.reason(e),
          "toyctl engine convert --help",
          e);
    }
    if (unfinished != null) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "data directory " + data,
          "the change of this store to the engine "
              + EngineChange.name(unfinished)
              + " was interrupted; complete it first",
          EngineChange.command(unfinished));
    }
  }

  /**
   * Throws an exception if the settings select a different engine than the recorded one, because
   * one engine cannot read the Raft log of another.
   */
  private static void checkEngine(Path data, Engine recorded, Engine given) {
    if (given != recorded) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "data directory " + data,
          "the engine of this store is "
              + EngineChange.name(recorded)
              + ", but the setting replication.engine is "
              + EngineChange.name(given)
              + "; remove this setting, or stop the store and move it to the other engine",
          EngineChange.command(given));
    }
  }

  /**
   * Compares the replicas in the settings with the {@link MembershipMarkers}, which show the
   * replicas that have run in this directory. This check is the fallback if {@code cluster.json} is
   * missing, or was written by an early version that did not record the nodes.
   *
   * @param hasSettingsFile whether the user gave a settings file. If so, the settings may also
   *     contain replicas without a marker, for example replicas of other hosts. If not, a replica
   *     without a marker probably never belonged to the store, and the check fails. Such replicas
   *     would start empty, and could outvote the replicas that have the orders.
   */
  private static void checkMarkers(Path data, StoreConfig config, boolean hasSettingsFile) {
    List<String> markers;
    try {
      markers = MembershipMarkers.names(data);
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "data directory " + data,
          MembershipMarkers.directory(data) + " cannot be read: " + ErrorText.reason(e),
          "toyctl --data OTHER_DIRECTORY up",
          e);
    }
    List<String> given = config.replicas().stream().map(Node::name).sorted().toList();
    if (!markers.isEmpty()
        && !(hasSettingsFile ? given.containsAll(markers) : given.equals(markers))) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "data directory " + data,
          "the store had the replicas "
              + String.join(", ", markers)
              + ", but the settings say "
              + String.join(", ", given)
              + "; start the store once with its settings file",
          "toyctl --config FILE up");
    }
  }

  private static ToyctlException otherReplicas(
      Path data, String recorded, String given, String setting) {
    return new ToyctlException(
        ExitCode.IN_USE,
        "data directory " + data,
        recorded
            + ", but the settings say "
            + given
            + "; settings cannot change the replicas after the first start, so remove the setting '"
            + setting
            + "'",
        "toyctl status");
  }

  /** The names and ids of the members of a group, sorted by id. */
  private static String members(List<Node> nodes, Role role) {
    return nodes.stream()
        .filter(node -> node.role() == role)
        .sorted(Comparator.comparingInt(Node::id))
        .map(node -> node.name() + " (id " + node.id() + ")")
        .collect(Collectors.joining(", "));
  }

  private static Set<String> names(List<Node> nodes) {
    return nodes.stream().map(Node::name).collect(Collectors.toSet());
  }

  private static int count(List<Node> nodes, Role role) {
    return (int) nodes.stream().filter(node -> node.role() == role).count();
  }

  private static String replicas(int count) {
    return count == 1 ? "1 replica" : count + " replicas";
  }

  /**
   * Returns the settings with the recorded port base, and with at least the recorded number of
   * front ends.
   */
  public static StoreConfig adopt(RecordedSettings recorded, StoreConfig config) {
    StoreConfig moved = config.withPortBase(recorded.portBase());
    return recorded.frontends() > moved.frontends()
        ? moved.withFrontends(recorded.frontends())
        : moved;
  }

  /**
   * Records the settings in {@code cluster.json} unless the file already contains them. Fails if
   * another command has added or removed a replica since these settings were read.
   */
  public static void claim(Path data, StoreConfig config) throws IOException {
    RecordedSettings found = read(data);
    RecordedSettings settings = RecordedSettings.of(config);
    if (found != null && found.changedMembers()) {
      checkMembers(data, found, config);
      settings = settings.withChangedMembers();
    }
    if (found == null) {
      RecordedZone.record(data, config);
    }
    // The test for null only saves time: it spares a new store the call of equals. The generated
    // equals of a record is slow on its first call.
    if (found == null || !settings.equals(found)) {
      DurableFiles.replaceShared(RecordedSettings.file(data), Json.toJson(settings));
    }
    settings.changes().recordIn(data);
  }

  /**
   * Records that one node was added or removed. The caller must hold the lock of the data
   * directory.
   *
   * @param config the settings with the new list of nodes
   * @param changed the name of the added or removed node
   * @throws ToyctlException if the settings also add or remove any other node, compared with the
   *     recorded nodes
   */
  public static void recordMembers(Path data, StoreConfig config, String changed)
      throws IOException {
    RecordedSettings found = read(data);
    if (found != null && !found.nodes().isEmpty()) {
      Set<String> before = names(found.nodes());
      Set<String> after = names(config.nodes());
      List<String> others =
          Stream.concat(before.stream(), after.stream())
              .filter(
                  name -> !name.equals(changed) && before.contains(name) != after.contains(name))
              .toList();
      if (!others.isEmpty()) {
        throw new ToyctlException(
            ExitCode.IN_USE,
            "data directory " + data,
            "the settings and this directory disagree about "
                + String.join(", ", others)
                + "; the settings file is outdated, or another command changes the replicas now",
            "toyctl member list");
      }
    }
    DurableFiles.replaceShared(
        RecordedSettings.file(data), Json.toJson(RecordedSettings.of(config).withChangedMembers()));
  }
}
