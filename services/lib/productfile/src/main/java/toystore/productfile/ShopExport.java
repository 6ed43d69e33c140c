package toystore.productfile;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.internal.text.ProductName;
import toystore.productfile.ProductCsv.ShopRow;

/**
 * A product file that another shop system has exported. This class translates its rows into the
 * store's own format. Not every row of such a file is a product. Below, "the shop" is that other
 * system, and "the store" is this one.
 */
abstract sealed class ShopExport permits ShopifyExport, WooCommerceExport {
  /**
   * Matches a negative stock figure, which occurs if the shop accepts backorders. WooCommerce adds
   * apostrophes to such a figure.
   */
  private static final Pattern NEGATIVE = Pattern.compile("'?[-−][0-9][0-9.,]*'?");

  /** Matches the values that mean "yes". A spreadsheet may have turned the flag 1 into 1.00. */
  private static final Pattern YES =
      Pattern.compile("(?i)1([.,]0+)?|true|yes|continue|notify|backorder");

  private static final Pattern NO = Pattern.compile("(?i)0([.,]0+)?|false|no|deny");

  private static final int KEPT_AT_EACH_END = 26;

  final CsvTable table;

  /**
   * The warnings about this file. Each warning lists all its products by name, because the user has
   * no other way to learn which products were left out.
   */
  final ProductWarnings warnings = new ProductWarnings(Integer.MAX_VALUE);

  final Map<Integer, ShopRow> rows = new LinkedHashMap<>();

  private final Map<String, List<Integer>> columns = new HashMap<>();

  ShopExport(CsvTable table) {
    this.table = table;
  }

  /**
   * Recognises an export by its header. Returns null if the file is not an export of a known shop
   * system.
   */
  static @Nullable ShopExport find(String fileName, String text) throws IOException {
    for (List<String> header : ShopifyExport.HEADERS) {
      CsvTable table = CsvTable.find(fileName, text, header);
      if (table.has(header)) {
        return new ShopifyExport(table);
      }
    }
    CsvTable table = CsvTable.find(fileName, text, WooCommerceExport.HEADER);
    return table.has(WooCommerceExport.HEADER) ? new WooCommerceExport(table) : null;
  }

  /**
   * Returns a message that explains why the file has no column for the stock and what the user can
   * do. Returns null if the file has such a column.
   */
  abstract @Nullable String whyNoStock();

  /**
   * A product as the shop offers it. A <em>handle</em> is Shopify's unique id of a product.
   *
   * @param name the name to import, which is either {@code plainName} or {@code nameWithHandle}
   * @param plainName the name without the handle
   * @param nameWithHandle the name with the handle appended; equal to {@code plainName} if there is
   *     no handle
   * @param price the unparsed text of the price cell
   */
  record Offer(
      String name, String plainName, String nameWithHandle, String price, boolean isPublished) {
    Offer(String name, String price, boolean isPublished) {
      this(name, name, name, price, isPublished);
    }
  }

  /** The name of the shop system. */
  abstract String system();

  /** Maps the store's columns name, price, quantity and restock to their titles in this file. */
  abstract Map<String, String> titles();

  /**
   * Collects facts from a row in a first pass. It is called for every row before the first call of
   * {@link #offer}, because the row of a variant may precede the row of its product.
   */
  abstract void learn(List<String> row, int line);

  /**
   * Returns whether the row in this line has fewer cells than the header because the shop wrote it
   * that way, and not because the file is damaged.
   */
  boolean explainsShortRow(int line) {
    return false;
  }

  /**
   * Returns the product that a row describes, or null if the row is not a product itself, such as
   * an additional picture or the parent of variants.
   */
  abstract @Nullable Offer offer(List<String> row);

  /**
   * Adds a warning for each setting of this product that the store will not handle as the shop
   * does, such as a discount with dates.
   *
   * @param ownPrice whether the user has chosen with {@code --columns} which column has the price
   */
  void warnOfDifferences(List<String> row, String name, boolean ownPrice) {}

  /** Whether the shop sells the product of a row, but does not list it for its visitors. */
  abstract boolean isHidden(List<String> row);

  /**
   * Returns the cell that says whether the shop accepts backorders, that is, keeps selling the
   * product when it is sold out.
   */
  abstract String backOrders(List<String> row);

  /** How the shop decides whether a product is in stock. */
  enum Supply {
    /** The stock figure and the backorder setting in the product's row decide. */
    COUNTED,
    /** The shop does not track the stock, so a stock figure in the row has no meaning. */
    UNTRACKED,
    /** The seller has marked the product as sold out. */
    SOLD_OUT,
    /** The product is a variation that shares the stock of its parent with other variations. */
    SHARED,
    /** Another shop sells the product, and the exporting shop only links to it. */
    EXTERNAL
  }

  abstract Supply supply(List<String> row);

  /**
   * Converts a row to the store's own format, by changing the values in {@code cells}.
   *
   * @param chosen the user's {@code --columns} option, which maps some of the store's columns to
   *     their titles in the file
   * @return false if the row is not a product, or is left out with a warning
   */
  final boolean rewrite(
      List<String> row, int line, Map<String, String> cells, Map<String, String> chosen) {
    Offer offer = offer(row);
    if (offer == null) {
      return false;
    }
    if (!chosen.containsKey("price")) {
      cells.put("price", offer.price());
    }
    Set<String> invented = new HashSet<>();
    boolean isWithheld = !offer.isPublished();
    String nameTitle = chosen.get("name");
    boolean hasShopsName = nameTitle == null || nameTitle.equalsIgnoreCase(titles().get("name"));
    String ownName = cells.getOrDefault("name", "");
    rows.put(
        line,
        hasShopsName
            ? new ShopRow(
                shortened(offer.plainName()),
                shortened(offer.nameWithHandle()),
                invented,
                isWithheld)
            : new ShopRow(ownName, ownName, invented, isWithheld));
    if (!rewriteStock(row, offer, cells, chosen, invented)) {
      return false;
    }
    warnOfDifferences(row, offer.name(), chosen.containsKey("price"));
    if (isHidden(row) && cells.getOrDefault("listed", "").isEmpty()) {
      warnings.add(system() + " hides these, so they get listed no", offer.name());
      cells.put("listed", "no");
    }
    if (hasShopsName) {
      String name = shortened(offer.name());
      if (!name.equals(offer.name())) {
        warnings.add(
            "names that are too long are shortened", offer.name(), "becomes '" + name + "'");
      }
      cells.put("name", name);
    }
    if ("".equals(chosen.get("restock"))) {
      cells.remove("restock");
    }
    return true;
  }

  /**
   * Shortens a name that is too long. It removes the middle, because the options of a variant, such
   * as its size, are at the end. An appended hash of the full name keeps shortened names distinct.
   * A later import finds the same product by the shortened name, so this formula must never change.
   */
  private static String shortened(String name) {
    if (name.codePointCount(0, name.length()) <= ProductName.MAX_LENGTH) {
      return name;
    }
    String head = name.substring(0, name.offsetByCodePoints(0, KEPT_AT_EACH_END));
    String tail = name.substring(name.offsetByCodePoints(name.length(), -KEPT_AT_EACH_END));
    return "%s...%s %08x".formatted(head, tail, name.hashCode());
  }

  private boolean rewriteStock(
      List<String> row,
      Offer offer,
      Map<String, String> cells,
      Map<String, String> chosen,
      Set<String> invented) {
    boolean hasOwnFigure = isFromSeller("quantity", cells, chosen);
    Supply inShop = supply(row);
    Supply supply = hasOwnFigure && inShop != Supply.EXTERNAL ? Supply.COUNTED : inShop;
    boolean hasOwnRule = isFromSeller("restock", cells, chosen);
    cells.computeIfPresent("restock", (_, cell) -> restock(hasOwnRule ? cell : backOrders(row)));
    boolean refills = "auto".equalsIgnoreCase(cells.get("restock"));
    if (refills && !hasOwnRule) {
      // The value "auto" came from the shop's backorder setting, which must not turn on automatic
      // refills in the store. Only a restock column that the seller has added to the file, or has
      // chosen with --columns, may do that.
      cells.put("restock", "");
    }
    String stock = cells.getOrDefault("quantity", "");
    boolean isNegative = NEGATIVE.matcher(stock).matches();
    boolean isUntracked = supply == Supply.UNTRACKED && (refills || !hasOwnRule);
    boolean takesBackOrders = supply == Supply.COUNTED && refills && !hasOwnRule;
    boolean needsFigure = !isUntracked && supply != Supply.SOLD_OUT;
    String reasonToLeaveOut =
        reasonToLeaveOut(
            offer, supply, needsFigure && stock.isEmpty(), cells.getOrDefault("price", ""));
    if (reasonToLeaveOut != null) {
      warnings.add("left out, because they " + reasonToLeaveOut, offer.name());
      return false;
    }
    if (isUntracked) {
      warnings.add(
          "read with %s units if they are new, because %s does not track their stock"
              .formatted(ShopRow.PLENTY, system()),
          offer.name());
      cells.put("quantity", Long.toString(ShopRow.PLENTY));
      invented.addAll(hasOwnRule ? Set.of("quantity") : Set.of("quantity", "restock"));
    } else if (supply == Supply.SOLD_OUT) {
      warnings.add("read as sold out, because they are marked so", offer.name());
      cells.putAll(Map.of("quantity", "0", "restock", "never"));
    } else if (isNegative) {
      warnings.add("a stock below 0 is read as 0", offer.name(), "has " + stock.replace("'", ""));
      cells.put("quantity", "0");
    }
    if (takesBackOrders) {
      warnings.add(
          system() + " sells these beyond their stock, which the store does only with restock auto",
          offer.name());
    }
    return true;
  }

  /**
   * Returns whether a cell has a value from a column that the seller has added to the export, or
   * has chosen instead of the shop's usual column.
   */
  private boolean isFromSeller(
      String column, Map<String, String> cells, Map<String, String> chosen) {
    String usual = titles().getOrDefault(column, column);
    return !cells.getOrDefault(column, "").isEmpty()
        && (usual.equals(column) || !usual.equalsIgnoreCase(chosen.getOrDefault(column, usual)));
  }

  private static @Nullable String reasonToLeaveOut(
      Offer offer, Supply supply, boolean lacksFigure, String price) {
    if (!offer.isPublished()) {
      return "are not published";
    }
    return switch (supply) {
      case SHARED -> "share the stock of their parent; give each its own figure";
      case EXTERNAL -> "are sold by another shop";
      case COUNTED, UNTRACKED, SOLD_OUT ->
          lacksFigure ? "have no stock figure" : price.isEmpty() ? "have no price" : null;
    };
  }

  /**
   * Translates a cell of {@link #backOrders} to the closest restock policy: "auto" for yes, and
   * "never" for no. Returns any other text unchanged.
   */
  private static String restock(String cell) {
    return NO.matcher(cell).matches() ? "never" : YES.matcher(cell).matches() ? "auto" : cell;
  }

  static boolean isYesOrEmpty(String cell) {
    return cell.isEmpty() || isYes(cell);
  }

  static boolean isYes(String cell) {
    return YES.matcher(cell).matches();
  }

  /**
   * Returns the first of these titles that the file has. If it has none of them, returns {@code
   * titles[0]}.
   */
  final String title(String... titles) {
    for (String title : titles) {
      if (has(title)) {
        return title;
      }
    }
    return titles[0];
  }

  final boolean has(String title) {
    return !columns.computeIfAbsent(title, table::columns).isEmpty();
  }

  /**
   * Returns the row's cell in the first of these columns that the file has, or an empty text if it
   * has none of them.
   */
  final String cell(List<String> row, String... titles) {
    List<Integer> found = columns.computeIfAbsent(title(titles), table::columns);
    return found.isEmpty() ? "" : CsvTable.cell(row, found.getFirst());
  }
}
