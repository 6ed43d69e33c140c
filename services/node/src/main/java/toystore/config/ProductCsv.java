package toystore.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.FailureText;
import toystore.protocol.api.InputLimits;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductName;
import toystore.protocol.api.RestockPolicy;

/**
 * Reads the file with the products of a new store. The file has a header line and the columns
 * {@code name,price,quantity}, which {@code restock} and {@code limit} may follow. Spreadsheets
 * write such files in several dialects, which this class accepts: with commas, semicolons or tabs
 * between columns, with a decimal comma, with any line ends, with or without a byte order mark, and
 * with empty lines.
 */
public final class ProductCsv {
  /** The largest number of products of a store. */
  public static final int MAX_PRODUCTS = 100_000;

  /** The largest initial stock of one product, in units. */
  public static final long MAX_QUANTITY = 1_000_000_000L;

  /** A file with {@link #MAX_PRODUCTS} products and the longest names has fewer bytes than this. */
  private static final int MAX_BYTES = 64 << 20;

  /** A comma before the last one or two digits cannot separate thousands. */
  private static final Pattern DECIMAL_COMMA = Pattern.compile("-?[0-9]+,[0-9]{1,2}");

  private ProductCsv() {}

  /** One line of the file: a product and its initial stock. A rule that the line omits is null. */
  public record Item(
      String name,
      Price price,
      long quantity,
      @Nullable RestockPolicy restock,
      @Nullable Long limit) {
    public Item(String name, Price price, long quantity) {
      this(name, price, quantity, null, null);
    }
  }

  /**
   * Reads a product file.
   *
   * @throws ConfigException if the file is missing or invalid; the message names the file and the
   *     invalid line
   */
  public static List<Item> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in, file.toString());
    } catch (IOException e) {
      throw new ConfigException(file + ": " + FailureText.reason(e), e);
    }
  }

  /**
   * Reads a product file from a stream.
   *
   * @param fileName the name of the file in error messages
   */
  public static List<Item> read(InputStream in, String fileName) throws IOException {
    byte[] bytes = in.readNBytes(MAX_BYTES);
    if (bytes.length == MAX_BYTES) {
      throw new ConfigException(fileName + ": the file is too large for a product file");
    }
    String text = UnicodeText.decode(bytes, fileName);
    int line = 1;
    try (CsvParser rows = rows(text)) {
      Products products = new Products();
      List<String> header = header(rows);
      while (rows.nextToken() != null) {
        line = rows.currentLocation().getLineNr();
        products.add(header, row(rows), line);
      }
      require(!products.items.isEmpty(), "there are no products");
      return products.items;
    } catch (JsonProcessingException e) {
      throw UnicodeText.invalid(fileName, e.getLocation().getLineNr(), quoteProblem(e), e);
    } catch (IllegalArgumentException e) {
      throw UnicodeText.invalid(fileName, line, String.valueOf(e.getMessage()), e);
    }
  }

  private static String quoteProblem(JsonProcessingException e) {
    return e.getOriginalMessage().startsWith("Missing closing quote")
        ? "a quotation mark is not closed"
        : "text follows a closing quotation mark; write a quotation mark inside a name twice";
  }

  private static CsvParser rows(String text) throws IOException {
    CsvParser rows =
        CsvFactory.builder()
            .enable(CsvParser.Feature.TRIM_SPACES)
            .enable(CsvParser.Feature.SKIP_EMPTY_LINES)
            .build()
            .createParser(text);
    rows.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator(text)));
    return rows;
  }

  /** Returns the separator of the first line that is not empty. */
  private static char separator(String text) {
    String header = text.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
    return header.indexOf(';') >= 0 ? ';' : header.indexOf('\t') >= 0 ? '\t' : ',';
  }

  private static List<String> header(CsvParser rows) throws IOException {
    List<String> header =
        rows.nextToken() == null
            ? List.of()
            : row(rows).stream().map(column -> column.strip().toLowerCase(Locale.ROOT)).toList();
    require(
        String.join("\n", header)
            .matches("name\nprice\nquantity(\nrestock(\nlimit)?|\nlimit(\nrestock)?)?"),
        "the first line must be name,price,quantity; the columns restock and limit may follow");
    return header;
  }

  /** Reads the columns of a row. The caller has already read the start token of the row. */
  private static List<String> row(CsvParser rows) throws IOException {
    List<String> columns = new ArrayList<>();
    while (rows.nextToken() != JsonToken.END_ARRAY) {
      columns.add(rows.getText());
    }
    return columns;
  }

  /** The products that were read. */
  private static final class Products {
    final List<Item> items = new ArrayList<>();

    /** Maps {@link ProductName#ignoringCase} of each name to the number of its line. */
    private final Map<String, Integer> lines = new HashMap<>();

    void add(List<String> header, List<String> row, int line) {
      require(
          items.size() < MAX_PRODUCTS, "a store can have at most " + MAX_PRODUCTS + " products");
      Item item = item(header, row);
      Integer earlier = lines.putIfAbsent(ProductName.ignoringCase(item.name()), line);
      require(
          earlier == null,
          "column 1 (name): '" + item.name() + "' is listed twice, first in line " + earlier);
      items.add(item);
    }
  }

  private static Item item(List<String> header, List<String> row) {
    require(
        row.size() == header.size(),
        "a row must have "
            + header.size()
            + " columns, not "
            + row.size()
            + (row.size() > header.size()
                ? "; put a value that contains a separator in quotation marks"
                : ""));
    return new Item(
        column(header, row, 0, text -> InputLimits.checkNewName(SpreadsheetText.unescape(text))),
        column(header, row, 1, ProductCsv::price),
        column(header, row, 2, text -> number("quantity", text)),
        optional(
            header, row, "restock", text -> RestockPolicy.named(text.toLowerCase(Locale.ROOT))),
        optional(header, row, "limit", text -> number("limit", text)));
  }

  private static <T> @Nullable T optional(
      List<String> header, List<String> row, String name, Function<String, T> parser) {
    int index = header.indexOf(name);
    return index < 0 || row.get(index).isBlank() ? null : column(header, row, index, parser);
  }

  private static <T> T column(
      List<String> header, List<String> row, int index, Function<String, T> parser) {
    try {
      return parser.apply(row.get(index));
    } catch (IllegalArgumentException | ApiException e) {
      String column = "column " + (index + 1) + " (" + header.get(index) + "): ";
      throw new IllegalArgumentException(column + e.getMessage(), e);
    }
  }

  private static Price price(String text) {
    String decimal = DECIMAL_COMMA.matcher(text).matches() ? text.replace(',', '.') : text;
    try {
      return Price.of(new BigDecimal(decimal));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a price; a price looks like 15.99", e);
    }
  }

  private static long number(String what, String text) {
    try {
      long quantity = Long.parseLong(text);
      require(
          quantity >= 0 && quantity <= MAX_QUANTITY, what + " must be from 0 to " + MAX_QUANTITY);
      return quantity;
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a " + what + "; a " + what + " is a whole number", e);
    }
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
