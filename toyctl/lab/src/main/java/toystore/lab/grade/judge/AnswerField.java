package toystore.lab.grade.judge;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * A field that the grader reads from a store's JSON answers. The YAML file that describes the store
 * can give the location of each field, under {@code fields}.
 */
public enum AnswerField {
  STOCK("quantity", "quant|qty|stock|count|amount|avail|left"),
  PRICE("price", "price|cost"),
  PLACED("order_number", "number|trans|id$"),
  NUMBER("number", "number|trans|id$"),
  NAME("name", "name|toy|product|item|stock"),
  QUANTITY("quantity", "quant|qty|count|amount");

  private static final Pattern UNRELATED = Pattern.compile("(?i)price|cost|code|status|message");

  /** The standard name of the field, as the students' assignment specifies it. */
  final String usual;

  private final Pattern likely;

  AnswerField(String usual, String likely) {
    this.usual = usual;
    this.likely = Pattern.compile("(?i)" + likely);
  }

  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the JSON Pointer of the value in the answer that is most likely to be this field. The
   * guess is only a suggestion to the user, and never decides whether a store passes.
   */
  Optional<String> guess(JsonNode answer) {
    Map<String, JsonNode> values = new LinkedHashMap<>();
    addValues("", answer, values);
    values.remove("");
    values.values().removeIf(value -> !fits(value));
    if (this == PRICE) {
      return values.keySet().stream()
          .filter(at -> ends(at, likely) || answer.at(at).isFloatingPointNumber())
          .min(Comparator.comparing(at -> !ends(at, likely)));
    }
    List<String> pointers = values.keySet().stream().filter(at -> !ends(at, UNRELATED)).toList();
    return pointers.stream()
        .filter(at -> ends(at, likely))
        .findFirst()
        .or(() -> pointers.reversed().stream().findFirst());
  }

  private boolean fits(JsonNode value) {
    boolean whole = Dialects.whole(value.asString("")) != null;
    return switch (this) {
      case NAME -> value.isString() && !whole;
      case PRICE -> value.isNumber() || value.isString();
      default -> whole;
    };
  }

  private static boolean ends(String pointer, Pattern key) {
    return key.matcher(pointer.substring(pointer.lastIndexOf('/'))).find();
  }

  private static void addValues(String at, JsonNode json, Map<String, JsonNode> values) {
    values.put(at, json);
    json.forEachEntry((key, child) -> addValues(at + step(key), child, values));
    for (int index = 0; json.isArray() && index < json.size(); index++) {
      addValues(at + "/" + index, json.get(index), values);
    }
  }

  /**
   * Returns an object key as one segment of a JSON Pointer (RFC 6901), escaped and with a leading
   * slash.
   */
  static String step(String key) {
    return "/" + key.replace("~", "~0").replace("/", "~1");
  }
}
