package toystore.tests.system.releases;

import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Describes JSON as facts about a store. A fact begins with the path of a field. */
final class JsonFacts {
  private JsonFacts() {}

  /** Adds the value of each field. */
  static void values(String path, JsonNode node, Set<String> facts) {
    if (node.isValueNode()) {
      facts.add(path + " = " + node);
    }
    node.forEachEntry((name, value) -> values(path + "." + name, value, facts));
    for (int i = 0; node.has(i); i++) {
      values(path + "[" + i + "]", node.get(i), facts);
    }
  }
}
