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
 * What a replica tells about the group to which it belongs. It answers without a leader, because
 * replicas of two histories never have the same one.
 *
 * @param members the members that the settings of the replica name, sorted
 * @param group the id of the group; until the founding is agreed, the id that the replica supports
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberGroup(
    String node, String cluster, List<String> members, Founding founding, UUID group) {
  public static MemberGroup of(StoreConfig config, Node node, Founding founding, UUID group) {
    List<String> members = config.nodes(node.role()).stream().map(Node::name).sorted().toList();
    return new MemberGroup(node.name(), config.cluster(), members, founding, group);
  }

  /** Returns this answer, unless another node than the one that was asked has given it. */
  public MemberGroup requireFrom(StoreConfig config, Node asked) throws IOException {
    if (!node.equals(asked.name()) || !cluster.equals(config.cluster())) {
      throw new IOException(
          "the node at " + config.url(asked) + " is not " + asked.name() + " of this store");
    }
    return this;
  }

  /** The id that releases before 1.5.0 give a group. */
  public static UUID derivedId(StoreConfig config, Role role) {
    StringBuilder name =
        new StringBuilder(config.cluster())
            .append('/')
            .append(role.name().toLowerCase(Locale.ROOT));
    config.topology().changes().lost().forEach(lost -> name.append('/').append(lost));
    return UUID.nameUUIDFromBytes(name.toString().getBytes(UTF_8));
  }

  /** Whether both replicas are in one group, or will be without an operator. */
  public boolean fits(MemberGroup other) {
    if (founding.agreed()) {
      return other.founding.agreed() ? group.equals(other.group) : other.fits(this);
    }
    return other.founding.agreed()
        ? founding.leadsTo(other.founding)
        : founding.moment().equals(other.founding.moment());
  }
}
