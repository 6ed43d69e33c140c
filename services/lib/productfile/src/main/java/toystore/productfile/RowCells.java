package toystore.productfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;

/**
 * The cells of one row of a product file, by column name, and the problems that were found while
 * parsing them.
 */
final class RowCells {
  final List<String> problems = new ArrayList<>();
  private final Map<String, String> texts;
  private final Map<String, Integer> indexes;

  RowCells(Map<String, String> texts, Map<String, Integer> indexes) {
    this.texts = texts;
    this.indexes = indexes;
  }

  String text(String column) {
    return texts.getOrDefault(column, "");
  }

  <T> @Nullable T optional(String column, Function<String, T> parser) {
    return text(column).isEmpty() ? null : value(column, parser);
  }

  /** Parses the cell of a column. If the cell is invalid, records a problem and returns null. */
  <T> @Nullable T value(String column, Function<String, T> parser) {
    try {
      return parser.apply(text(column));
    } catch (IllegalArgumentException | ApiException e) {
      String why = String.valueOf(e.getMessage());
      refuse(column, text(column).isEmpty() ? why.split(";", 2)[0] + ": the cell is empty" : why);
      return null;
    }
  }

  void refuse(String column, String why) {
    problems.add("column " + (indexes.getOrDefault(column, -1) + 1) + " (" + column + "): " + why);
  }
}
