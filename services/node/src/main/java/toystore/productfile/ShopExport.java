package toystore.productfile;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The product file of another shop system, in which not every row is a product. */
abstract sealed class ShopExport permits ShopifyExport, WooCommerceExport {
  /** A shop that takes back orders has negative stock. WooCommerce adds apostrophes to it. */
  private static final Pattern NEGATIVE = Pattern.compile("'?[-−][0-9][0-9.,]*'?");

  /** A spreadsheet may give the number of a flag decimal places. */
  private static final Pattern YES = Pattern.compile("(?i)1([.,]0+)?|true|yes|continue|notify");

  private static final Pattern NO = Pattern.compile("(?i)0([.,]0+)?|false|no|deny");

  private static final Pattern ZERO = Pattern.compile("0([.,]0+)?");

  final CsvTable table;

  /** These name all their products, because nothing else shows which ones were left out. */
  final ProductWarnings warnings = new ProductWarnings(Integer.MAX_VALUE);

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
  record Offer(String name, String price, boolean isPublished) {}

  /** The name of the shop system. */
  abstract String system();

  /** Maps name, price, quantity and restock to what this file calls them. */
  abstract Map<String, String> titles();

  /** Sees every row before the first {@link #offer}, because a variant may precede its product. */
  abstract void learn(List<String> row);

  /**
   * The product of a row, or null for a row that only belongs to other rows.
   *
   * @param ownPrice whether the user has chosen the column of the price
   */
  abstract @Nullable Offer offer(List<String> row, boolean ownPrice);

  /** Whether the shop counts the units of this row. If not, its 0 does not mean "sold out". */
  boolean tracksStock(List<String> row) {
    return true;
  }

  /**
   * Rewrites the cells of a row as a plain product file would have them.
   *
   * @param chosen the titles of the columns that the user has chosen
   * @return false if the row is no product, or is left out with a warning
   */
  final boolean rewrite(List<String> row, Map<String, String> cells, Map<String, String> chosen) {
    Offer offer = offer(row, chosen.containsKey("price"));
    if (offer == null) {
      return false;
    }
    String nameTitle = chosen.get("name");
    if (nameTitle == null || nameTitle.equalsIgnoreCase(titles().get("name"))) {
      cells.put("name", offer.name());
    }
    if (!chosen.containsKey("price")) {
      cells.put("price", offer.price());
    }
    String stock = cells.getOrDefault("quantity", "");
    String stockTitle = chosen.get("quantity");
    boolean isShopsStock =
        stockTitle == null || stockTitle.equalsIgnoreCase(titles().get("quantity"));
    boolean isPlaceholder = isShopsStock && !tracksStock(row) && ZERO.matcher(stock).matches();
    String lack = lack(offer, isPlaceholder ? "" : stock, cells.getOrDefault("price", ""));
    if (lack != null) {
      warnings.add("left out, because they " + lack, offer.name());
      return false;
    }
    if (NEGATIVE.matcher(stock).matches()) {
      warnings.add("a stock below 0 is read as 0", offer.name(), "has " + stock.replace("'", ""));
      cells.put("quantity", "0");
    }
    cells.computeIfPresent("restock", (_, cell) -> restock(cell));
    return true;
  }

  private static @Nullable String lack(Offer offer, String stock, String price) {
    if (!offer.isPublished()) {
      return "are not published";
    }
    // WooCommerce writes "parent" for variations that share one stock.
    if (stock.isEmpty() || stock.equalsIgnoreCase("parent")) {
      return "have no stock figure";
    }
    return price.isEmpty() ? "have no price" : null;
  }

  /** The rule that is closest to the shop's answer to "keep selling when sold out?". */
  private static String restock(String cell) {
    return NO.matcher(cell).matches() ? "never" : YES.matcher(cell).matches() ? "auto" : cell;
  }

  static boolean isYesOrEmpty(String cell) {
    return cell.isEmpty() || YES.matcher(cell).matches();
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
