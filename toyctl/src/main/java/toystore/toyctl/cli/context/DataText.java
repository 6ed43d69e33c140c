package toystore.toyctl.cli.context;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;
import toystore.internal.codec.Json;
import toystore.productfile.CsvForm;
import toystore.productfile.SpreadsheetText;

/** Converts data to the machine-readable output formats: JSON, YAML and CSV. */
public final class DataText {
  private DataText() {}

  static String json(Object value) {
    return new String(Json.toJson(value), StandardCharsets.UTF_8);
  }

  /** The data as YAML, without a final line break. */
  static String yaml(Object value) {
    return YAMLMapper.builder(YAMLFactory.builder().stringQuotingChecker(new Quoting()).build())
        .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
        // MINIMIZE_QUOTES writes a string with line breaks as a YAML block, which can lose some of
        // the line breaks. So the feature is off if any string contains a line break.
        .configure(YAMLWriteFeature.MINIMIZE_QUOTES, !json(value).contains("\\n"))
        .build()
        .writeValueAsString(tree(value))
        // Escape U+2028 and U+2029, which YAML 1.1 parsers treat as line breaks. These characters
        // occur only in quoted strings, where escapes are valid.
        .replace("\u2028", "\\L")
        .replace("\u2029", "\\P")
        .stripTrailing();
  }

  /**
   * Quotes every string that does not consist of plain words. YAML parsers read many unquoted
   * strings as numbers, dates or operators, for example {@code 1e3}, {@code 12:30} and {@code =}.
   */
  private static final class Quoting extends StringQuotingChecker {
    private static final long serialVersionUID = 1L;

    private static final Pattern PLAIN_WORDS =
        Pattern.compile(
            "(?!(?i:y|n|yes|no|on|off|true|false|null)$)[\\p{L}/][-\\p{L}\\w ./]*(?<! )");

    @Override
    public boolean needToQuoteName(String name) {
      return needToQuoteValue(name);
    }

    @Override
    public boolean needToQuoteValue(String value) {
      return !PLAIN_WORDS.matcher(value).matches();
    }
  }

  /**
   * Returns the data as comma-separated values, without a final line break. A list has one line for
   * each element, and any other value has one line. The fields of a nested object become columns
   * such as {@code order.number}. A list inside an object becomes one cell that contains JSON.
   *
   * @param header whether the first line contains the names of the columns
   */
  public static String csv(Object value, boolean header, CsvForm form) {
    return csv(value, List.of(), header, form);
  }

  /**
   * Returns the data as CSV, like {@link #csv(Object, boolean, CsvForm)}. The given columns come
   * first, and are included even if no row has a value for them.
   */
  static String csv(Object value, Collection<String> columns, boolean header, CsvForm form) {
    JsonNode data = tree(value);
    List<Map<String, Object>> rows = new ArrayList<>();
    for (JsonNode element : data.isArray() ? data : List.of(data)) {
      Map<String, Object> row = new LinkedHashMap<>();
      addCells(row, "", element, form);
      rows.add(row);
    }
    Set<String> names = new LinkedHashSet<>(columns);
    rows.forEach(row -> names.addAll(row.keySet()));
    if (names.isEmpty()) {
      return "";
    }
    List<List<?>> lines = new ArrayList<>();
    if (header) {
      lines.add(List.copyOf(names));
    }
    rows.forEach(row -> lines.add(names.stream().map(name -> row.getOrDefault(name, "")).toList()));
    return form.text(lines);
  }

  /** Returns the CSV header line, with one column for each field of the type. */
  static String header(Class<?> type, CsvForm form) {
    SerializationConfig config = Json.mapper().serializationConfig();
    ClassIntrospector classes = config.classIntrospectorInstance();
    JavaType row = config.constructType(type);
    var fields =
        classes
            .introspectForSerialization(row, classes.introspectClassAnnotations(row))
            .findProperties();
    return form.text(List.of(fields.stream().map(BeanPropertyDefinition::getName).toList()));
  }

  private static void addCells(Map<String, Object> row, String name, JsonNode value, CsvForm form) {
    if (value.isObject()) {
      value
          .properties()
          .forEach(field ->
              addCells(
                  row,
                  name.isEmpty() ? field.getKey() : name + "." + field.getKey(),
                  field.getValue(),
                  form));
    } else {
      row.put(name.isEmpty() ? "value" : SpreadsheetText.escape(name, form), cell(value, form));
    }
  }

  private static Object cell(JsonNode value, CsvForm form) {
    if (value.isNumber()) {
      return value.numberValue();
    }
    // A list is written as JSON, with each semicolon replaced by its JSON escape. A JSON parser
    // still reads the same value, but a spreadsheet cannot mistake the semicolon for a separator.
    String text = value.isArray() ? value.toString().replace(";", "\\u003b") : value.asString();
    return SpreadsheetText.escape(text, form);
  }

  private static JsonNode tree(Object value) {
    try {
      return Json.tree(Json.toJson(value));
    } catch (IOException e) {
      throw new UncheckedIOException("the data cannot be read", e);
    }
  }
}
