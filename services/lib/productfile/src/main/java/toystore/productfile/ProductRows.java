package toystore.productfile;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.InputLimits;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.text.ProductName;
import toystore.productfile.ProductCsv.Item;
import toystore.protocol.api.Price;
import toystore.protocol.api.RestockPolicy;
import toystore.settings.ConfigException;

/**
 * Turns the rows of one product file into products, and refuses rows that might be misread. An
 * <em>unread column</em> is a column of the file that is not mapped to any of {@link
 * ProductCsv#COLUMNS}. An <em>export</em> is a file from Shopify or WooCommerce.
 */
final class ProductRows {
  private static final String NAME = "name";
  private static final String PRICE = NumberNotation.PRICE;
  private static final String QUANTITY = "quantity";
  private static final String RESTOCK = "restock";
  private static final String LIMIT = "limit";
  private static final String PACE = SetupField.PACE.toString();
  private static final List<String> REQUIRED = List.of(NAME, PRICE, QUANTITY);

  private static final int MAX_QUOTED = 200;

  private static final Pattern DIGITS = Pattern.compile("[^\\p{L}]*\\p{Nd}[^\\p{L}]*");

  private static final Pattern CURRENCY_TITLE = Pattern.compile("(?i)(price.?)?currency(.?code)?");

  /**
   * Matches the titles of an export's columns for availability and for the dates of sale prices.
   * {@link ShopExport} has its own rules for these columns, so they are not checked as unread
   * columns.
   */
  private static final Pattern SHOP_TITLE =
      Pattern.compile(
          "(?i)status|published|visibility in catalog|in stock[?]|available|date sale price .*");

  private final Instant now = Instant.now();
  private final CsvTable table;
  private final Map<String, String> chosen;
  private final @Nullable ShopExport shop;
  private final long maxQuantity;
  private final ProductCsv.Store store;
  private final NumberNotation numbers;
  private final TotalsRows totals = new TotalsRows();
  private final SetupColumns setup;

  /** Maps those of {@link ProductCsv#COLUMNS} that the file has to their indexes. */
  private final Map<String, Integer> columns = new LinkedHashMap<>();

  /** Maps {@link ProductName#ignoringCase} of each name to the number of its line. */
  private final Map<String, Integer> taken = new HashMap<>();

  private final Map<String, Integer> lines = new HashMap<>();
  private final List<Item> items = new ArrayList<>();

  /** The indexes of the columns in which some row has a value. */
  private final BitSet filledColumns = new BitSet();

  /**
   * The unread columns that may be meant to restrict a sale, by their indexes. Their titles
   * resemble a known column, as "Sale start" resembles {@code opens_at}. Ignoring their values
   * could sell or list a product against the seller's intent.
   */
  private final Map<Integer, SimilarColumn> similarColumns = new LinkedHashMap<>();

  /**
   * The indexes of the unread columns that are not in {@link #similarColumns}, and that the user
   * has not asked to ignore. Their cells are checked for future dates and for other currencies.
   */
  private final Set<Integer> foreignColumns = new LinkedHashSet<>();

  /**
   * Finds the columns in the header of the table.
   *
   * @param chosen the user's {@code --columns} option, which maps some columns to their titles in
   *     the file. An empty title means that the column is ignored
   * @param shop the format of an export, or null for a file in which each row is a product
   */
  ProductRows(
      CsvTable table,
      Map<String, String> chosen,
      @Nullable ShopExport shop,
      long maxQuantity,
      ProductCsv.Store store) {
    this.store = store;
    this.numbers = new NumberNotation(store.currency());
    this.setup = new SetupColumns(store.zone());
    this.table = table;
    this.chosen = chosen;
    this.shop = shop;
    this.maxQuantity = maxQuantity;
    Map<String, String> titles = new HashMap<>(shop == null ? Map.of() : shop.titles());
    titles.remove(RESTOCK, RESTOCK);
    titles.putAll(chosen);
    List<String> missing =
        wanted(titles).stream().filter(title -> table.columns(title).isEmpty()).toList();
    if (!missing.isEmpty()) {
      String advice = shop == null || chosen.containsKey(QUANTITY) ? null : shop.whyNoStock();
      throw invalid(
          table.line(),
          advice != null
              ? advice
              : "no column is called " + String.join(" or ", missing) + remedy());
    }
    boolean described = has(SetupColumns.IS_POOL) && has(SetupField.PART_OF.toString());
    List<String> known =
        ProductCsv.COLUMNS.stream()
            .filter(column ->
                described
                    || chosen.containsKey(column)
                    || !SetupColumns.OFTEN_FOREIGN.contains(column))
            .toList();
    for (String column : known) {
      String title = titles.getOrDefault(column, column);
      List<Integer> found = title.isEmpty() ? List.of() : table.columns(title);
      if (found.isEmpty() && !titles.containsKey(column) && !column.equals(ProductCsv.RESERVED)) {
        // Also accept a title with spaces instead of underscores. If a column "Opens at" were
        // ignored, the sale would open at once.
        found = table.columns(column.replace('_', ' '));
      }
      if (found.size() > 1) {
        throw invalid(
            table.line(),
            "columns %d and %d are both called %s; rename one"
                .formatted(found.get(0) + 1, found.get(1) + 1, title));
      }
      // Each column of the file is read only once. With --columns quantity=Limit, the column Limit
      // is the quantity and not also the limit.
      if (!found.isEmpty() && !columns.containsValue(found.getFirst())) {
        columns.put(column, found.getFirst());
      }
    }
    if (!store.ignoresFile()) {
      findUnread(known, titles);
    }
  }

  private void findUnread(List<String> known, Map<String, String> titles) {
    Set<String> unmatched = new TreeSet<>(chosen.keySet());
    ProductCsv.COLUMNS.forEach(unmatched::remove);
    for (int i = 0; i < table.header().size(); i++) {
      String title = title(i);
      if (columns.containsValue(i)) {
        continue;
      }
      unmatched.removeIf(key -> CsvTable.isSameTitle(key, title));
      if (ProductCsv.COLUMNS.contains(title)
          || isIgnored(title)
          || (shop != null && SHOP_TITLE.matcher(title).matches())) {
        continue;
      }
      for (String column : known) {
        // A similar title is normally suspicious only if the file lacks the known column. The
        // column "listed" is an exception. A title such as "Status" resembles it, but may say that
        // a product is not for sale at all. "listed" cannot express this, because an unlisted
        // product can still be bought.
        boolean lacking = column.equals("listed") || !columns.containsKey(column);
        if (lacking && !titles.containsKey(column) && SimilarColumn.resembles(title, column)) {
          similarColumns.putIfAbsent(i, new SimilarColumn(title, column));
        }
      }
      if (!similarColumns.containsKey(i)) {
        foreignColumns.add(i);
      }
    }
    if (!unmatched.isEmpty()) {
      throw invalid(
          table.line(),
          "--columns passes over %s, but the file has no unread column with this title"
              .formatted(String.join(" and ", unmatched)));
    }
  }

  private String title(int index) {
    String title = table.header().get(index).strip();
    return title.isEmpty() ? "column " + (index + 1) : title;
  }

  /**
   * Returns whether the user has asked to ignore an unread column. The user can give the column's
   * own title, or the name of the known column that it resembles.
   */
  private boolean isIgnored(String title) {
    return chosen.keySet().stream()
        .filter(key -> "".equals(chosen.get(key)))
        .anyMatch(key ->
            CsvTable.isSameTitle(key, title)
                || (ProductCsv.COLUMNS.contains(key) && SimilarColumn.resembles(title, key)));
  }

  private boolean has(String column) {
    return !chosen.getOrDefault(column, "").isEmpty()
        || !table.columns(column).isEmpty()
        || !table.columns(column.replace('_', ' ')).isEmpty();
  }

  /** The titles of the columns that a file must have. */
  static List<String> wanted(Map<String, String> titles) {
    return ProductCsv.COLUMNS.stream()
        .filter(column -> REQUIRED.contains(column) || titles.containsKey(column))
        .map(column -> titles.getOrDefault(column, column))
        .filter(title -> !title.isEmpty())
        .toList();
  }

  private String remedy() {
    if (shop != null) {
      return " in this export of " + shop.system() + "; add it, or name another with --columns";
    }
    return chosen.isEmpty()
        ? "; below any title, the first line must be name,price,quantity in any order,"
            + " unless --columns gives other names"
        : "";
  }

  ProductCsv.Content read() throws IOException {
    BadRows bad = new BadRows(table.fileName());
    // Refuse product rows above the header. They end up there if the user sorts a sheet together
    // with its header.
    table.forEachTitleLine((row, line) -> {
      if ((DIGITS.matcher(cell(row, PRICE)).matches()
              || SetupColumns.isYes(cell(row, SetupColumns.IS_POOL)))
          && DIGITS.matcher(cell(row, QUANTITY)).matches()) {
        bad.add(
            line,
            "this looks like a product above the names of the columns in line "
                + table.line()
                + "; move or delete it");
      }
    });
    // The first pass only learns about the file, such as its notation of numbers. Its problems are
    // discarded, because the second pass finds the malformed rows again.
    table.forEachRow(new BadRows(table.fileName()), this::learn);
    try {
      numbers.requireOwnCurrency(title(index(PRICE)));
    } catch (IllegalArgumentException e) {
      bad.add(table.line(), "the column " + e.getMessage());
    }
    table.forEachRow(
        bad,
        (row, line) -> {
          requireWidth(row, line);
          checkForeignCells(row, line, bad);
          add(row, line);
        });
    bad.requireNone();
    return new ProductCsv.Content(
        items,
        lines,
        columns.keySet(),
        Stream.of(warnings(), setup.warnings.lines()).flatMap(List::stream).toList(),
        shop == null ? Map.of() : shop.rows);
  }

  private void learn(List<String> row, int line) {
    List.of(PRICE, QUANTITY, LIMIT, PACE)
        .forEach(column -> numbers.learn(column, cell(row, column)));
    for (int i = 0; i < row.size(); i++) {
      if (!row.get(i).isBlank()) {
        filledColumns.set(i);
      }
    }
    if (shop != null) {
      shop.learn(row, line);
    }
  }

  private List<String> warnings() {
    List<String> header = table.header();
    if (shop != null) {
      String read =
          columns.entrySet().stream()
              .map(column -> column.getKey() + "=" + header.get(column.getValue()))
              .collect(Collectors.joining(", "));
      return Stream.concat(
              Stream.of("the file is read as an export of " + shop.system() + ", with " + read),
              shop.warnings.lines().stream())
          .toList();
    }

    String unused =
        IntStream.range(0, header.size())
            .filter(i -> !columns.containsValue(i))
            .filter(i -> !header.get(i).isBlank() || filledColumns.get(i))
            .mapToObj(this::title)
            .collect(Collectors.joining(", "));
    boolean unreadDescription =
        columns.containsKey(SetupColumns.IS_POOL)
            && SetupColumns.OFTEN_FOREIGN.stream()
                .anyMatch(column ->
                    !chosen.containsKey(column)
                        && !columns.values().containsAll(table.columns(column)));
    return unused.isEmpty()
        ? List.of()
        : List.of(
            "these columns are not read: "
                + unused
                + (unreadDescription
                    ? "; title, group and door are read only if the file has a column part_of"
                    : ""));
  }

  /**
   * Checks the cells of a row in the {@link #foreignColumns}. Each column is reported only once,
   * because the user fixes the whole column at once.
   */
  private void checkForeignCells(List<String> row, int line, BadRows bad) {
    foreignColumns.removeIf(index -> {
      String problem = foreignProblem(title(index), CsvTable.cell(row, index));
      if (problem != null) {
        bad.add(line, problem + ", or pass over it with --columns '" + title(index) + "='");
      }
      return problem != null;
    });
  }

  /**
   * Returns a problem if a cell of an unread column has a future date, or has another currency than
   * the store's. Otherwise returns null. A future date may be the opening time of a sale. People
   * give such a column too many different titles to list them all, so this method looks at the
   * values.
   */
  private @Nullable String foreignProblem(String title, String cell) {
    if (FutureDate.isIn(cell, now, store.zone()) || FutureDate.isDayNumber(title, cell, now)) {
      return "the column %s is not read, but '%s' looks like a future date; if it opens or closes the sale, read it with --columns 'opens_at=%1$s' or 'closes_at=%1$s', and if an evening begins then, with 'starts_at=%1$s'"
          .formatted(title, cell);
    }
    try {
      if (CURRENCY_TITLE.matcher(title).matches()) {
        numbers.requireOwnCurrency(cell.length() == 3 ? cell.toUpperCase(Locale.ROOT) : cell);
      }
      return null;
    } catch (IllegalArgumentException e) {
      return e.getMessage() + "; correct the prices and the column " + title;
    }
  }

  private void add(List<String> row, int line) {
    similarColumns.forEach((index, column) -> column.requireHarmless(CsvTable.cell(row, index)));
    Map<String, String> cells = new HashMap<>();
    columns.keySet().forEach(column -> cells.put(column, cell(row, column)));
    if (shop != null && !shop.rewrite(row, line, cells, chosen)) {
      return;
    }
    if (items.size() == ProductCsv.MAX_PRODUCTS) {
      throw invalid(line, "a store can have at most " + ProductCsv.MAX_PRODUCTS + " products");
    }
    Item item = item(new RowCells(cells, columns), line);
    items.add(item);
    lines.put(item.name(), line);
  }

  private Item item(RowCells cells, int line) {
    String written = cells.text(NAME);
    boolean pool = Boolean.TRUE.equals(cells.optional(SetupColumns.IS_POOL, SetupColumns::yesOrNo));
    boolean lacksNumber = cells.text(PRICE).isEmpty() || cells.text(QUANTITY).isEmpty();
    // A row with a name such as "Total" is normally refused only if its numbers are the sums of the
    // rows above. In two cases the name alone is enough. First, the row lacks a price or a
    // quantity. Second, the file is an export, whose totals also include rows that the import
    // skips, so the sums would not match. In an export, a leading apostrophe marks such a name as a
    // real product.
    boolean isDoubtful = lacksNumber || (shop != null && !written.startsWith("'"));
    requireNoTotals(!pool && isDoubtful && TotalsRows.isWordForTotal(written), written);
    Price price =
        cells.value(
            PRICE,
            text -> pool && text.isEmpty() ? new Price(0) : Price.of(numbers.read(PRICE, text)));
    Long quantity =
        cells.value(
            QUANTITY,
            text ->
                text.equalsIgnoreCase(Unlimited.WORD)
                    ? Unlimited.UNITS
                    : whole(QUANTITY, text, maxQuantity));
    boolean isMarked =
        !pool
            && price != null
            && quantity != null
            && totals.needsMark(new Item(written, price, quantity));
    requireNoTotals(isMarked && !written.startsWith("'"), written);
    String name =
        cells.value(
            NAME,
            text -> unique(SpreadsheetText.unescape(isMarked ? text.substring(1) : text), line));
    RestockPolicy restock =
        cells.optional(RESTOCK, text -> InputLimits.restockPolicy(text.toLowerCase(Locale.ROOT)));
    Long limit = cells.optional(LIMIT, text -> whole(LIMIT, text, ProductCsv.MAX_QUANTITY));
    boolean isUnlimited = quantity != null && Unlimited.is(quantity);
    long room = maxQuantity - (quantity == null || isUnlimited ? 0 : quantity);
    Long reserved = cells.optional(ProductCsv.RESERVED, text -> whole(QUANTITY, text, room));
    SetupChange change =
        setup.read(cells, pool, text -> whole(PACE, text, SetupField.PACE.maximum()));
    if (pool && price != null && price.cents() > 0) {
      cells.refuse(PRICE, "a pool has no price; leave the cell empty");
    }
    if (pool && restock == RestockPolicy.AUTO) {
      cells.refuse(RESTOCK, "a pool never refills itself; leave the cell empty");
    }
    if (name == null || price == null || quantity == null || !cells.problems.isEmpty()) {
      // Add the product's name to the message if the line number may not be enough. In an export, a
      // row can span many lines, and may have no cell with the product's name.
      boolean needsName = !written.isEmpty() && (shop != null || name == null);
      throw new IllegalArgumentException(
          String.join("; ", cells.problems)
              + (needsName && written.length() <= MAX_QUOTED
                  ? " (product '" + written + "')"
                  : ""));
    }
    return new Item(
        name,
        price,
        quantity + (reserved == null || isUnlimited ? 0 : reserved),
        pool ? null : restock,
        limit,
        pool,
        change);
  }

  private String unique(String text, int line) {
    String name = InputLimits.checkNewName(text);
    Integer earlier = taken.putIfAbsent(ProductName.ignoringCase(name), line);
    require(
        earlier == null,
        "'"
            + name
            + "' is listed twice, first in line "
            + earlier
            + "; letter case does not count");
    return name;
  }

  /**
   * Refuses a row whose number of cells suggests that its cells have shifted. A separator in a
   * value without quotation marks, as in 1,499.00, shifts all later cells to the right. A row may
   * differ from the header in its number of trailing empty cells, but only if a shift cannot be the
   * cause of the difference.
   */
  private void requireWidth(List<String> row, int line) {
    if (shop != null && row.size() < table.header().size() && shop.explainsShortRow(line)) {
      return;
    }
    int named = CsvTable.filled(table.header());
    int filled = CsvTable.filled(row);
    boolean isAsWide = row.size() == table.header().size();
    boolean fits =
        filled > named
            ? isAsWide && !(table.separator() == ',' && DIGITS.matcher(row.get(named)).matches())
            : isAsWide
                || (filled == named && REQUIRED.stream().anyMatch(c -> index(c) == named - 1));
    int expected = isAsWide ? named : table.header().size();
    require(
        fits,
        "a row must have "
            + expected
            + " columns, not "
            + row.size()
            + (row.size() > expected
                ? "; put a value that contains a separator in quotation marks"
                : shop == null
                    ? ""
                    : "; the export is cut off or damaged, so export it again,"
                        + " and edit it only in a spreadsheet"));
  }

  private static void requireNoTotals(boolean isTotals, String name) {
    require(
        !isTotals,
        "'"
            + name
            + "' looks like a row of totals; delete the row, or if it is a product, put ' before"
            + " its name");
  }

  private long whole(String column, String text, long most) {
    BigDecimal number = numbers.read(column, text);
    require(
        number.signum() >= 0 && number.compareTo(BigDecimal.valueOf(most)) <= 0,
        column + " must be from 0 to " + most);
    if (number.stripTrailingZeros().scale() > 0) {
      throw NumberNotation.notA(column, text);
    }
    return number.longValueExact();
  }

  private int index(String column) {
    return columns.getOrDefault(column, Integer.MAX_VALUE);
  }

  private String cell(List<String> row, String column) {
    return CsvTable.cell(row, index(column));
  }

  private ConfigException invalid(int line, String problem) {
    return BadRows.refusal(table.fileName(), line, problem);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
