package toystore.toyctl.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jline.utils.AttributedString;
import org.jspecify.annotations.Nullable;
import toystore.internal.text.ProductName;

/**
 * A table for terminals and HTML pages. Each column is as wide as its longest cell. Columns with
 * numbers are aligned to the right. A dash represents a null cell.
 *
 * <p>Picocli's table class is not used, because adapting it would take as much code as this class.
 */
public final class TextTable {
  private final List<String> header;
  private final List<List<@Nullable Object>> rows = new ArrayList<>();

  public TextTable(String... header) {
    this.header = List.of(header);
  }

  public TextTable row(@Nullable Object... cells) {
    if (cells.length != header.size()) {
      throw new IllegalArgumentException(cells.length + " cells for " + header.size() + " columns");
    }
    List<@Nullable Object> row = new ArrayList<>();
    for (Object cell : cells) {
      row.add(cell);
    }
    rows.add(row);
    return this;
  }

  /** The table as lines of text, without a final line break. */
  public String render() {
    List<StringBuilder> lines =
        Stream.generate(StringBuilder::new).limit(rows.size() + 1L).toList();
    for (int column = 0; column < header.size(); column++) {
      List<String> cells = new ArrayList<>(List.of(text(header.get(column))));
      for (List<@Nullable Object> row : rows) {
        cells.add(text(row.get(column)));
      }
      int[] widths = cells.stream().mapToInt(TextTable::width).toArray();
      int widest = IntStream.of(widths).max().orElse(0);
      boolean numeric = numeric(column);
      for (int i = 0; i < widths.length; i++) {
        String space = " ".repeat(widest - widths[i]);
        lines.get(i).append(numeric ? space + cells.get(i) : cells.get(i) + space).append("  ");
      }
    }
    return lines.stream()
        .map(line -> line.toString().stripTrailing())
        .collect(Collectors.joining("\n"));
  }

  /** The number of columns that a text occupies on a terminal. */
  private static int width(String text) {
    return new AttributedString(text).columnLength();
  }

  private boolean numeric(int column) {
    return rows.stream().anyMatch(row -> row.get(column) instanceof Number);
  }

  /** The table as HTML. */
  public String html() {
    return rows.stream()
        .map(row -> htmlRow("td", row))
        .collect(Collectors.joining("", "<table>" + htmlRow("th", header), "</table>"));
  }

  private String htmlRow(String element, List<? extends @Nullable Object> cells) {
    StringBuilder html = new StringBuilder("<tr>");
    for (int column = 0; column < cells.size(); column++) {
      html.append("<").append(element).append(numeric(column) ? " class=n>" : ">");
      html.append(HtmlText.escape(text(cells.get(column))));
      html.append("</").append(element).append(">");
    }
    return html.append("</tr>\n").toString();
  }

  private static String text(@Nullable Object cell) {
    return cell == null ? "-" : printable(cell.toString());
  }

  /**
   * Replaces unprintable characters with Unicode escapes, so that a terminal does not interpret
   * user-supplied text as control sequences.
   */
  public static String printable(String text) {
    if (text.codePoints().noneMatch(ProductName::isUnprintable)) {
      return text;
    }
    return text.codePoints()
        .mapToObj(
            c -> ProductName.isUnprintable(c) ? "\\u%04x".formatted(c) : Character.toString(c))
        .collect(Collectors.joining());
  }
}
