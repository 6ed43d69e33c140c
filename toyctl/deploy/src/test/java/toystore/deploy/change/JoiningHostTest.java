package toystore.deploy.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.settings.NodeChanges;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/** Tests the plan for a host that replaces none. */
class JoiningHostTest {
  private static StoreConfig oneServer(String host) {
    return StoreConfig.load(null)
        .withNodes(
            List.of(
                new Node("catalog", Role.CATALOG, 1, host, 1),
                new Node("order-1", Role.ORDER, 1, host, 2),
                new Node("frontend", Role.FRONTEND, 1, host, 3)));
  }

  @Test
  @DisplayName("Each host gets a node of each kind on the usual ports, up to three catalogs")
  void hostsGetTheirNodes() {
    ReplacementPlan second = ReplacementPlan.joining(oneServer("one"), "two");
    ReplacementPlan third = ReplacementPlan.joining(second.result(), "three");

    assertThat(second.successors()).isEmpty();
    assertThat(third.newNodes())
        .containsExactly(
            new Node("order-3", Role.ORDER, 3, "three", 2),
            new Node("catalog-3", Role.CATALOG, 3, "three", 1),
            new Node("frontend-3", Role.FRONTEND, 3, "three", 3));
    assertThat(ReplacementPlan.joining(third.result(), "four").newNodes())
        .extracting(Node::name)
        .containsExactly("order-4", "frontend-4");
  }

  @Test
  @DisplayName("An addition that was interrupted after any node continues with the same nodes")
  void interruptedAdditionContinues() {
    StoreConfig config = ReplacementPlan.joining(oneServer("one"), "two").result();
    List<Node> planned = ReplacementPlan.joining(config, "three").newNodes();

    for (Node added : planned) {
      config = config.withChanges(NodeChanges.adding(added));
      assertThat(ReplacementPlan.joining(config, "three").newNodes()).isEqualTo(planned);
    }
  }

  @Test
  @DisplayName("The first host cannot join, and no host can join a store on the loopback address")
  void impossibleHostsAreRefused() {
    assertThatThrownBy(() -> ReplacementPlan.joining(oneServer("one"), "one"))
        .hasMessageContaining("belongs to the store already");
    assertThatThrownBy(() -> ReplacementPlan.joining(oneServer("127.0.0.1"), "two"))
        .hasMessageContaining("first move the nodes");
  }
}
