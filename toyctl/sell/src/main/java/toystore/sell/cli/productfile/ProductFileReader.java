package toystore.sell.cli.productfile;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import toystore.internal.stored.catalog.CatalogSize;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.text.ProductName;
import toystore.productfile.BadRows;
import toystore.productfile.ProductCsv;
import toystore.productfile.ProductWarnings;
import toystore.settings.ConfigException;
import toystore.toyctl.cli.context.ColumnsOption;
import toystore.toyctl.cli.context.CommandOutput;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** Reads the product file of {@code up} or {@code product import}. */
public final class ProductFileReader {
  /**
   * The largest quantity that an imported row may have. It is higher than the largest quantity that
   * one change can add. Repeated restocks can raise a product's stock above that limit, and an
   * export of such a product must still be importable. The import adds such a quantity with several
   * changes in one request.
   */
  private static final long MAX_IMPORTED = 100 * ProductCsv.MAX_QUANTITY;

  private final ColumnsOption columns;
  private final ProductCsv.Store store;

  public ProductFileReader(ColumnsOption columns, ProductCsv.Store store) {
    this.store = store;
    this.columns = columns;
  }

  /**
   * Reads and checks the file from which {@code toyctl up} takes the first products of a store.
   *
   * @param shownZone the zone in which warnings show times
   */
  public List<ProductCsv.Item> firstProducts(Path file, ZoneId shownZone, CommandOutput output) {
    try {
      ProductCsv.Content content = read(file, ProductCsv.MAX_QUANTITY, output);
      if (store.ignoresFile() && !content.items().isEmpty()) {
        // The store already exists and ignores the file, so skip the checks for a new store. They
        // could fail wrongly: the file may refer to the store's pools, and the store may already
        // have products with the file's names.
        return content.items();
      }
      ProductWarnings warnings = new ProductWarnings(ImportPlan.MOST_NAMED);
      content = ImportedNames.resolve(file.toString(), content, Set.of(), warnings);
      warnings.lines().forEach(output::warn);
      List<ProductCsv.Item> items = requireRoom(file, content.firstProducts(file.toString()));
      requireSafe(file, items, content.lines());
      Unbuyable.inNewStore(items, shownZone).forEach(output::warn);
      return items;
    } catch (ConfigException e) {
      throw invalid("invalid catalog", "toyctl up --catalog OTHER_FILE", e);
    }
  }

  /**
   * Refuses a new store's file if its sale setup has any of the {@link SetupRisks}. {@code toyctl
   * up} has no option that accepts a risk. A seller who wants to accept one must start an empty
   * store and import the file.
   */
  private static void requireSafe(
      Path file, List<ProductCsv.Item> items, Map<String, Integer> lines) {
    SetupRisks risks = StoredProduct.risks(items.stream().map(StoredProduct::unsold).toList());
    BadRows bad = new BadRows(file.toString());
    for (ProductCsv.Item item : items) {
      for (SetupRisks.Risk risk : risks.of(item.name())) {
        bad.add(
            lines.getOrDefault(item.name(), 1),
            risk.message()
                + (risk.acceptable()
                    ? "; correct the file, or else start with --empty and import it with --allow-oversell"
                    : ""));
      }
    }
    bad.requireNone();
  }

  private static List<ProductCsv.Item> requireRoom(Path file, List<ProductCsv.Item> items) {
    long bytes =
        items.stream()
            .mapToLong(item -> CatalogSize.of(item.name(), item.pool(), item.setup()))
            .sum();
    if (bytes > CatalogSize.MAX_BYTES) {
      throw new ConfigException(file + ": " + CatalogSize.refusal(bytes));
    }
    return items;
  }

  ProductCsv.Content imported(Path file, CommandOutput output) {
    try {
      return read(file, MAX_IMPORTED, output);
    } catch (ConfigException e) {
      throw invalid("nothing was imported", "toyctl product import --help", e);
    }
  }

  private ProductCsv.Content read(Path file, long maxQuantity, CommandOutput output) {
    ProductCsv.Content content = ProductCsv.read(file, titles(), maxQuantity, store);
    content.warnings().forEach(warning -> output.warn(TextTable.printable(warning)));
    return content;
  }

  private Map<String, String> titles() {
    Map<String, String> titles = new HashMap<>();
    for (String entry : columns.entries()) {
      String[] parts = entry.split("=", 2);
      String column = unquoted(parts[0]).toLowerCase(Locale.ROOT);
      int index = ProductCsv.COLUMNS.indexOf(column);
      // Each entry of the option --columns has the form COLUMN=TITLE. An empty TITLE means that the
      // import ignores this column of the file. That is allowed for any column except the three
      // required ones: name, price and quantity.
      if (parts.length < 2 || (parts[1].isBlank() ? index >= 0 && index < 3 : index < 0)) {
        throw wrong(
            entry, "is not like price=Cost, for one of " + String.join(", ", ProductCsv.COLUMNS));
      }
      String title = unquoted(parts[1]);
      boolean isTaken =
          !title.isEmpty()
              && titles.values().stream()
                  .map(ProductName::ignoringCase)
                  .anyMatch(ProductName.ignoringCase(title)::equals);
      if (titles.put(column, title) != null || isTaken) {
        throw wrong(entry, "names a column a second time");
      }
    }
    return titles;
  }

  private static String unquoted(String text) {
    return text.strip().replaceFirst("^\"(.*)\"$", "$1");
  }

  private static ToyctlException wrong(String entry, String why) {
    return new ToyctlException(
        ExitCode.USAGE, "--columns", "'" + entry + "' " + why, "toyctl product import --help");
  }

  /**
   * Creates the error for an invalid file. If there are several bad rows, each gets its own line in
   * the message.
   */
  static ToyctlException invalid(String what, String remedy, ConfigException e) {
    List<String> rows = String.valueOf(e.getMessage()).lines().map(TextTable::printable).toList();
    String why = (rows.size() > 1 ? "the file has bad rows\n  " : "") + String.join("\n  ", rows);
    return new ToyctlException(ExitCode.USAGE, what, why, remedy, e);
  }
}
