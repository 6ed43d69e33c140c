package toystore.sell.cli.productfile;

import static toystore.productfile.NameAppearance.spelled;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import toystore.internal.stored.catalog.SetupChange;
import toystore.productfile.BadRows;
import toystore.productfile.NameAppearance;
import toystore.productfile.ProductCsv;
import toystore.productfile.ProductCsv.Item;
import toystore.productfile.ProductWarnings;
import toystore.protocol.api.PoolUse;
import toystore.settings.ConfigException;

/**
 * Matches the names in a product file with the store's products. This keeps an import from adding a
 * product whose name looks like that of another product.
 */
public final class ImportedNames {
  public static final String STRAY =
      "a new name has a character that nobody sees, and every request must contain it";

  private ImportedNames() {}

  /**
   * Returns the file's content, in which each name that matches a stored product is spelled as in
   * the store.
   *
   * @param stored the names of all products of the store, including the retired ones
   * @throws ConfigException if names are ambiguous; the message lists their rows
   */
  static ProductCsv.Content resolve(
      String file, ProductCsv.Content content, Set<String> stored, ProductWarnings warnings) {
    Map<String, List<String>> byLook =
        stored.stream().collect(Collectors.groupingBy(NameAppearance::ignoringCase));
    BadRows bad = new BadRows(file);
    Map<String, Integer> lines = new HashMap<>();
    List<Item> items = new ArrayList<>();
    Map<String, Integer> lineOfName = new HashMap<>();
    for (Item item : content.items()) {
      int line = content.lines().getOrDefault(item.name(), 0);
      String written = item.name();
      ProductCsv.ShopRow row = content.shopRows().get(line);
      if (row != null && !row.plainName().equals(row.nameWithHandle())) {
        String withHandle = NameAppearance.ignoringCase(row.nameWithHandle());
        if (byLook.containsKey(withHandle)) {
          written = row.nameWithHandle();
        } else if (withHandle.equals(NameAppearance.ignoringCase(written))
            && byLook.containsKey(NameAppearance.ignoringCase(row.plainName()))) {
          bad.add(
              line,
              "several handles could mean the store's product '%s'; give the new product another title"
                  .formatted(row.plainName()));
        }
      }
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
      items.add(
          new Item(
              name,
              item.price(),
              item.quantity(),
              item.restock(),
              item.limit(),
              item.pool(),
              item.setup()));
      lineOfName.put(name, line);
    }
    bad.requireNone();
    Set<String> known = new HashSet<>(stored);
    known.addAll(lineOfName.keySet());
    Map<String, String> spellings = new HashMap<>();
    known.forEach(name -> spellings.put(NameAppearance.of(name), name));
    items.replaceAll(item ->
        withPools(
            item,
            name ->
                known.contains(name)
                    ? name
                    : spellings.getOrDefault(NameAppearance.of(name), name)));
    return new ProductCsv.Content(
        items, lineOfName, content.columns(), content.warnings(), content.shopRows());
  }

  private static Item withPools(Item item, UnaryOperator<String> spelling) {
    SetupChange setup = item.setup();
    if (setup == null || setup.uses() == null) {
      return item;
    }
    List<PoolUse> uses =
        setup.uses().stream()
            .map(use -> new PoolUse(spelling.apply(use.name()), use.quantity()))
            .toList();
    return item.withSetup(
        new SetupChange(
            uses,
            setup.opensAtMs(),
            setup.closesAtMs(),
            setup.queue(),
            setup.pace(),
            setup.description()));
  }
}
