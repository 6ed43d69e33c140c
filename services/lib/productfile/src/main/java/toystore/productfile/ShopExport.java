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

/** The product file of another shop system, in which not every row is a product. */
abstract sealed class ShopExport permits ShopifyExport, WooCommerceExport {
  /** A shop that takes back orders has negative stock. WooCommerce adds apostrophes to it. */
  private static final Pattern NEGATIVE = Pattern.compile("'?[-−][0-9][0-9.,]*'?");

  /** A spreadsheet may give the number of a flag decimal places. */
  private static final Pattern YES =
      Pattern.compile("(?i)1([.,]0+)?|true|yes|continue|notify|backorder");

  private static final Pattern NO = Pattern.compile("(?i)0([.,]0+)?|false|no|deny");

  private static final int KEPT_AT_EACH_END = 26;

  final CsvTable table;

  /** These name all their products, because nothing else shows which ones were left out. */
  final ProductWarnings warnings = new ProductWarnings(Integer.MAX_VALUE);

  final Map<Integer, ShopRow> rows = new LinkedHashMap<>();

  private final Map<String, List<Integer>> columns = new HashMap<>();

  ShopExport(CsvTable table) {
    this.table = table;
  }

  /** Recognises an export by its header. Null for any other file. */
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

  /** Why the file has no column for the stock, and what helps. Null if it has one. */
  abstract @Nullable String whyNoStock();

  /** A product as the shop offers it. The price is the text of a cell. */
  record Offer(
      String name, String plainName, String nameWithHandle, String price, boolean isPublished) {
    Offer(String name, String price, boolean isPublished) {
      this(name, name, name, price, isPublished);
    }
  }

  /** The name of the shop system. */
  abstract String system();

  /** Maps name, price, quantity and restock to what this file calls them. */
  abstract Map<String, String> titles();

  /** Sees every row before the first {@link #offer}, because a variant may precede its product. */
  abstract void learn(List<String> row, int line);

  /** Whether the shop itself has written the row of this line with fewer cells than the header. */
  boolean explainsShortRow(int line) {
    return false;
  }

  /** The product of a row, or null for a row that only belongs to other rows. */
  abstract @Nullable Offer offer(List<String> row);

  /**
   * Warns of what the store reads differently in a product that is not left out.
   *
   * @param ownPrice whether the user has chosen the column of the price
   */
  void warnOfDifferences(List<String> row, String name, boolean ownPrice) {}

  /** Whether the shop sells the product of a row, but does not list it for its visitors. */
  abstract boolean isHidden(List<String> row);

  /** The cell with the shop's answer to "keep selling when sold out?". */
  abstract String backOrders(List<String> row);

  /** What decides in the shop whether a product can be bought. */
  enum Supply {
    /** The figure and the rule of its row. */
    COUNTED,
    /** Nothing, so a figure in its row has no meaning. */
    UNTRACKED,
    /** The seller, who has marked it as sold out. */
    SOLD_OUT,
    /** The figure of its parent, which other variations use too. */
    SHARED,
    /** Another shop, to which this one only links. */
    EXTERNAL
  }

  abstract Supply supply(List<String> row);

  /**
   * Rewrites the cells of a row as a plain product file would have them.
   *
   * @param chosen the titles of the columns that the user has chosen
   * @return false if the row is no product, or is left out with a warning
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
   * Cuts the middle out of a long name, because the options stand at its end. The checksum keeps
   * such names apart, and lets a later import find the same product, so it must never change.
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
      // Only the seller's own column makes a product refill.
      cells.put("restock", "");
    }
    String stock = cells.getOrDefault("quantity", "");
    boolean isNegative = NEGATIVE.matcher(stock).matches();
    boolean isUntracked = supply == Supply.UNTRACKED && (refills || !hasOwnRule);
    boolean takesBackOrders = supply == Supply.COUNTED && refills && !hasOwnRule;
    boolean needsFigure = !isUntracked && supply != Supply.SOLD_OUT;
    String lack =
        lack(offer, supply, needsFigure && stock.isEmpty(), cells.getOrDefault("price", ""));
    if (lack != null) {
      warnings.add("left out, because they " + lack, offer.name());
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

  /** Whether a cell has a value from a column that the seller has added or chosen instead. */
  private boolean isFromSeller(
      String column, Map<String, String> cells, Map<String, String> chosen) {
    String usual = titles().getOrDefault(column, column);
    return !cells.getOrDefault(column, "").isEmpty()
        && (usual.equals(column) || !usual.equalsIgnoreCase(chosen.getOrDefault(column, usual)));
  }

  private static @Nullable String lack(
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

  /** The rule that is closest to a cell of {@link #backOrders}. */
  private static String restock(String cell) {
    return NO.matcher(cell).matches() ? "never" : YES.matcher(cell).matches() ? "auto" : cell;
  }

  static boolean isYesOrEmpty(String cell) {
    return cell.isEmpty() || isYes(cell);
  }

  static boolean isYes(String cell) {
    return YES.matcher(cell).matches();
  }

  /** The first of these titles that the file has, or else the first one. */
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

  /** A cell of the column that {@link #title} chooses; empty if there is none. */
  final String cell(List<String> row, String... titles) {
    List<Integer> found = columns.computeIfAbsent(title(titles), table::columns);
    return found.isEmpty() ? "" : CsvTable.cell(row, found.getFirst());
  }
}
