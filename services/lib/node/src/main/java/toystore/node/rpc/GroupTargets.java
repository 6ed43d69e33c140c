package toystore.node.rpc;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * The nodes of a group to which a {@link LeaderClient} can send calls. The list is taken from the
 * settings, and is built again when the settings change.
 *
 * @param config the settings from which these nodes were taken
 * @param all all these nodes, with the most likely leader first
 */
record GroupTargets(StoreConfig config, List<GroupTarget> all, Map<String, GroupTarget> byName) {
  GroupTargets {
    byName = Map.copyOf(byName);
  }

  /**
   * Creates the targets for these nodes.
   *
   * @param previous the targets for earlier settings, or null. A node whose address has not changed
   *     keeps its target object, because targets are compared by identity
   */
  static GroupTargets of(
      StoreConfig config, List<Topology.Node> nodes, @Nullable GroupTargets previous) {
    Map<String, GroupTarget> byName = new LinkedHashMap<>();
    for (Topology.Node node : nodes) {
      String url = config.url(node);
      GroupTarget known = previous == null ? null : previous.byName.get(node.name());
      byName.put(
          node.name(),
          known != null && known.url().equals(url) ? known : new GroupTarget(node.name(), url));
    }
    return new GroupTargets(config, List.copyOf(byName.values()), byName);
  }
}
