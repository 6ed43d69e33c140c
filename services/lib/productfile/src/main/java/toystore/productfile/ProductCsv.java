package toystore.productfile;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;
import toystore.db.log.files.BoundedInput;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.text.FailureText;
import toystore.protocol.api.Price;
import toystore.protocol.api.RestockPolicy;
import toystore.settings.ConfigException;

/** Reads and writes product files, which docs/reference/product-files.md describes. */
public final class ProductCsv {
  /** The largest number of products of a store. */
  public static final int MAX_PRODUCTS = 100_000;

  /** The most units that a product starts with, or that one change adds. */
  public static final long MAX_QUANTITY = ProductChanges.MAX_QUANTITY;

  /**
   * The names of the ten example products in config/catalog.csv, in the order of that file. A front
   * end's cache has room for fewer than ten products by default, so a benchmark with these products
   * includes cache misses.
   */
  public static final List<String> TOYS =
      List.of(
          "Tux",
          "Whale",
          "Fox",
          "Python",
          "Barbie",
          "Lego",
          "Monopoly",
          "Frisbee",
          "Marbles",
          "Giraffe");

  /**
   * The name of the column in which an export lists the reserved units. The column {@code quantity}
   * does not include these units.
   */
  static final String RESERVED = "plus_reserved";

  /** The columns of a file. The first three are required. */
  public static final List<String> COLUMNS =
      Stream.of(
              List.of("name", "price", "quantity", "restock", "limit", RESERVED),
              SetupColumns.ALL,
              SetupColumns.DESCRIBING)
          .flatMap(List::stream)
          .toList();

  /**
   * Limits a product file to 64 MiB. A file with {@link #MAX_PRODUCTS} products and the longest
   * names is smaller than this.
   */
  private static final BoundedInput INPUT = new BoundedInput("a product file", 64);

  private ProductCsv() {}

  /**
   * One row of the file: a product or pool and its initial stock.
   *
   * @param restock whether the product refills automatically, or null if the row does not say
   * @param limit the most units that one customer may have, or null if the row does not say
   * @param setup the pools, sale times, queue and description, or null if the row sets none of them
   */
  public record Item(
      String name,
      Price price,
      long quantity,
      @Nullable RestockPolicy restock,
      @Nullable Long limit,
      boolean pool,
      @Nullable SetupChange setup) {

    public Item(String name, Price price, long quantity) {
      this(name, price, quantity, null, null, false, null);
    }

    /** Returns this row with another setup. A setup that sets no field is stored as null. */
    public Item withSetup(SetupChange other) {
      return new Item(
          name,
          price,
          quantity,
          restock,
          limit,
          pool,
          other.equals(SetupChange.NONE) ? null : other);
    }
  }

  /**
   * Further facts about a row in an export of Shopify or WooCommerce. An import into a store that
   * already has products needs them to match the row with a stored product. Below, "the shop" is
   * the system that has exported the file, and a <em>handle</em> is Shopify's unique id of a
   * product.
   *
   * @param plainName the product's name without its handle
   * @param nameWithHandle the name with the handle appended, for use if another product has the
   *     same plain name; equal to {@code plainName} if there is no handle
   * @param invented the columns whose values the import has made up, such as the quantity {@link
   *     ShopRow#PLENTY}, because the shop does not track this product's stock and sells it without
   *     limit
   * @param isWithheld whether the product is unpublished in the shop. Such a row yields no {@link
   *     Item}
   */
  public record ShopRow(
      String plainName, String nameWithHandle, Set<String> invented, boolean isWithheld) {
    /** The quantity that a product gets if the shop does not track its stock. */
    public static final long PLENTY = 1_000_000;
  }

  /**
   * The settings of the store for which a file is read.
   *
   * @param zone supplies the store's time zone; it is called only for a time without an offset
   * @param ignoresFile whether the store will import nothing from the file, because the file gives
   *     the initial products and the store already exists. The reader then skips its check for
   *     unknown columns that seem to restrict a sale
   */
  public record Store(Supplier<ZoneId> zone, StoreCurrency currency, boolean ignoresFile) {
    /** Returns a store in this time zone that has no currency set. */
    public static Store in(ZoneId zone) {
      return new Store(() -> zone, StoreCurrency.NONE, false);
    }
  }

  /**
   * The products of a file.
   *
   * @param lines maps the name of each product to the number of its line
   * @param columns those of {@link #COLUMNS} that the file has
   * @param warnings messages about rows and columns that were skipped, and about values that were
   *     changed while reading
   * @param shopRows the rows of an export of Shopify or WooCommerce, by line number; empty for a
   *     file in the store's own format
   */
  public record Content(
      List<Item> items,
      Map<String, Integer> lines,
      Set<String> columns,
      List<String> warnings,
      Map<Integer, ShopRow> shopRows) {
    /**
     * Returns whether the file has all the columns that {@code toyctl product export} writes for a
     * store with pools or sale times.
     */
    public boolean hasColumnsOfEventExport() {
      return columns.containsAll(List.of("restock", "limit"))
          && columns.containsAll(SetupColumns.ALL);
    }

    /**
     * Returns the initial rows for a new store, with the pools before the products.
     *
     * @throws ConfigException if the file has no rows, or if its rows do not fit together
     */
    public List<Item> firstProducts(String fileName) {
      if (items.isEmpty()) {
        throw BadRows.refusal(
            fileName, 1, "there are no products; --empty starts a store without any");
      }
      List<Item> rows = items.stream().map(item -> ItemSetup.withDefaultClose(item, null)).toList();
      ItemSetup.check(fileName, rows, lines, Map.of(), Set.of());
      return rows.stream()
          .sorted(Comparator.comparing(item -> !item.pool()))
          .map(item -> item.withSetup(ItemSetup.changed(ItemSetup.PLAIN, ItemSetup.after(item))))
          .toList();
    }
  }

  /**
   * Reads the initial products of a new store. Returns an empty list if the file has no products.
   *
   * @throws ConfigException if the file is missing or invalid; the message has a line for each of
   *     the first bad rows
   */
  public static List<Item> read(Path file, ZoneId zone) {
    Content content = read(file, Map.of(), MAX_QUANTITY, Store.in(zone));
    return content.items().isEmpty() ? List.of() : content.firstProducts(file.toString());
  }

  /**
   * Reads the products of a new store from a stream. Its times are in UTC unless they have an
   * offset.
   *
   * @param fileName the name of the file in error messages
   */
  public static List<Item> read(InputStream in, String fileName) throws IOException {
    return read(in, fileName, Map.of(), MAX_QUANTITY, Store.in(ZoneOffset.UTC))
        .firstProducts(fileName);
  }

  /**
   * Reads a product file in the store's own format, or an export of Shopify or WooCommerce.
   *
   * @param titles maps some of {@link #COLUMNS} to the titles that these columns have in the file.
   *     An entry with an empty value tells the reader to ignore a column. The map key of such an
   *     entry is either an optional column of {@link #COLUMNS}, or the title of any other column in
   *     the file
   * @throws ConfigException as {@link #read(Path, ZoneId)} does
   */
  public static Content read(Path file, Map<String, String> titles, long maxQuantity, Store store) {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in, file.toString(), titles, maxQuantity, store);
    } catch (IOException e) {
      throw new ConfigException(file + ": " + FailureText.reason(e), e);
    }
  }

  private static Content read(
      InputStream in, String fileName, Map<String, String> titles, long maxQuantity, Store store)
      throws IOException {
    String text;
    try {
      // The reader decodes UTF-8, or UTF-16 after a byte order mark.
      text =
          new UnicodeReader(new ByteArrayInputStream(INPUT.bytes(in, fileName))).readAllAsString();
    } catch (CharacterCodingException e) {
      throw new ConfigException(
          fileName + ": the content is not UTF-8 text; save the file as CSV in UTF-8", e);
    }
    CsvTable table = CsvTable.find(fileName, text, ProductRows.wanted(titles));
    boolean isPlain = titles.isEmpty() && table.has(ProductRows.wanted(titles));
    ShopExport shop = isPlain ? null : ShopExport.find(fileName, text);
    if (shop == null && !isPlain && titles.isEmpty()) {
      ShopifyExport.refuseInventory(fileName, text);
    }
    return new ProductRows(shop == null ? table : shop.table, titles, shop, maxQuantity, store)
        .read();
  }

  /**
   * Returns the text of a product file with these products, without the final line break. {@link
   * #read} turns it into the same products again.
   */
  public static String text(List<Item> items) {
    return text(items, null, CsvForm.COMMAS);
  }

  /**
   * Returns the text of a product file like {@link #text(List)}, but in the given form of CSV, and
   * optionally with a column for the reserved units.
   *
   * @param reserved the reserved units of each product, which are added to the quantity when the
   *     file is read; null for a file without that column
   */
  public static String text(List<Item> items, @Nullable Map<String, Long> reserved, CsvForm form) {
    boolean hasRules = items.stream().anyMatch(i -> i.restock() != null || i.limit() != null);
    boolean hasSetup = items.stream().anyMatch(i -> i.pool() || i.setup() != null);
    boolean described = items.stream().anyMatch(i -> ItemSetup.after(i).description() != null);
    TotalsRows totals = new TotalsRows();
    List<List<Object>> rows = new ArrayList<>();
    rows.add(
        row(
            COLUMNS.subList(0, hasRules ? 5 : 3),
            hasSetup ? SetupColumns.ALL : List.of(),
            described ? SetupColumns.DESCRIBING : List.of(),
            reserved == null ? null : RESERVED));
    for (Item item : items) {
      String name = SpreadsheetText.escape(item.name(), form);
      List<Object> cells =
          List.of(
              !item.pool() && totals.needsMark(item) ? "'" + name : name,
              item.pool() ? "" : item.price().amount(),
              Unlimited.shown(item.quantity()),
              Objects.toString(item.restock(), ""),
              item.limit() == null ? "" : item.limit());
      rows.add(
          row(
              cells.subList(0, hasRules ? 5 : 3),
              hasSetup ? SetupColumns.cells(item, form) : List.of(),
              described ? SetupColumns.describingCells(item, form) : List.of(),
              reserved == null ? null : reserved.getOrDefault(item.name(), 0L)));
    }
    return form.text(rows);
  }

  private static List<Object> row(
      List<?> cells, List<?> setup, List<?> description, @Nullable Object last) {
    List<Object> row = new ArrayList<>(cells);
    row.addAll(setup);
    row.addAll(description);
    if (last != null) {
      row.add(last);
    }
    return row;
  }
}
