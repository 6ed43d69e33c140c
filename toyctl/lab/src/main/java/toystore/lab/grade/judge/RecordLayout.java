package toystore.lab.grade.judge;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Identifies the three fields of a row in a replica's order file that contain the order number, the
 * product name and the quantity. A graded store does not declare its file format. So {@link #learn}
 * infers the layout, by choosing the fields that match the most acknowledged orders.
 */
record RecordLayout(String number, String name, String quantity) {
  /** Matches a separator between the cells of a line, as in CSV. */
  private static final Pattern CELLS = Pattern.compile("[,;|\t]");

  /**
   * Matches the text to strip from around a cell's value: a leading label such as {@code name=},
   * and enclosing quotes and brackets.
   */
  private static final Pattern AROUND =
      Pattern.compile("^[^:=]*[:=][\\s\"']*|^[\\s\"'{\\[(]+|[\\s\"'}\\])]+$");

  /** Matches the separators between the words of a line such as "order #3: Tux 2". */
  private static final Pattern WORDS = Pattern.compile("[\\s,;|:=#\"'{}\\[\\]()]+");

  /**
   * Splits the text of a file into rows, each of which maps field names to values. The text may be
   * one JSON document, one JSON value on each line, or lines in any other format.
   */
  static List<Map<String, String>> rows(String text) {
    List<Map<String, String>> rows = new ArrayList<>();
    boolean whole = Dialects.json(text).isContainer();
    for (String part : whole ? List.of(text) : text.lines().toList()) {
      JsonNode json = Dialects.json(part);
      if (json.isContainer()) {
        addRows(json, Map.of(), rows);
      } else {
        rows.add(fields(part));
      }
    }
    return rows;
  }

  /**
   * Adds a row for this JSON object or array, and for each object or array nested in it. Besides
   * its own scalar values, a nested row gets its key or index in the parent, and the parent's
   * scalar values. A store may keep the order number in any of these.
   */
  private static void addRows(
      JsonNode json, Map<String, String> around, List<Map<String, String>> rows) {
    Map<String, JsonNode> children = new LinkedHashMap<>();
    json.properties().forEach(field -> children.put(field.getKey(), field.getValue()));
    for (int index = 0; json.isArray() && index < json.size(); index++) {
      children.put(Integer.toString(index), json.get(index));
    }
    Map<String, String> row = new LinkedHashMap<>();
    Map<String, String> outer = new LinkedHashMap<>();
    children.forEach((key, child) -> {
      if (child.isValueNode()) {
        row.put("field " + key, child.asString());
        outer.put("outer " + key, child.asString());
      }
    });
    row.putAll(around);
    rows.add(row);
    children.forEach((key, child) -> {
      if (child.isContainer()) {
        outer.put("key", key);
        addRows(child, outer, rows);
      }
    });
  }

  private static Map<String, String> fields(String line) {
    Map<String, String> row = new LinkedHashMap<>();
    String[] cells = CELLS.split(line, 0);
    for (int i = 0; i < cells.length; i++) {
      row.put("cell " + i, AROUND.matcher(cells[i]).replaceAll(""));
    }
    String[] words = WORDS.split(line.strip(), 0);
    for (int i = 0; i < words.length; i++) {
      row.put("word " + i, words[i]);
    }
    return row;
  }

  /**
   * Infers the layout from the acknowledged orders in {@code known}. Returns the layout with which
   * the most rows, over all replicas, parse as one of these orders.
   *
   * <p>A few rows can match by chance. So this method returns empty unless the best layout finds
   * more than half of the acknowledged orders on at least one replica.
   */
  static Optional<RecordLayout> learn(
      Collection<List<Map<String, String>>> replicas, Set<ShopOrder> known) {
    Map<Long, List<ShopOrder>> byNumber =
        known.stream().collect(Collectors.groupingBy(ShopOrder::number));
    Map<RecordLayout, Integer> fits = new LinkedHashMap<>();
    for (List<Map<String, String>> rows : replicas) {
      for (Map<String, String> row : rows) {
        row.forEach((number, value) -> {
          for (ShopOrder order : byNumber.getOrDefault(Dialects.whole(value), List.of())) {
            layouts(row, number, order).forEach(layout -> fits.merge(layout, 1, Integer::sum));
          }
        });
      }
    }
    return fits.entrySet().stream()
        .reduce((best, other) -> other.getValue() > best.getValue() ? other : best)
        .map(Map.Entry::getKey)
        .filter(best ->
            replicas.stream()
                .map(rows -> best.count(rows).keySet())
                .anyMatch(has -> 2 * known.stream().filter(has::contains).count() > known.size()));
  }

  private static List<RecordLayout> layouts(
      Map<String, String> row, String number, ShopOrder order) {
    return row.keySet().stream()
        .filter(name -> order.name().equalsIgnoreCase(row.get(name)))
        .flatMap(name -> row.keySet().stream().map(key -> new RecordLayout(number, name, key)))
        .filter(layout -> !layout.quantity.equals(number) && order.equals(layout.read(row)))
        .toList();
  }

  /**
   * Returns the order in a row, normalized with {@link ShopOrder#comparable}, or null if the row
   * contains no order.
   */
  @Nullable ShopOrder read(Map<String, String> row) {
    Long id = Dialects.whole(row.getOrDefault(number, ""));
    Long units = Dialects.whole(row.getOrDefault(quantity, ""));
    String product = row.get(name);
    return id == null || units == null || product == null
        ? null
        : new ShopOrder(id, product, units).comparable();
  }

  /** Counts how often each order occurs in the rows. */
  Map<ShopOrder, Integer> count(List<Map<String, String>> rows) {
    Map<ShopOrder, Integer> counts = new HashMap<>();
    for (Map<String, String> row : rows) {
      ShopOrder order = read(row);
      if (order != null) {
        counts.merge(order, 1, Integer::sum);
      }
    }
    return counts;
  }
}
