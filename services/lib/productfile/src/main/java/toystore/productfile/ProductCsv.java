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
   * The products of config/catalog.csv, in its order. They are more than the cache of a front end
   * can contain, so a measurement with them includes cache misses.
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

  /** The column of an export with the reserved units, which its quantity does not include. */
  static final String RESERVED = "plus_reserved";

  /** The columns of a file. The first three are required. */
  public static final List<String> COLUMNS =
      Stream.of(
              List.of("name", "price", "quantity", "restock", "limit", RESERVED),
              SetupColumns.ALL,
              SetupColumns.DESCRIBING)
          .flatMap(List::stream)
          .toList();

  /** A file with {@link #MAX_PRODUCTS} products and the longest names is smaller than this. */
  private static final BoundedInput INPUT = new BoundedInput("a product file", 64);

  private ProductCsv() {}

  /**
   * One line of the file: a product or pool and its initial stock. A rule that the line omits is
   * null.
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

    /** The same row with another setup. One without any value becomes null. */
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
   * What an import must know of a row in a shop's export, if the store has products already.
   *
   * @param nameWithHandle the name for use beside a namesake; the plain one if there is no handle
   * @param invented the columns whose values only stand for "without limit"
   * @param isWithheld whether the shop does not publish the product, whose row is therefore no item
   */
  public record ShopRow(
      String plainName, String nameWithHandle, Set<String> invented, boolean isWithheld) {
    /** The stock of a product whose stock a shop does not track. */
    public static final long PLENTY = 1_000_000;
  }

  /**
   * The store for which a file is read.
   *
   * @param zone asked only for a time without an offset
   * @param ignoresFile whether the store has its products already and takes none from the file, so
   *     that an unread column does no harm
   */
  public record Store(Supplier<ZoneId> zone, StoreCurrency currency, boolean ignoresFile) {
    /** A store without a currency. */
    public static Store in(ZoneId zone) {
      return new Store(() -> zone, StoreCurrency.NONE, false);
    }
  }

  /**
   * The products of a file.
   *
   * @param lines maps the name of each product to the number of its line
   * @param columns those of {@link #COLUMNS} that the file has
   * @param warnings what was passed over, or not read as it stands
   * @param shopRows by the number of the line; empty for a plain file
   */
  public record Content(
      List<Item> items,
      Map<String, Integer> lines,
      Set<String> columns,
      List<String> warnings,
      Map<Integer, ShopRow> shopRows) {
    /** Whether this may be the export of a store that has pools or sale times. */
    public boolean hasColumnsOfEventExport() {
      return columns.containsAll(List.of("restock", "limit"))
          && columns.containsAll(SetupColumns.ALL);
    }

    /**
     * The pools and then the products of a new store, checked as a whole. It needs at least one.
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
   * Reads the products of a new store, which can be none.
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
   * Reads any product file.
   *
   * @param titles maps some of {@link #COLUMNS} to their different names in the file. An empty name
   *     turns an optional column off, or passes over the file's column with that title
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

  /** The file that {@link #read} turns into these products, without the final line break. */
  public static String text(List<Item> items) {
    return text(items, null, CsvForm.COMMAS);
  }

  /**
   * Like {@link #text(List)}.
   *
   * @param reserved the reserved units of each product, which reading adds to the quantity; null
   *     for a file without that column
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
