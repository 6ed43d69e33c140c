package toystore.runtime.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import toystore.settings.Founding;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * A replica's report of the Raft group to which it belongs. Comparing these reports reveals
 * replicas that belong to different histories of the store, for example after only some replicas
 * were restored. A replica sends this report even while it has no leader. That is necessary because
 * replicas of different histories can never agree on a leader.
 *
 * @param members the sorted names of the group's members, according to the replica's settings
 * @param founding how the history of the replica began: as a new store or from a restore point
 * @param group the id of the group. The members agree on a random id at their first start. Until
 *     then, this is the proposed id that the replica supports
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberGroup(
    String node, String cluster, List<String> members, Founding founding, UUID group) {
  public static MemberGroup of(StoreConfig config, Node node, Founding founding, UUID group) {
    List<String> members = config.nodes(node.role()).stream().map(Node::name).sorted().toList();
    return new MemberGroup(node.name(), config.cluster(), members, founding, group);
  }

  /**
   * Returns this report after checking that it came from the node that was asked.
   *
   * @throws IOException if the report came from another node or from another store
   */
  public MemberGroup requireFrom(StoreConfig config, Node asked) throws IOException {
    if (!node.equals(asked.name()) || !cluster.equals(config.cluster())) {
      throw new IOException(
          "the node at " + config.url(asked) + " is not " + asked.name() + " of this store");
    }
    return this;
  }

  /**
   * Returns the id that releases before 1.5.0 give a group. That id is derived from the settings
   * instead of being random.
   */
  public static UUID derivedId(StoreConfig config, Role role) {
    StringBuilder name =
        new StringBuilder(config.cluster())
            .append('/')
            .append(role.name().toLowerCase(Locale.ROOT));
    config.topology().changes().lost().forEach(lost -> name.append('/').append(lost));
    return UUID.nameUUIDFromBytes(name.toString().getBytes(UTF_8));
  }

  /**
   * Returns whether both replicas belong to the same group, or will end up in the same group
   * without any action by an operator.
   */
  public boolean isCompatibleWith(MemberGroup other) {
    if (founding.agreed()) {
      return other.founding.agreed() ? group.equals(other.group) : other.isCompatibleWith(this);
    }
    return other.founding.agreed()
        ? founding.isPrefixOf(other.founding)
        : founding.moment().equals(other.founding.moment());
  }
}
