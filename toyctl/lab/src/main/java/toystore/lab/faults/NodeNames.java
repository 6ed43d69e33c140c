package toystore.lab.faults;

import java.util.List;

/** Formats a list of node names for use in a sentence. */
final class NodeNames {
  private NodeNames() {}

  /** Joins the names, for example as "a", "a and b", or "a, b and c". */
  static String inWords(List<String> names) {
    return switch (names.size()) {
      case 0 -> "nothing";
      case 1 -> names.getFirst();
      default -> String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    };
  }
}
