package toystore.productfile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * WooCommerce's product file. A row of the type "variable" or "grouped" is not sold itself, and is
 * only the parent of other rows. A variation refers to its parent by the parent's SKU, or by {@code
 * id:} followed by the parent's ID.
 */
final class WooCommerceExport extends ShopExport {
  private static final String TYPE = "Type";
  private static final String NAME = "Name";
  private static final String PRICE = "Regular price";
  private static final String SALE_PRICE = "Sale price";
  private static final String BACK_ORDERS = "Backorders allowed?";
  private static final String SINGLY = "Sold individually?";
  private static final String PARENT = "Parent";
  private static final String VARIABLE = "variable";
  private static final String VARIATION = "variation";

  static final List<String> HEADER = List.of(TYPE, NAME, PRICE);

  /**
   * Matches the titles of the columns that WooCommerce appends only if a product needs them. It
   * also matches an empty title, because a spreadsheet may append columns without a title.
   */
  private static final Pattern ADDED_COLUMN =
      Pattern.compile("(?is)((attribute|download)\\h+[0-9]|meta:).*|");

  /**
   * The variable products, keyed by each text by which a variation can refer to them ({@link
   * #references}).
   */
  private final Map<String, Parent> parents = new HashMap<>();

  /** The references to parents that occur in the column {@code Parent} of any variation. */
  private final Set<String> usedReferences = new HashSet<>();

  /** The number of cells of each row, by its line. */
  private final NavigableMap<Integer, Integer> widths = new TreeMap<>();

  /**
   * The minimum number of cells of a row: the width of the header without the {@link #ADDED_COLUMN}
   * columns at its end.
   */
  private final int leastWidth;

  /**
   * A variable product, which is the parent of variations.
   *
   * @param limitsStock whether it has a stock figure and allows no backorders. Its variations
   *     without a figure of their own then share that stock
   * @param isSingle whether the shop allows only one unit in each order
   */
  private record Parent(
      String name, boolean isPublished, boolean limitsStock, boolean isSingle, boolean isHidden) {}

  WooCommerceExport(CsvTable table) {
    super(table);
    int width = table.header().size();
    while (ADDED_COLUMN.matcher(CsvTable.cell(table.header(), width - 1)).matches()) {
      width--;
    }
    leastWidth = width;
  }

  @Override
  String system() {
    return "WooCommerce";
  }

  @Override
  Map<String, String> titles() {
    String restock = title("restock", BACK_ORDERS);
    return Map.of(
        "name", NAME, "price", PRICE, "quantity", title("Stock", "quantity"), "restock", restock);
  }

  @Override
  @Nullable String whyNoStock() {
    return has(title("Stock", "quantity"))
        ? null
        : "this export of WooCommerce has no column Stock; export all columns, or add a column quantity";
  }

  @Override
  void learn(List<String> row, int line) {
    widths.put(line, row.size());
    if (hasType(row, VARIATION)) {
      usedReferences.add(cell(row, PARENT));
    } else if (hasType(row, VARIABLE)) {
      boolean limitsStock = !stock(row).isEmpty() && !isYes(backOrders(row));
      Parent parent =
          new Parent(
              text(row, NAME),
              isPublished(row),
              limitsStock,
              isYes(cell(row, SINGLY)),
              isHidden(row));
      references(row).forEach(reference -> parents.put(reference, parent));
    }
  }

  private List<String> references(List<String> row) {
    // A spreadsheet may have turned the ID 12 into 12.00, while a variation still refers to it as
    // id:12.
    String id = "id:" + cell(row, "ID").replaceFirst("[.,]0{1,2}$", "");
    return cell(row, "SKU").isEmpty() ? List.of(id) : List.of(id, cell(row, "SKU"));
  }

  /**
   * Returns whether WooCommerce itself can have written this row with fewer cells than the header.
   *
   * <p>WooCommerce exports in batches of 50 rows, and appends further columns when a batch needs
   * them. It writes the header last, with all columns, so the rows of early batches can be shorter
   * than the header. In an intact file, therefore, no row is shorter than the row above it, each
   * short row has a neighbour of the same width, and the last row is as wide as the header. A file
   * that is cut off, or a row that has lost or gained a separator, breaks these rules.
   */
  @Override
  boolean explainsShortRow(int line) {
    int width = widths.getOrDefault(line, 0);
    Map.Entry<Integer, Integer> above = widths.lowerEntry(line);
    Map.Entry<Integer, Integer> below = widths.higherEntry(line);
    int before = above == null ? 0 : above.getValue();
    return width >= leastWidth
        && below != null
        && (before == width || (before < width && below.getValue() == width));
  }

  @Override
  String backOrders(List<String> row) {
    return cell(row, BACK_ORDERS);
  }

  @Override
  Supply supply(List<String> row) {
    if (hasType(row, "external")) {
      return Supply.EXTERNAL;
    }
    // If a variation has no stock of its own, its stock cell is "parent" or empty.
    boolean namesParent = stock(row).equalsIgnoreCase("parent");
    if (!stock(row).isEmpty() && !namesParent) {
      return Supply.COUNTED;
    }
    Parent parent = parent(row);
    if (hasType(row, VARIATION) && (parent == null || parent.limitsStock())) {
      return Supply.SHARED;
    }
    String status = cell(row, "In stock?");
    if (status.isEmpty()) {
      return namesParent ? Supply.SHARED : Supply.COUNTED;
    }
    return isYes(status) ? Supply.UNTRACKED : Supply.SOLD_OUT;
  }

  private String stock(List<String> row) {
    return cell(row, "Stock", "quantity");
  }

  private boolean hasType(List<String> row, String type) {
    return cell(row, TYPE).toLowerCase(Locale.ROOT).contains(type);
  }

  /**
   * Returns the parent of a variation, or null for any other row or if the file lacks the parent.
   * The members of a grouped product are sold independently, so their parent is ignored.
   */
  private @Nullable Parent parent(List<String> row) {
    return hasType(row, VARIATION) ? parents.get(cell(row, PARENT)) : null;
  }

  /**
   * Returns whether the row is published. The column {@code Published} has 0 for a private product
   * or a disabled variation, and -1 for a draft.
   */
  private boolean isPublished(List<String> row) {
    return isYesOrEmpty(cell(row, "Published"));
  }

  @Override
  boolean isHidden(List<String> row) {
    Parent parent = parent(row);
    return parent == null
        ? cell(row, "Visibility in catalog").equalsIgnoreCase("hidden")
        : parent.isHidden();
  }

  /**
   * Returns a text cell without the export's escapes. WordPress stores an ampersand as an HTML
   * entity, and the export puts a backslash before a comma in a value.
   */
  private String text(List<String> row, String title) {
    return cell(row, title).replace("&amp;", "&").replace("\\,", ",");
  }

  @Override
  @Nullable Offer offer(List<String> row) {
    if (hasType(row, VARIABLE) || hasType(row, "grouped")) {
      if (hasType(row, VARIABLE)
          && has(PARENT)
          && references(row).stream().noneMatch(usedReferences::contains)) {
        warnings.add("left out, because the file has none of their variations", text(row, NAME));
      }
      return null;
    }
    Parent parent = parent(row);
    String name =
        hasType(row, VARIATION)
            ? variationName(row, parent == null ? "" : parent.name())
            : text(row, NAME);
    boolean isPublished = isPublished(row) && (parent == null || parent.isPublished());
    return new Offer(name, cell(row, hasLastingSale(row) ? SALE_PRICE : PRICE), isPublished);
  }

  @Override
  void warnOfDifferences(List<String> row, String name, boolean ownPrice) {
    Parent parent = parent(row);
    boolean isSingle = isYes(cell(row, SINGLY)) || (parent != null && parent.isSingle());
    // WooCommerce limits the units in each order, but the store can only limit the units of each
    // customer. So this setting is not imported.
    if (isSingle && cell(row, "limit").isEmpty()) {
      warnings.add(
          "WooCommerce's limit of one for each order is not read;"
              + " for one for each customer, use 'toyctl product set NAME --limit 1'",
          name);
    }
    if (!ownPrice && !cell(row, SALE_PRICE).isEmpty()) {
      warnings.add(
          hasLastingSale(row)
              ? "the sale price is read instead of the regular price"
              : "a sale price with dates is not read",
          name);
    }
  }

  /**
   * Returns the name of a variation, including its options, such as its size. WooCommerce puts the
   * options into the names of only some variations, so this method appends them if they are
   * missing.
   */
  private String variationName(List<String> row, String parent) {
    String name = cell(row, NAME).isEmpty() ? parent : text(row, NAME);
    List<String> options = new ArrayList<>();
    for (int i = 1; has("Attribute " + i + " value(s)"); i++) {
      options.add(text(row, "Attribute " + i + " value(s)"));
    }
    options.removeIf(String::isEmpty);
    boolean isComplete =
        !name.equals(parent) && options.stream().allMatch(option -> hasWord(name, option));
    return options.isEmpty() || isComplete ? name : name + " - " + String.join(", ", options);
  }

  private static boolean hasWord(String name, String word) {
    return Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(word) + "(?!\\w)").matcher(name).find();
  }

  /**
   * Returns whether the row has a discounted price without a start date or an end date. Only such a
   * discount is imported, because the store has one price for each product and cannot change it on
   * a schedule.
   */
  private boolean hasLastingSale(List<String> row) {
    return !cell(row, SALE_PRICE).isEmpty()
        && (cell(row, "Date sale price starts") + cell(row, "Date sale price ends")).isEmpty();
  }
}
