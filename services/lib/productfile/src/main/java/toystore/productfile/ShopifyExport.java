package toystore.productfile;

import static toystore.internal.text.ProductName.ignoringCase;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shopify's product file. The rows of one product have the same <em>handle</em>, which is Shopify's
 * unique id of the product. Only the first of these rows has the title and the status. Each row is
 * a variant of the product, or only adds a picture.
 */
final class ShopifyExport extends ShopExport {
  /**
   * The column titles by which an export is recognised, in their old and their new form. Shopify
   * has renamed its columns, and files of both forms are in use.
   */
  static final List<List<String>> HEADERS =
      List.of(List.of("Handle", "Title", "Variant Price"), List.of("URL handle", "Title", "Price"));

  private static final List<String> INVENTORY_HEADER =
      List.of("Handle", "Title", "Option1 Value", "SKU");

  private static final String STOCK_ADVICE =
      "add a column quantity to the export of the products, and fill it with the available units"
          + " that this store may sell, except for items that are not tracked;"
          + " Shopify exports the units for each location under Products > Inventory";

  private static final String TITLE = "Title";

  private final String handle = title("Handle", "URL handle");
  private final String price = title("Variant Price", "Price");
  private final String stock = title("Variant Inventory Qty", "Inventory quantity", "quantity");
  private final String tracker = title("Variant Inventory Tracker", "Inventory tracker");
  private final String policy =
      title("Variant Inventory Policy", "Continue selling when out of stock");

  private final Map<String, Listing> listings = new HashMap<>();

  /**
   * Maps each handle to the option values of its variants, such as "red / large", ignoring letter
   * case.
   */
  private final Map<String, Set<String>> variants = new HashMap<>();

  /**
   * Maps each title, ignoring letter case, to the handles of the published products with that
   * title.
   */
  private final Map<String, Set<String>> handles = new HashMap<>();

  private record Listing(String title, boolean isPublished, boolean isHidden) {}

  ShopifyExport(CsvTable table) {
    super(table);
  }

  @Override
  String system() {
    return "Shopify";
  }

  @Override
  Map<String, String> titles() {
    String restock = title("restock", policy);
    return Map.of("name", TITLE, "price", price, "quantity", stock, "restock", restock);
  }

  @Override
  @Nullable String whyNoStock() {
    return has(stock)
        ? null
        : "this export of Shopify has no stock, as with several locations; " + STOCK_ADVICE;
  }

  /**
   * Refuses Shopify's inventory file, which has no prices, with advice on what to import instead.
   * Does nothing for other files.
   *
   * @throws ConfigException if the text is an inventory file
   */
  static void refuseInventory(String fileName, String text) throws IOException {
    CsvTable table = CsvTable.find(fileName, text, INVENTORY_HEADER);
    if (table.has(INVENTORY_HEADER)) {
      throw BadRows.refusal(
          fileName,
          table.line(),
          "this looks like Shopify's inventory file, which has no prices; " + STOCK_ADVICE);
    }
  }

  @Override
  void learn(List<String> row, int line) {
    String key = cell(row, handle);
    if (!key.isEmpty() && !cell(row, TITLE).isEmpty()) {
      Listing listing = listings.computeIfAbsent(key, _ -> listing(row));
      if (listing.isPublished()) {
        handles.computeIfAbsent(ignoringCase(listing.title()), _ -> new HashSet<>()).add(key);
      }
    }
    if (!key.isEmpty() && isVariant(row)) {
      variants.computeIfAbsent(key, _ -> new HashSet<>()).add(ignoringCase(options(row)));
    }
  }

  /**
   * Reads a product's title and visibility from its first row. In Shopify, a product can be active
   * although Shopify's web shop does not show it. Such a product is treated as published but
   * hidden, because the seller may sell it in other ways.
   */
  private Listing listing(List<String> row) {
    String status = cell(row, "Status").toLowerCase(Locale.ROOT);
    boolean isOnline = isYesOrEmpty(cell(row, "Published", "Published on online store"));
    boolean isUnlisted = status.equals("unlisted");
    return new Listing(
        cell(row, TITLE),
        status.isEmpty() ? isOnline : status.equals("active") || isUnlisted,
        !isOnline || isUnlisted);
  }

  @Override
  boolean isHidden(List<String> row) {
    return listings.getOrDefault(cell(row, handle), listing(row)).isHidden();
  }

  @Override
  Supply supply(List<String> row) {
    return has(tracker) && cell(row, tracker).isEmpty() ? Supply.UNTRACKED : Supply.COUNTED;
  }

  @Override
  String backOrders(List<String> row) {
    return cell(row, policy);
  }

  private boolean isVariant(List<String> row) {
    return !(cell(row, price) + cell(row, stock) + options(row)).isEmpty();
  }

  private String options(List<String> row) {
    return Stream.of("Option1 Value", "Option2 Value", "Option3 Value")
        .map(option -> cell(row, option))
        .filter(value -> !value.isEmpty() && !value.equalsIgnoreCase("Default Title"))
        .collect(Collectors.joining(" / "));
  }

  @Override
  @Nullable Offer offer(List<String> row) {
    String title = cell(row, TITLE);
    if (!isVariant(row) && (title.isEmpty() || variants.containsKey(cell(row, handle)))) {
      return null;
    }
    Listing listing = listings.getOrDefault(cell(row, handle), listing(row));
    if (listing.title().isEmpty()) {
      throw new IllegalArgumentException(
          "the title is empty, and no row with the handle '" + cell(row, handle) + "' has one");
    }
    String options = options(row);
    String shown = title.isEmpty() ? listing.title() : title;
    String name = shown + (options.isEmpty() ? "" : " - " + options);
    String withHandle = name + " (" + cell(row, handle) + ")";
    boolean isTaken = listing.isPublished() && isTaken(shown, options, cell(row, handle));
    if (isTaken) {
      warnings.add("the handle is added to names that another product has", withHandle);
    }
    return new Offer(
        isTaken ? withHandle : name, name, withHandle, cell(row, price), listing.isPublished());
  }

  /**
   * Returns whether another product has already taken this name, so that this product needs its
   * handle appended. In Shopify, several products can have the same title and options. Of these,
   * the product with the alphabetically first handle gets the name without a handle, so that the
   * result does not depend on the order of the rows.
   */
  private boolean isTaken(String title, String options, String own) {
    return handles.getOrDefault(ignoringCase(title), Set.of()).stream()
        .filter(other -> other.compareTo(own) < 0)
        .anyMatch(other -> variants.getOrDefault(other, Set.of()).contains(ignoringCase(options)));
  }
}
