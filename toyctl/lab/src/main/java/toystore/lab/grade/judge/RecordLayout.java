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
 * The three fields that hold an order in the rows of a replica's file. Nobody declares the format:
 * the layout is the one in which most of the acknowledged orders appear.
 */
record RecordLayout(String number, String name, String quantity) {
  /** Between the cells of a line, as in CSV. */
  private static final Pattern CELLS = Pattern.compile("[,;|\t]");

  /** A key before a cell's value, and the quotes and brackets around it. */
  private static final Pattern AROUND =
      Pattern.compile("^[^:=]*[:=][\\s\"']*|^[\\s\"'{\\[(]+|[\\s\"'}\\])]+$");

  /** Between the words of a line, as in "order #3: Tux 2". */
  private static final Pattern WORDS = Pattern.compile("[\\s,;|:=#\"'{}\\[\\]()]+");

  /** Divides JSON, lines of JSON, or other lines into rows of named fields. */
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

  /** An order's number can be its key, its index, or a field of the object around it. */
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

  /** Returns nothing unless one replica has most of the orders, because a few can fit by chance. */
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

  /** The order in a row, in its comparable form, or null if the row is none. */
  @Nullable ShopOrder read(Map<String, String> row) {
    Long id = Dialects.whole(row.getOrDefault(number, ""));
    Long units = Dialects.whole(row.getOrDefault(quantity, ""));
    String product = row.get(name);
    return id == null || units == null || product == null
        ? null
        : new ShopOrder(id, product, units).comparable();
  }

  /** How often each order stands in these rows. */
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
