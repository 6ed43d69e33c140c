package toystore.productfile;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.dataformat.csv.CsvFactory;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;
import toystore.internal.text.ProductName;

/**
 * The table in a CSV file that a spreadsheet has saved. The table begins with its header, the row
 * with the names of the columns, and the header decides which character separates the columns. The
 * file may have <em>title lines</em> above the header, which are not part of the table.
 *
 * @param offset the index in the text at which the header begins
 * @param line the number of the header's line
 */
record CsvTable(
    String fileName, String text, int offset, int line, char separator, List<String> header) {
  private static final int MAX_TITLE_LINES = 100;
  private static final int MAX_COLUMNS = 16_384;
  private static final int MAX_CELL = 1_000_000;

  private static final Pattern LINE = Pattern.compile("([^\r\n]*)(\r\n?|\n|\\z)");

  /**
   * Matches a first line such as {@code sep=;}, with which a file declares its separator to Excel.
   */
  private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\r\n\"])");

  private static final CsvFactory CSV =
      CsvFactory.builder()
          .enable(CsvReadFeature.TRIM_SPACES)
          .enable(CsvReadFeature.SKIP_EMPTY_LINES)
          .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(MAX_CELL).build())
          .build();

  /**
   * Finds the table in a text. The header is the row that contains the most of the given column
   * names, with any of the possible separators. If several rows contain equally many, the first of
   * them is the header.
   */
  static CsvTable find(String fileName, String text, Collection<String> names) throws IOException {
    Matcher declared = DECLARED.matcher(text);
    String separators = ",;\t|" + (declared.lookingAt() ? declared.group(1) : "");
    CsvTable best = new CsvTable(fileName, text, 0, 1, ',', List.of());
    Matcher lines = LINE.matcher(text);
    for (int line = 1, titles = 0; titles <= MAX_TITLE_LINES && lines.find(); line++) {
      if (lines.group(1).isBlank()) {
        continue;
      }
      titles++;
      for (int i = 0; i < separators.length(); i++) {
        char separator = separators.charAt(i);
        CsvTable table =
            new CsvTable(
                fileName,
                text,
                lines.start(),
                line,
                separator,
                row(text, lines.start(), separator));
        if (table.count(names) > best.count(names)) {
          best = table;
        }
        if (best.count(names) == names.size()) {
          return best;
        }
      }
    }
    return best;
  }

  boolean has(Collection<String> names) {
    return count(names) == names.size();
  }

  private long count(Collection<String> names) {
    return names.stream().filter(name -> !columns(name).isEmpty()).count();
  }

  /** The indexes of the columns with this name, in any letter case. */
  List<Integer> columns(String name) {
    List<Integer> found = new ArrayList<>();
    for (int i = 0; i < header.size(); i++) {
      if (isSameTitle(header.get(i), name)) {
        found.add(i);
      }
    }
    return found;
  }

  static boolean isSameTitle(String one, String other) {
    return comparable(one).equals(comparable(other));
  }

  private static String comparable(String name) {
    return ProductName.ignoringCase(ProductName.canonical(name.strip()))
        .replaceAll("[\\s\\h]+", " ");
  }

  /** Visits the lines above the header, which need not be valid rows. */
  void forEachTitleLine(ObjIntConsumer<List<String>> action) throws IOException {
    Matcher lines = LINE.matcher(text).region(0, offset);
    for (int number = 1; lines.find(); number++) {
      if (!lines.group(1).isBlank()) {
        action.accept(row(lines.group(1), 0, separator), number);
      }
    }
  }

  /**
   * Visits the rows below the header that are not empty, with the numbers of their lines.
   *
   * @param bad gets each row that is malformed, or for which the action throws an {@link
   *     IllegalArgumentException}
   */
  void forEachRow(BadRows bad, ObjIntConsumer<List<String>> action) throws IOException {
    Matcher lines = LINE.matcher(text).region(offset, text.length());
    int next = line;
    for (int number = line; next > 0 && !bad.isFull() && lines.find(); number++) {
      if (number == next) {
        next = visitFrom(lines.start(), number, bad, action);
      }
    }
  }

  /**
   * Visits the rows from an index of the text on, until the end or until the parser fails at a
   * malformed row.
   *
   * @param first the number of the line that begins at {@code index}
   * @return the number of the line at which to resume after the malformed row, or 0 if reading is
   *     finished
   */
  private int visitFrom(int index, int first, BadRows bad, ObjIntConsumer<List<String>> action)
      throws IOException {
    int at = first;
    try (JsonParser rows = parser(text, index, separator)) {
      for (boolean isHeader = index == offset;
          !bad.isFull() && rows.nextToken() != null;
          isHeader = false) {
        at = first - 1 + rows.currentLocation().getLineNr();
        List<String> row = cells(rows);
        try {
          if (!isHeader && filled(row) > 0) {
            action.accept(row, at);
          }
        } catch (IllegalArgumentException e) {
          bad.add(at, String.valueOf(e.getMessage()));
        }
      }
    } catch (JacksonException e) {
      bad.add(at, problem(e));
      return e.getLocation() == null ? 0 : Math.max(at + 1, first + e.getLocation().getLineNr());
    } catch (IllegalArgumentException e) {
      bad.add(at, String.valueOf(e.getMessage()));
    }
    return 0;
  }

  /**
   * Returns a cell without the spaces at its ends, or an empty text if the row has no cell at this
   * index.
   */
  static String cell(List<String> row, int index) {
    return index < row.size() ? ProductName.canonical(row.get(index)).strip() : "";
  }

  /** The number of cells without the empty ones at the end. */
  static int filled(List<String> row) {
    int size = row.size();
    while (size > 0 && ProductName.canonical(row.get(size - 1)).isBlank()) {
      size--;
    }
    return size;
  }

  private static String problem(JacksonException e) {
    return e instanceof StreamConstraintsException
        ? "a cell can have at most " + MAX_CELL + " characters; is a quotation mark not closed?"
        : e.getOriginalMessage().startsWith("Missing closing quote")
            ? "a quotation mark is not closed"
            : "text follows a closing quotation mark; write a quotation mark inside a name twice";
  }

  /**
   * Parses the row that begins at an index of the text. Returns an empty list if no valid row
   * begins there.
   */
  private static List<String> row(String text, int offset, char separator) throws IOException {
    try (JsonParser rows = parser(text, offset, separator)) {
      return rows.nextToken() == null ? List.of() : cells(rows);
    } catch (JacksonException | IllegalArgumentException _) {
      return List.of();
    }
  }

  private static JsonParser parser(String text, int offset, char separator) throws IOException {
    StringReader in = new StringReader(text);
    var _ = in.skip(offset);
    var withSeparator =
        new ObjectReadContext.Base() {
          @Override
          public CsvSchema getSchema() {
            return CsvSchema.emptySchema().withColumnSeparator(separator);
          }
        };
    return CSV.createParser(withSeparator, in);
  }

  /** Reads the cells of one row. The caller must already have read the row's start token. */
  private static List<String> cells(JsonParser rows) {
    List<String> cells = new ArrayList<>();
    while (rows.nextToken() != JsonToken.END_ARRAY) {
      if (cells.size() == MAX_COLUMNS) {
        throw new IllegalArgumentException("a row can have at most " + MAX_COLUMNS + " columns");
      }
      cells.add(rows.getString());
    }
    return cells;
  }
}
