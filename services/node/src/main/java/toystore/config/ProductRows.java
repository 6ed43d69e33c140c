package toystore.config;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.config.ProductCsv.Item;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.InputLimits;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductName;
import toystore.protocol.api.RestockPolicy;

/** Turns the rows of one file into products, and refuses those that might be misread. */
final class ProductRows {
  private static final String NAME = "name";
  private static final String PRICE = NumberNotation.PRICE;
  private static final String QUANTITY = "quantity";
  private static final String LIMIT = "limit";
  private static final List<String> REQUIRED = List.of(NAME, PRICE, QUANTITY);

  private static final Pattern DIGITS = Pattern.compile("[^\\p{L}]*\\p{Nd}[^\\p{L}]*");

  private final CsvTable table;
  private final long maxQuantity;
  private final NumberNotation numbers;
  private final TotalsRows totals = new TotalsRows();

  /** Maps those of {@link ProductCsv#COLUMNS} that the file has to their indexes. */
  private final Map<String, Integer> columns = new LinkedHashMap<>();

  /** Maps {@link ProductName#ignoringCase} of each name to the number of its line. */
  private final Map<String, Integer> lines = new HashMap<>();

  /**
   * Finds the columns.
   *
   * @param titles what the file calls the columns for which it has other names
   */
  ProductRows(String fileName, String text, Map<String, String> titles, long maxQuantity)
      throws IOException {
    List<String> wanted =
        ProductCsv.COLUMNS.stream()
            .filter(column -> REQUIRED.contains(column) || titles.containsKey(column))
            .map(column -> titles.getOrDefault(column, column))
            .filter(title -> !title.isEmpty())
            .toList();
    this.table = CsvTable.find(fileName, text, wanted);
    this.maxQuantity = maxQuantity;
    this.numbers = new NumberNotation(false);
    List<String> missing = wanted.stream().filter(title -> table.columns(title).isEmpty()).toList();
    if (!missing.isEmpty()) {
      throw invalid(
          table.line(),
          "no column is called "
              + String.join(" or ", missing)
              + (titles.isEmpty()
                  ? "; below any title, the first line must be name,price,quantity in any order,"
                      + " unless --columns gives other names"
                  : ""));
    }
    for (String column : ProductCsv.COLUMNS) {
      String title = titles.getOrDefault(column, column);
      List<Integer> found = title.isEmpty() ? List.of() : table.columns(title);
      if (found.size() > 1) {
        throw invalid(
            table.line(),
            "columns %d and %d are both called %s; rename one"
                .formatted(found.get(0) + 1, found.get(1) + 1, title));
      }
      // With --columns quantity=Limit, that column is not the limit too.
      if (!found.isEmpty() && !columns.containsValue(found.getFirst())) {
        columns.put(column, found.getFirst());
      }
    }
  }

  ProductCsv.Content read() throws IOException {
    // Sorting a sheet together with its header moves products above the header.
    table.forEachTitle(
        (row, line) -> {
          if (DIGITS.matcher(cell(row, PRICE)).matches()
              && DIGITS.matcher(cell(row, QUANTITY)).matches()) {
            throw invalid(
                line,
                "this looks like a product above the names of the columns in line "
                    + table.line()
                    + "; move or delete it");
          }
        });
    table.forEachRow(
        (row, _) ->
            List.of(PRICE, QUANTITY, LIMIT)
                .forEach(column -> numbers.learn(column, cell(row, column))));
    List<Item> items = new ArrayList<>();
    table.forEachRow((row, line) -> items.add(item(row, line)));
    List<String> unused =
        IntStream.range(0, table.header().size())
            .filter(index -> !columns.containsValue(index))
            .mapToObj(table.header()::get)
            .filter(title -> !title.isBlank())
            .toList();
    return new ProductCsv.Content(items, unused);
  }

  private Item item(List<String> row, int line) {
    require(
        lines.size() < ProductCsv.MAX_PRODUCTS,
        "a store can have at most " + ProductCsv.MAX_PRODUCTS + " products");
    requireWidth(row);
    String written = ProductName.canonical(cell(row, NAME));
    boolean lacksNumber = cell(row, PRICE).isBlank() || cell(row, QUANTITY).isBlank();
    requireNoTotals(lacksNumber && TotalsRows.isWordForTotal(written), written);
    Price price = value(row, PRICE, text -> Price.of(numbers.read(PRICE, text)));
    long quantity = value(row, QUANTITY, text -> whole(QUANTITY, text, maxQuantity));
    boolean isMarked = totals.needsMark(new Item(written, price, quantity));
    requireNoTotals(isMarked && !written.startsWith("'"), written);
    String name =
        value(
            row,
            NAME,
            text -> unique(SpreadsheetText.unescape(isMarked ? written.substring(1) : text), line));
    return new Item(
        name,
        price,
        quantity,
        optional(
            row, "restock", text -> RestockPolicy.named(text.strip().toLowerCase(Locale.ROOT))),
        optional(row, LIMIT, text -> whole(LIMIT, text, ProductCsv.MAX_QUANTITY)));
  }

  private String unique(String text, int line) {
    String name = InputLimits.checkNewName(text);
    Integer earlier = lines.putIfAbsent(ProductName.ignoringCase(name), line);
    require(earlier == null, "'" + name + "' is listed twice, first in line " + earlier);
    return name;
  }

  /**
   * A separator in a value without quotation marks, as in 1,499.00, moves all later cells. Empty
   * cells at the end may differ from the header only where they cannot hide this.
   */
  private void requireWidth(List<String> row) {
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
                : ""));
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
    return index(column) < row.size() ? row.get(index(column)) : "";
  }

  private <T> @Nullable T optional(List<String> row, String column, Function<String, T> parser) {
    return cell(row, column).isBlank() ? null : value(row, column, parser);
  }

  private <T> T value(List<String> row, String column, Function<String, T> parser) {
    try {
      return parser.apply(cell(row, column));
    } catch (IllegalArgumentException | ApiException e) {
      throw new IllegalArgumentException(
          "column " + (index(column) + 1) + " (" + column + "): " + e.getMessage(), e);
    }
  }

  private ConfigException invalid(int line, String problem) {
    return UnicodeText.invalid(table.fileName(), line, problem, null);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
