package toystore.toyctl.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.runtime.cluster.MemberGroup;
import toystore.settings.Founding;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

class HistoriesTest {
  private static final StoreConfig CONFIG = StoreConfig.load(null);

  /** "A 7" is in group 7, which began with restore point A. "A" was restored, and has no group. */
  private static Map<Node, MemberGroup> replicas(String... conditions) {
    Map<Node, MemberGroup> groups = new LinkedHashMap<>();
    for (int i = 0; i < conditions.length; i++) {
      String[] words = conditions[i].split(" ", -1);
      String moment = words[0].equals("new") ? "" : words[0];
      UUID id = new UUID(words.length == 2 ? Long.parseLong(words[1]) << 32 : i, 0);
      Node node = CONFIG.node("order-" + (i + 1));
      if (!moment.equals("down")) {
        Founding founding = new Founding(moment, id, words.length == 2 ? List.of(id) : List.of());
        groups.put(node, MemberGroup.of(CONFIG, node, founding, id));
      }
    }
    return groups;
  }

  @ParameterizedTest(name = "{0}; {1}; {2}")
  @DisplayName("A replica that can never join the others by itself is named, with a way out")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          A 1   | A 1   | new 2 | order-3 cannot take part | On 127.0.0.1, run 'toyctl heal order-3'
          A 2   | A 1   | A 1   | has missed               | On 127.0.0.1, run 'toyctl heal order-1'
          new 1 | A     | new 1 | restore it on the other  | On 127.0.0.1, run 'toyctl heal order-2'
          A 1   | down  | new 2 | none has a majority      | order-3 has the history 00000002
          A     | B     | new   | order-2 was restored with B | restore each host to the same restore point
          """)
  void names(String one, String two, String three, String why, String wayOut) {
    assertThat(new Histories(CONFIG, replicas(one, two, three)).warnings())
        .singleElement()
        .asString()
        .contains(why, wayOut);
  }

  @ParameterizedTest(name = "{0}; {1}; {2}")
  @DisplayName("Replicas that are about to begin or to join their group are not named")
  @CsvSource({"A 1, A 1, A 1", "A 1, A 1, A", "A, A, A 1", "A 1, new, A 1", "new, new, down"})
  void namesNobody(String one, String two, String three) {
    assertThat(new Histories(CONFIG, replicas(one, two, three)).warnings()).isEmpty();
  }

  @Test
  @DisplayName(
      "The advice says that the only catalog has missed the restore too, also to the same point")
  void onlyCatalog() {
    Map<Node, MemberGroup> groups = replicas("A 1", "A 1", "A 2");
    MemberGroup old = groups.get(CONFIG.node("order-3"));
    groups.put(CONFIG.node("catalog"), old);
    assertThat(new Histories(CONFIG, groups).warnings().getFirst())
        .as("beside replicas of the store")
        .doesNotContain("catalog");

    for (String name : List.of("order-1", "order-2")) {
      Node node = CONFIG.node(name);
      groups.put(new Node(name, node.role(), node.id(), "elsewhere", 0), groups.remove(node));
    }

    assertThat(new Histories(CONFIG, groups).warnings())
        .singleElement()
        .asString()
        .containsSubsequence("the data of catalog", "Close your shop", "toyctl heal order-3");
  }

  @Test
  @DisplayName("Restored order replicas that wait for the only catalog name its host")
  void waitForTheOnlyCatalog() {
    Map<Node, MemberGroup> groups = replicas("A", "A", "down");
    Node catalog = CONFIG.node("catalog");
    groups.put(catalog, replicas("A 1").get(CONFIG.node("order-1")));
    assertThat(new Histories(CONFIG, groups).warnings()).isEmpty();

    groups.put(catalog, replicas("new 1").get(CONFIG.node("order-1")));

    assertThat(new Histories(CONFIG, groups).warnings())
        .singleElement()
        .asString()
        .contains("wait for the only catalog", "Stop the nodes on 127.0.0.1");
  }

  @Test
  @DisplayName("A host whose history has other nodes gets the present ones before its heal")
  void otherNodes() {
    Map<Node, MemberGroup> groups = replicas("A 1", "A 1");
    List<String> members = List.of("order-3", "order-4", "order-5");
    groups.put(
        CONFIG.node("order-3"),
        new MemberGroup("order-3", CONFIG.cluster(), members, Founding.UNKNOWN, new UUID(2, 0)));

    assertThat(new Histories(CONFIG, groups).warnings())
        .singleElement()
        .asString()
        .containsSubsequence("'toyctl config pack ", "'toyctl heal order-3 && toyctl up'");
  }
}
