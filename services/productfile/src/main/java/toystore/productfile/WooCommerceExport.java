package toystore.productfile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * WooCommerce's product file. A variable or grouped product is only the parent of other rows. A
 * variation names its parent by the parent's SKU, or by {@code id:} and its ID.
 */
final class WooCommerceExport extends ShopExport {
  private static final String TYPE = "Type";
  private static final String NAME = "Name";
  private static final String PRICE = "Regular price";
  private static final String BACK_ORDERS = "Backorders allowed?";
  private static final String SINGLY = "Sold individually?";

  static final List<String> HEADER = List.of(TYPE, NAME, PRICE);

  private static final Pattern PARENT_TYPE = Pattern.compile("(?i)variable|grouped");

  private final Map<String, Parent> parents = new HashMap<>();

  /** If a parent limits the stock, its variations without a figure take their units from it. */
  private record Parent(String name, boolean isPublished, boolean limitsStock, boolean isSingle) {}

  WooCommerceExport(CsvTable table) {
    super(table);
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
  void learn(List<String> row) {
    if (isParent(row)) {
      boolean limitsStock = !stock(row).isEmpty() && !isYes(cell(row, BACK_ORDERS));
      Parent parent =
          new Parent(text(row, NAME), isPublished(row), limitsStock, isYes(cell(row, SINGLY)));
      parents.put("id:" + cell(row, "ID"), parent);
      if (!cell(row, "SKU").isEmpty()) {
        parents.put(cell(row, "SKU"), parent);
      }
    }
  }

  @Override
  Supply supply(List<String> row) {
    // A variation without a stock of its own has "parent" or nothing.
    boolean namesParent = stock(row).equalsIgnoreCase("parent");
    if (!stock(row).isEmpty() && !namesParent) {
      return Supply.COUNTED;
    }
    if (hasType(row, "external")) {
      return Supply.EXTERNAL;
    }
    Parent parent = parents.get(cell(row, "Parent"));
    if (hasType(row, "variation") && (parent == null || parent.limitsStock())) {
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

  private boolean isParent(List<String> row) {
    return PARENT_TYPE.matcher(cell(row, TYPE)).find();
  }

  /** A private product or a disabled variation has 0, and a draft has -1. */
  private boolean isPublished(List<String> row) {
    return isYesOrEmpty(cell(row, "Published"));
  }

  /** WordPress keeps an ampersand as in HTML, and the export escapes a comma in a value. */
  private String text(List<String> row, String title) {
    return cell(row, title).replace("&amp;", "&").replace("\\,", ",");
  }

  @Override
  @Nullable Offer offer(List<String> row, boolean ownPrice) {
    if (isParent(row)) {
      return null;
    }
    Parent parent = parents.get(cell(row, "Parent"));
    String name =
        hasType(row, "variation")
            ? variationName(row, parent == null ? "" : parent.name())
            : text(row, NAME);
    boolean isPublished = isPublished(row) && (parent == null || parent.isPublished());
    boolean isSingle = isYes(cell(row, SINGLY)) || (parent != null && parent.isSingle());
    // The store limits a customer and not an order, so it has no rule with the same meaning.
    if (isPublished && isSingle && cell(row, "limit").isEmpty()) {
      warnings.add(
          "WooCommerce's limit of one for each order is not read;"
              + " for one for each customer, use 'toyctl product set NAME --limit 1'",
          name);
    }
    return new Offer(name, ownPrice ? "" : price(row, name), isPublished);
  }

  /** WooCommerce puts the options into the name of some variations, but not of all. */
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

  /** The store has one price for a product, which never changes by itself. */
  private String price(List<String> row, String name) {
    String sale = cell(row, "Sale price");
    boolean hasDates =
        !(cell(row, "Date sale price starts") + cell(row, "Date sale price ends")).isEmpty();
    if (!sale.isEmpty() && (!stock(row).isEmpty() || supply(row) == Supply.UNTRACKED)) {
      warnings.add(
          hasDates
              ? "a sale price with dates is not read"
              : "the sale price is read instead of the regular price",
          name);
    }
    return sale.isEmpty() || hasDates ? cell(row, PRICE) : sale;
  }
}
