package toystore.toyctl.cli;

import static toystore.config.NameAppearance.spelled;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import toystore.config.BadRows;
import toystore.config.ConfigException;
import toystore.config.NameAppearance;
import toystore.config.ProductCsv;
import toystore.config.ProductCsv.Item;
import toystore.config.ProductWarnings;

/** Decides which product each name of a file means, so that no new one looks like another. */
final class ImportedNames {
  static final String STRAY =
      "a new name has a character that nobody sees, and every request must contain it";

  private ImportedNames() {}

  /**
   * Returns the products of the file, with the store's spelling of the names that it has.
   *
   * @param stored the names of all products of the store, the retired ones included
   * @throws ConfigException with the rows whose names are in doubt
   */
  static List<Item> resolve(
      String file, ProductCsv.Content content, Set<String> stored, ProductWarnings warnings) {
    Map<String, List<String>> byLook =
        stored.stream().collect(Collectors.groupingBy(NameAppearance::ignoringCase));
    BadRows bad = new BadRows(file);
    Map<String, Integer> lines = new HashMap<>();
    List<Item> items = new ArrayList<>();
    for (Item item : content.items()) {
      String written = item.name();
      int line = content.lines().getOrDefault(written, 0);
      String look = NameAppearance.ignoringCase(written);
      List<String> meant =
          stored.contains(written) ? List.of(written) : byLook.getOrDefault(look, List.of());
      String name = meant.isEmpty() ? written : meant.getFirst();
      Integer earlier = lines.putIfAbsent(meant.isEmpty() ? look : name, line);
      if (meant.size() > 1) {
        bad.add(
            line,
            "'%s' looks like the products '%s' and '%s'; copy a name from an export"
                .formatted(spelled(written), spelled(name), spelled(meant.get(1))));
      } else if (!NameAppearance.of(name).equals(NameAppearance.of(written))) {
        bad.add(
            line,
            "the store has the product '%s', whose name differs from '%s' only in upper and lower case"
                .formatted(name, written));
      } else if (earlier != null) {
        bad.add(line, "'%s' looks like the name in line %s".formatted(spelled(written), earlier));
      } else if (!name.equals(written)) {
        warnings.add(
            "names that look the same mean the same product",
            spelled(written),
            "is read as '" + spelled(name) + "'");
      } else if (meant.isEmpty() && NameAppearance.hasStrayCharacter(name)) {
        warnings.add(STRAY, spelled(name));
      }
      items.add(new Item(name, item.price(), item.quantity(), item.restock(), item.limit()));
    }
    bad.requireNone();
    return items;
  }
}
